package argocd

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// globOptions select the dialect of a pattern. Argo CD uses several.
type globOptions struct {
	// braces enables {a,b}.
	braces bool
	// segments limits * and ? to one path segment. Only the segment ** matches across segments.
	segments bool
}

// compileGlob converts a glob to a regular expression. Its running time is linear in the text for
// every pattern.
func compileGlob(pattern string, o globOptions) (func(string) bool, error) {
	if len(pattern) > 10_000 {
		return nil, errors.New("the pattern is too long")
	}
	g := &globber{pattern: pattern, options: o}
	g.out.WriteString(`(?s)\A`)
	for g.at < len(pattern) {
		g.next()
	}
	g.out.WriteString(`\z`)
	expression, err := regexp.Compile(g.out.String())
	if err != nil || g.depth != 0 {
		return nil, fmt.Errorf("pattern %q is not valid: check its brackets and braces", cut(pattern))
	}
	return expression.MatchString, nil
}

type globber struct {
	pattern string
	options globOptions
	at      int
	depth   int
	out     strings.Builder
}

// next converts the next part of the pattern.
func (g *globber) next() {
	rest := g.pattern[g.at:]
	many, one := ".*", "."
	if g.options.segments {
		many, one = "[^/]*", "[^/]"
	}
	whole := g.options.segments && (g.at == 0 || strings.IndexByte("/{,", g.pattern[g.at-1]) >= 0)
	switch c := rest[0]; {
	case whole && strings.HasPrefix(rest, "**/"):
		g.emit("(?:.*/)?", 3)
	case whole && rest == "**":
		g.emit(".*", 2)
	case c == '*':
		g.emit(many, 1)
	case c == '?':
		g.emit(one, 1)
	case c == '[':
		g.class(rest)
	case c == '\\' && len(rest) > 1:
		g.emit(regexp.QuoteMeta(rest[1:2]), 2)
	case g.options.braces && strings.IndexByte("{,}", c) >= 0:
		g.brace(c)
	default:
		g.emit(regexp.QuoteMeta(rest[:1]), 1)
	}
}

// brace converts {a,b}. A comma or closing brace outside of braces is literal.
func (g *globber) brace(c byte) {
	switch {
	case c == '{':
		g.depth++
		g.emit("(?:", 1)
	case g.depth == 0:
		g.emit(regexp.QuoteMeta(string(c)), 1)
	case c == '}':
		g.depth--
		g.emit(")", 1)
	default:
		g.emit("|", 1)
	}
}

func (g *globber) emit(expression string, width int) {
	g.out.WriteString(expression)
	g.at += width
}

// class converts [a-z] and [!a-z]. An opening bracket without a closing one is literal. Only
// the dialects for files of Git and Helm know [^a-z].
func (g *globber) class(rest string) {
	body, _, closed := strings.Cut(rest[1:], "]")
	if !closed || body == "" {
		g.emit(`\[`, 1)
		return
	}
	inner, sign := body, ""
	if strings.HasPrefix(body, "!") || strings.HasPrefix(body, "^") && (g.options.segments || !g.options.braces) {
		inner, sign = body[1:], "^"
	}
	inner = strings.NewReplacer(`\`, `\\`, `[`, `\[`, `^`, `\^`, `&`, `\&`).Replace(inner)
	g.emit("["+sign+inner+"]", len(body)+2)
}

// Matches reports whether directory.include or directory.exclude of a source matches a file, whose path is relative to that of
// the source.
func Matches(glob, file string) bool {
	matches, err := compileGlob(glob, globOptions{braces: true})
	return err == nil && matches(file)
}
