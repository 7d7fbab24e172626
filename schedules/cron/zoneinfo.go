package cron

import (
	"archive/zip"
	_ "embed" // for the built-in data
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"sync"
	"time"
	_ "time/tzdata" // for $TZ on machines without zone files
)

// zoneinfo is the IANA time zone database, which is in the public domain. make tzdata renews it.
// The data of Go and of many machines is too old, and a schedule with old rules is an hour off.
//
//go:embed zoneinfo.zip
var zoneinfo string

var builtIn = sync.OnceValues(func() (*zip.Reader, error) {
	return zip.NewReader(strings.NewReader(zoneinfo), int64(len(zoneinfo)))
})

// readZone returns a time zone from $ZONEINFO, or from the built-in data if it is not there.
func readZone(name string) (*time.Location, error) {
	if path := os.Getenv("ZONEINFO"); path != "" {
		zone, err := ownZone(path, name)
		if err == nil {
			return zone, nil
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("cannot be read from $ZONEINFO (%w)", err)
		}
	}
	files, err := builtIn()
	if err != nil {
		return nil, fmt.Errorf("cannot be read from the built-in data (%w)", err)
	}
	zone, err := zoneIn(files, name)
	if err != nil {
		return nil, errors.New("is unknown")
	}
	return zone, nil
}

// ownZone reads from a directory or a zip file, as Go does for $ZONEINFO.
func ownZone(path, name string) (*time.Location, error) {
	if !strings.HasSuffix(path, ".zip") {
		return zoneIn(os.DirFS(path), name)
	}
	files, err := zip.OpenReader(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = files.Close() }() // it was only read
	return zoneIn(files, name)
}

func zoneIn(files fs.FS, name string) (*time.Location, error) {
	data, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	return time.LoadLocationFromTZData(name, data)
}
