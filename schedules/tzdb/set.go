// Package tzdb loads time zones from the newest release of the IANA time zone database that is
// available: on the machine or built into Refloat. time.LoadLocation takes the
// first that it finds instead, however old it is.
package tzdb

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	_ "time/tzdata" // the last resort of Load, and for $TZ on machines without zone files
)

// Places says where to look for data. A path is a zoneinfo directory, or a .tar.gz or .zip file of one.
// Of equal versions, the first in this order wins.
type Places struct {
	// Own are paths that a user provides. Data there that is not used causes a warning.
	Own []string
	// BuiltIn includes the data in the program.
	BuiltIn bool
	// System are paths of the operating system or the image.
	System []string
}

// Usual returns the places of this process.
func Usual() Places {
	p := Places{
		BuiltIn: true,
		System:  []string{"/usr/share/zoneinfo", "/usr/share/lib/zoneinfo", "/usr/lib/locale/TZ", "/etc/zoneinfo"},
	}
	if path := os.Getenv("ZONEINFO"); path != "" {
		p.Own = append(p.Own, path)
	}
	return p
}

// Set is the releases that were found. It is safe for concurrent use.
type Set struct {
	releases []*release // the newest first
	// ignored says why data of the user is not used.
	ignored []string
	zones   sync.Map // of *loaded, by name
	cached  atomic.Int64
}

// maxCached limits the cache, because a file system that ignores case has many names for each zone.
const maxCached = 2000

// Origin is the version of time zone data, and where it was found.
type Origin struct{ Version, Source string }

// String returns the origin as in "2026f (built in)".
func (o Origin) String() string { return o.Version + " (" + o.Source + ")" }

// unknown is the origin of zones that only time.LoadLocation finds.
var unknown = Origin{Version: "unknown", Source: "system or Go"}

var current atomic.Pointer[Set]

// Current returns the data of this process. The first call reads it from the usual places.
func Current() *Set {
	if current.Load() == nil {
		current.CompareAndSwap(nil, Read(Usual()))
	}
	return current.Load()
}

// Use replaces the data of this process, for tests. Zones that were loaded before keep their rules.
func Use(s *Set) { current.Store(s) }

// Read finds the releases in the places. It skips data that is invalid or has no version.
func Read(p Places) *Set {
	s := &Set{}
	for _, path := range p.Own {
		switch r, err := open(path); {
		case err == nil:
			s.releases = append(s.releases, r)
		case !errors.Is(err, fs.ErrNotExist):
			s.ignored = append(s.ignored, fmt.Sprintf("Refloat ignores the time zone data in %s: %v", path, err))
		}
	}
	own := slices.Clone(s.releases)
	if p.BuiltIn {
		s.releases = append(s.releases, builtIn()...)
	}
	for _, path := range p.System {
		if r, err := open(path); err == nil {
			s.releases = append(s.releases, r)
		}
	}
	// IANA names its releases so that they sort as text: 2026z, 2026za, 2027a.
	slices.SortStableFunc(s.releases, func(a, b *release) int { return cmp.Compare(b.Version, a.Version) })
	for _, r := range own {
		if newest := s.Newest(); r.Version < newest.Version {
			s.ignored = append(s.ignored, fmt.Sprintf("Refloat ignores time zone data %s, because %s is newer. Update or remove it", r.Origin, newest))
		}
	}
	return s
}

// Newest returns the origin of the newest release.
func (s *Set) Newest() Origin {
	if len(s.releases) == 0 {
		return unknown
	}
	return s.releases[0].Origin
}

// Load returns a time zone from the newest release that has it. Some systems leave out old names,
// such as US/Pacific.
func (s *Set) Load(name string) (*time.Location, error) {
	l, err := s.load(name)
	if err != nil {
		return nil, err
	}
	return l.zone, nil
}

// OriginOf returns where Load finds a time zone.
func (s *Set) OriginOf(name string) Origin {
	l, err := s.load(name)
	switch {
	case err != nil || l.zone == time.UTC:
		return s.Newest()
	case l.from == nil:
		return unknown
	}
	return l.from.Origin
}

// loaded is a time zone in the two newest releases that have it.
type loaded struct {
	zone, before *time.Location
	from, older  *release // nil for none
	// ignored says why newer releases were skipped.
	ignored []string
}

var errUnknown = errors.New("unknown time zone")

func (s *Set) load(name string) (*loaded, error) {
	if name == "" || name == "UTC" {
		return &loaded{zone: time.UTC}, nil
	}
	if !portable(name) {
		return nil, errUnknown
	}
	if cached, ok := s.zones.Load(name); ok {
		if l, ok := cached.(*loaded); ok {
			return l, nil
		}
	}
	l := s.search(name)
	if l.zone == nil {
		zone, err := time.LoadLocation(name)
		if err != nil || plausible(zone) != nil {
			return nil, errUnknown
		}
		l.zone = zone
	}
	if s.cached.Add(1) <= maxCached {
		s.zones.Store(name, l)
	}
	return l, nil
}

func (s *Set) search(name string) *loaded {
	l := &loaded{}
	for _, r := range s.releases {
		if l.from != nil && r.Version == l.from.Version {
			continue
		}
		switch zone, err := r.zone(name); {
		case err == nil && l.from == nil:
			l.zone, l.from = zone, r
		case err == nil:
			l.before, l.older = zone, r
			return l
		case l.from == nil && !errors.Is(err, fs.ErrNotExist):
			l.ignored = append(l.ignored, fmt.Sprintf("Refloat ignores %s in time zone data %s: %v", name, r.Origin, err))
		}
	}
	return l
}

// portable reports whether a file of a zoneinfo directory means the same on every machine.
func portable(name string) bool {
	first, _, _ := strings.Cut(name, "/")
	return fs.ValidPath(name) && !slices.Contains([]string{"local", "localtime", "posixrules", "posix", "right"}, strings.ToLower(first))
}
