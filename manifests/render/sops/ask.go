package sops

import (
	"context"
	"errors"
	"time"

	"github.com/refloat-dev/refloat/internal/helper"
)

// Function is the name of the function of refloat-helper that decrypts documents.
const Function = "sops"

// Request asks for the plain content of a document.
type Request struct {
	Keys []KeyFile
	// Name and Format are those of a file. An object has none, and its message authentication code
	// is not checked.
	Name   string
	Format Format
	// Content of the file, or the object as JSON.
	Content []byte
}

// Answer has the plain content, or the reason why there is none.
type Answer struct {
	Content []byte
	Missing *MissingKeyError
	// Fault is the text of an error. Damaged and TooLarge tell which error it wraps.
	Fault             string
	Damaged, TooLarge bool
}

// AnswerOf returns an answer with an error.
func AnswerOf(err error) Answer {
	a := Answer{Damaged: errors.Is(err, ErrDamaged), TooLarge: errors.Is(err, ErrTooLarge)}
	if !errors.As(err, &a.Missing) {
		a.Fault = err.Error()
	}
	return a
}

// callTimeout limits the decryption of one document, and the start of refloat-helper.
const callTimeout = 2 * time.Minute

func call(r Request) (a Answer, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	err = helper.Call(ctx, Function, r, &a)
	return a, err
}

// ask decrypts a document.
func (k *Keys) ask(r Request) (Answer, error) {
	var notes []string
	if k != nil {
		r.Keys, notes = k.files, k.notes
	}
	a, err := call(r)
	if err != nil {
		return Answer{}, &unreadableError{text: "is encrypted with SOPS, and cannot be decrypted now: " + err.Error(), cause: err}
	}
	switch {
	case a.Missing != nil:
		a.Missing.Notes = notes
		return a, a.Missing
	case a.Damaged:
		return a, &unreadableError{text: a.Fault, cause: ErrDamaged}
	case a.TooLarge:
		return a, &unreadableError{text: a.Fault, cause: ErrTooLarge}
	case a.Fault != "":
		return a, errors.New(a.Fault)
	}
	return a, nil
}

// unreadableError has the text of an error of refloat-helper and its cause.
type unreadableError struct {
	text  string
	cause error
}

func (e *unreadableError) Error() string { return e.text }
func (e *unreadableError) Unwrap() error { return e.cause }
