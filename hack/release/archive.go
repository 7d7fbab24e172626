package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"
)

// file is an entry of an archive. The name of a directory ends with a slash.
type file struct {
	name string
	mode int64
	data []byte
}

func (f file) digest() string { return fmt.Sprintf("%x", sha256.Sum256(f.data)) }

// archive returns a compressed tar archive whose entries belong to root and have the time of the commit.
func (r release) archive(files []file) ([]byte, error) {
	var out bytes.Buffer
	compressed := gzip.NewWriter(&out)
	err := r.writeTar(compressed, files)
	err = errors.Join(err, compressed.Close())
	return out.Bytes(), err
}

func (r release) writeTar(out io.Writer, files []file) error {
	w := tar.NewWriter(out)
	for _, f := range files {
		header := &tar.Header{Typeflag: tar.TypeReg, Name: f.name, Mode: f.mode, Size: int64(len(f.data)), ModTime: r.time}
		if strings.HasSuffix(f.name, "/") {
			header.Typeflag = tar.TypeDir
		}
		if err := w.WriteHeader(header); err != nil {
			return fmt.Errorf("archive %s: %w", f.name, err)
		}
		if _, err := w.Write(f.data); err != nil {
			return fmt.Errorf("archive %s: %w", f.name, err)
		}
	}
	return w.Close()
}
