package main

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
)

// Guides and tutorials show the usual way. Their conditions and exceptions belong in docs/reference.
const (
	maxGuideWords            = 16_000
	maxConditionsPerThousand = 9
	maxWordsToFirstNight     = 2_000
)

var (
	conditionWords = []string{"if", "unless", "only", "except", "otherwise", "until"}
	// notProse matches code blocks, inline code, comments and the targets of links.
	notProse = regexp.MustCompile("(?ms)^ *```.*?^ *```$|`[^`]*`|<!--.*?-->|\\]\\([^)]*\\)")
)

// countProse returns how many words a Markdown text has outside of code, and how many of them begin a condition.
func countProse(markdown string) (words, conditions int) {
	for field := range strings.FieldsSeq(notProse.ReplaceAllString(markdown, " ")) {
		word := strings.TrimFunc(field, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
		if word == "" {
			continue
		}
		words++
		if slices.Contains(conditionWords, strings.ToLower(word)) {
			conditions++
		}
	}
	return words, conditions
}

func TestCountProse(t *testing.T) {
	for text, want := range map[string][2]int{
		"# Title\n\n**If** it fails, wait until 8.":                 {7, 2},
		"One\n\n```sh\nif true\n```\n\ntwo\n\n  ```\n  if\n  ```\n": {2, 0},
		"Set `if` or `only\nthis`, [otherwise](only.md#if) not.":    {4, 1},
		"| read-only | verify |\n|---|---|":                         {2, 0},
	} {
		if words, conditions := countProse(text); [2]int{words, conditions} != want {
			t.Errorf("%q has %d words and %d conditions, want %v", text, words, conditions, want)
		}
	}
}

// TestGuidesShowTheUsualWay keeps the guides and tutorials short, and keeps them from turning into a specification.
func TestGuidesShowTheUsualWay(t *testing.T) {
	pages := guides(t)
	allWords, allConditions := 0, 0
	for _, file := range slices.Sorted(maps.Keys(pages)) {
		if dir := filepath.Base(filepath.Dir(file)); dir != "guides" && dir != "tutorials" {
			continue
		}
		words, conditions := countProse(pages[file])
		t.Logf("%5d words, %2d conditions: %s", words, conditions, file)
		allWords += words
		allConditions += conditions
	}
	t.Logf("%5d words, %2d conditions in all", allWords, allConditions)
	if allWords == 0 {
		t.Fatal("no guides were found")
	}
	if allWords > maxGuideWords {
		t.Errorf("the guides have %d words, and may have %d. Move details to docs/reference", allWords, maxGuideWords)
	}
	if allConditions*1000 > maxConditionsPerThousand*allWords {
		t.Errorf("the guides have %d conditions (%s) in %d words, and may have %d in 1,000. Move exceptions to docs/reference",
			allConditions, strings.Join(conditionWords, ", "), allWords, maxConditionsPerThousand)
	}
}

// TestWayToTheFirstNightIsShort limits what a new user reads before a cluster sleeps safely.
func TestWayToTheFirstNightIsShort(t *testing.T) {
	pages, all := guides(t), 0
	for _, file := range []string{"README.md", "docs/start/installing.md", "docs/tutorials/first-night.md"} {
		words, _ := countProse(pages["../../"+file])
		if words == 0 {
			t.Fatalf("%s is missing or empty", file)
		}
		t.Logf("%5d words: %s", words, file)
		all += words
	}
	if all > maxWordsToFirstNight {
		t.Errorf("these pages have %d words, and may have %d. Move details to docs/reference", all, maxWordsToFirstNight)
	}
}
