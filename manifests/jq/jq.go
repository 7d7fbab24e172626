// Package jq evaluates the path expressions with which Argo CD selects the fields that it ignores. They are untrusted.
package jq

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/itchyny/gojq"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

const (
	// timeout limits the evaluation of one expression on one object. maxExpression limits its
	// length in bytes, and maxPaths the number of selected fields.
	timeout       = 2 * time.Second
	maxExpression = 4 << 10
	maxPaths      = 1000
	// maxDepth limits the length of a path.
	maxDepth = 128
)

// Cache compiles each expression once, because a rule often applies to many objects. The zero value is ready for concurrent use.
type Cache struct {
	// codes has a *gojq.Code for each expression.
	codes sync.Map
}

// Validate compiles the expressions of a rule, so that an invalid expression is found
// before anything is created.
func Validate(rule manifests.IgnoredFields) error {
	c := &Cache{}
	for _, expression := range rule.JQ {
		if _, err := c.compile(expression); err != nil {
			return fmt.Errorf("the jq path expression %q (%s) is not valid: %w", expression, rule.From, err)
		}
	}
	return nil
}

func (c *Cache) compile(expression string) (*gojq.Code, error) {
	if len(expression) > maxExpression {
		return nil, fmt.Errorf("it is longer than %d bytes", maxExpression)
	}
	if code, ok := c.codes.Load(expression); ok {
		return code.(*gojq.Code), nil
	}
	if _, err := gojq.Parse(expression); err != nil {
		return nil, fmt.Errorf("parse it: %w", err)
	}
	// It is not an error if the expression selects nothing in an object.
	query, err := gojq.Parse(fmt.Sprintf("[limit(%d; path(%s\n))]", maxPaths+1, expression))
	if err != nil {
		return nil, fmt.Errorf("parse it: %w", err)
	}
	code, err := gojq.Compile(query) // without access to files, environment or input
	if err != nil {
		return nil, fmt.Errorf("compile it: %w", err)
	}
	c.codes.Store(expression, code)
	return code, nil
}

// Paths returns the paths that an expression selects in an object. They are sorted and unique,
// and no path is below another one.
func (c *Cache) Paths(ctx context.Context, expression string, object map[string]any) (paths [][]string, err error) {
	code, err := c.compile(expression)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	defer func() {
		if p := recover(); p != nil {
			paths, err = nil, errors.New("it cannot be evaluated")
		}
	}()
	result, ok := code.RunWithContext(ctx, nested.ConvertIntegers[int64, int](object)).Next() // gojq does not accept int64
	if !ok {
		return nil, nil
	}
	if err, failed := result.(error); failed {
		switch {
		case errors.Is(err, context.DeadlineExceeded):
			return nil, fmt.Errorf("it took longer than %s", timeout)
		case errors.Is(err, context.Canceled):
			return nil, err
		}
		// Usually, a field does not exist or has another type than the expression expects.
		return nil, nil
	}
	return selectedPaths(result)
}

func selectedPaths(result any) ([][]string, error) {
	list, _ := result.([]any)
	if len(list) > maxPaths {
		return nil, fmt.Errorf("it selects more than %d fields", maxPaths)
	}
	raw := make([][]any, 0, len(list))
	for _, item := range list {
		path, ok := item.([]any)
		if !ok || len(path) > maxDepth {
			return nil, errors.New("it selects no fields")
		}
		raw = append(raw, path)
	}
	slices.SortFunc(raw, func(a, b []any) int { return gojq.Compare(a, b) })
	var out [][]string
	for _, path := range raw {
		text := make([]string, len(path))
		for i, p := range path {
			switch s := p.(type) {
			case string:
				text[i] = s
			case int:
				text[i] = strconv.Itoa(s)
			default:
				return nil, errors.New("it selects parts of a list; select elements")
			}
		}
		if n := len(out); n == 0 || len(out[n-1]) > len(text) || !slices.Equal(out[n-1], text[:len(out[n-1])]) {
			out = append(out, text)
		}
	}
	return out, nil
}
