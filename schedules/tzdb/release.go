package tzdb

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"time"
)

const (
	// maxFile limits an archive and each file in it.
	maxFile = 1 << 20
)

// release is one version of the database.
type release struct {
	Origin
	// date is the latest day on which it can have been published.
	date time.Time
	read reader
}

// reader returns a file of a zoneinfo directory.
type reader func(name string) (file, error)

type file struct {
	data    []byte
	changed time.Time
}

var errNoVersion = errors.New("its version is unknown. Add tzdata.zi or +VERSION next to the zones")

// open reads the release at a path. The error is fs.ErrNotExist if nothing is there.
func open(path string) (*release, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return newRelease(path, readerOf(os.DirFS(path)))
	}
	return openArchive(path)
}

func openArchive(path string) (*release, error) {
	f, err := readerOf(os.DirFS(filepath.Dir(path)))(filepath.Base(path))
	if err != nil {
		return nil, err
	}
	read, err := archiveReader(f.data)
	if err != nil {
		return nil, fmt.Errorf("it is not a valid archive: %w", err)
	}
	return newRelease(path, read)
}

func archiveReader(data []byte) (reader, error) {
	if !bytes.HasPrefix(data, []byte("PK")) {
		files, err := untar(data)
		return files.read, err
	}
	files, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	return readerOf(files), nil
}

func readerOf(files fs.FS) reader {
	return func(name string) (file, error) {
		info, err := fs.Stat(files, name)
		switch {
		case err != nil:
			return file{}, err
		case !info.Mode().IsRegular(): // a pipe would block
			return file{}, fs.ErrNotExist
		case info.Size() > maxFile:
			return file{}, fmt.Errorf("%s is larger than 1 MiB", name)
		}
		f, err := files.Open(name)
		if err != nil {
			return file{}, err
		}
		defer func() { _ = f.Close() }() // it was only read
		data, err := io.ReadAll(io.LimitReader(f, maxFile))
		return file{data, info.ModTime()}, err
	}
}

// version matches "2026f", "# version 2026f" and "2026f-rearguard" at the start of a file.
var version = regexp.MustCompile(`^(?:# version )?(([0-9]{4})[a-z]{1,4})(?:[-\s]|$)`)

func newRelease(source string, read reader) (*release, error) {
	for _, name := range []string{"tzdata.zi", "+VERSION", "version"} {
		f, err := read(name)
		found := version.FindSubmatch(f.data)
		if err != nil || found == nil {
			continue
		}
		year, err := time.Parse("2006", string(found[2]))
		if err != nil {
			continue
		}
		// Zone files have no date. A release is from the year in its name, and older than its files,
		// unless a build has reset their times.
		date := year.AddDate(1, 0, 0)
		if f.changed.After(year) && f.changed.Before(date) {
			date = f.changed.UTC().Truncate(time.Second)
		}
		return &release{Origin: Origin{Version: string(found[1]), Source: source}, date: date, read: read}, nil
	}
	return nil, errNoVersion
}

func (r *release) zone(name string) (*time.Location, error) {
	f, err := r.read(name)
	if err != nil {
		return nil, err
	}
	zone, err := time.LoadLocationFromTZData(name, f.data)
	if err != nil {
		return nil, err
	}
	return zone, plausible(zone)
}

const (
	// maxOffset is the largest offset from UTC that schedules can work with, in seconds.
	maxOffset = 25 * 60 * 60
	// maxPeriods limits the clock changes that are checked. A century has about 300 periods.
	maxPeriods = 2000
)

var abbreviation = regexp.MustCompile(`^[A-Za-z0-9+-]{1,10}$`)

// plausible checks what time.LoadLocationFromTZData does not: it accepts any offset and any name.
func plausible(zone *time.Location) error {
	at := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	for range maxPeriods {
		name, offset := at.In(zone).Zone()
		if offset > maxOffset || offset < -maxOffset || !abbreviation.MatchString(name) {
			return fmt.Errorf("invalid offset or abbreviation in %d", at.Year())
		}
		if at = nextChange(at, zone); at.Year() >= 2100 {
			return nil
		}
	}
	return errors.New("too many clock changes")
}

// nextChange returns a later time before which the offset stays the same.
func nextChange(at time.Time, zone *time.Location) time.Time {
	limit := at.AddDate(1, 0, 0)
	switch _, end := at.In(zone).ZoneBounds(); {
	case end.IsZero() || end.After(limit):
		return limit
	case end.After(at):
		return end.UTC()
	}
	return at.Add(24 * time.Hour) // on the last day of a leap year, ZoneBounds can end in the past
}
