package point

import (
	"fmt"
	"slices"
	"testing"
)

func TestChangedFileTakesLittleMoreThanTheChange(t *testing.T) {
	const size = 100_000
	l, files := newLibrary(t)
	contents, one := repositoryOf(3, size), 0
	for n := range 3 * maxSmallPacks {
		p, file := pointOn(n), &contents[n%len(contents)]
		*file = (*file)[:1000*n] + fmt.Sprint("day ", n) + (*file)[1000*n:]
		p.Inputs.Objects = objectsOf(contents...)
		add(t, l, p)
		wantWhole(t, l, p)
		if n == 0 {
			one = files.size()
		}
	}
	if more := files.size() - one; more > size {
		t.Errorf("the later points take %d bytes, which is more than one file", more)
	}
}

func TestPointHasNoObjectsOfAnEarlierRepository(t *testing.T) {
	l, _ := newLibrary(t)
	moved := pointOn(1)
	moved.Spec.Source.URL = "https://example.com/other.git"
	add(t, l, pointOn(0), moved)
	p, _, err := l.Choose(t.Context(), Query{ID: shopID, Plan: shop})
	if must(t, err); len(p.Inputs.Objects) != len(moved.Inputs.Objects) {
		t.Errorf("the point has %q", p.Inputs.Objects)
	}
}

func TestReuse(t *testing.T) {
	large := make([]byte, packBytes)
	wanted := map[string][]byte{"wanted": large}
	small := func(stored ...int) (packs []pack) {
		for _, n := range stored {
			packs = append(packs, pack{stored: n})
		}
		return packs
	}
	full, replaced := []pack{{stored: 1, objects: wanted}}, []pack{{objects: map[string][]byte{"replaced": large}}}
	for name, test := range map[string]struct {
		earlier []pack
		want    int
	}{
		"few packs":                 {small(100, 1, 1, 1, 1, 1, 1, 1), 8},
		"the small ones are merged": {small(100, 20, 1, 1, 1, 1, 1, 1, 1), 2},
		"the first is outgrown":     {small(20, 20, 1, 1, 1, 1, 1, 1, 1), 0},
		"none is outgrown":          {small(256, 128, 64, 32, 16, 8, 4, 2, 1), 4},
		"a full pack stays":         {slices.Concat(full, small(1, 1, 1, 1, 1, 1, 1, 1, 1)), 1},
		"too much is not wanted":    {slices.Concat(full, replaced, replaced, replaced), 2},
	} {
		if got := len(reuse(test.earlier, wanted)); got != test.want {
			t.Errorf("%s: %d packs are kept, want %d", name, got, test.want)
		}
	}
}
