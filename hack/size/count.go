package main

import (
	"context"
	"errors"
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// productFiles selects the Go files that count, as pathspecs of Git.
var productFiles = []string{"*.go", ":!*_test.go", ":!*zz_generated*", ":!*/testdata/*", ":!e2e", ":!examples", ":!hack"}

// folderSizes returns the tokens of each top folder. Files that are not committed yet count, too.
func folderSizes(ctx context.Context, dir string) (map[string]int, error) {
	names, err := git(ctx, dir, append([]string{"ls-files", "--cached", "--others", "--exclude-standard", "--"}, productFiles...)...)
	if err != nil {
		return nil, err
	}
	sizes := map[string]int{}
	for name := range strings.SplitSeq(names, "\n") {
		source, err := os.ReadFile(filepath.Join(dir, name))
		if errors.Is(err, fs.ErrNotExist) {
			continue // deleted, but not yet committed
		} else if err != nil {
			return nil, err
		}
		folder, _, _ := strings.Cut(name, "/")
		sizes[folder] += countTokens(source)
	}
	return sizes, nil
}

// countTokens counts the words, the literals and the characters of operators in a Go file, without its imports.
// Commas and semicolons at the end of a line do not count, because breaking a line can add them.
func countTokens(source []byte) int {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	count := 0
	for {
		_, t, literal := s.Scan()
		switch {
		case t == token.EOF:
			return count
		case t == token.IMPORT:
			skipImport(&s)
		case t == token.COMMA, literal == "\n":
		case t.IsOperator():
			count += len(t.String())
		default:
			count++
		}
	}
}

// skipImport reads the rest of an import declaration.
func skipImport(s *scanner.Scanner) {
	end := token.SEMICOLON
	for {
		_, t, _ := s.Scan()
		if t == token.LPAREN {
			end = token.RPAREN
		}
		if t == end || t == token.EOF {
			return
		}
	}
}
