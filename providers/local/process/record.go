package process

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/refloat-dev/refloat/internal/atomicfile"
)

// maxRecord is the maximum size of a record file. Records have about a tenth of it.
const maxRecord = 64 << 10

// WriteFile replaces a file atomically, with mode 0600. After a crash, path has either all of data
// or the old content.
func WriteFile(path string, data []byte) error {
	err := atomicfile.Write(path, data, os.Rename)
	if err == nil {
		err = atomicfile.Sync(filepath.Dir(path))
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return nil
}

// WriteJSON is like WriteFile, but writes a value as JSON.
func WriteJSON(path string, value any) error {
	data, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return fmt.Errorf("encode %s: %w", path, err)
	}
	return WriteFile(path, append(data, '\n'))
}

// ReadJSON reads a file that WriteJSON wrote. If it is missing, the error is fs.ErrNotExist.
func ReadJSON(path string, into any) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if json.Unmarshal(data, into) != nil {
		return fmt.Errorf("%s has invalid JSON", path) // the cause could quote a key
	}
	return nil
}

func writeRecord(r Record) error {
	return WriteJSON(recordPath(r.Dir, r.Name), r)
}

// readRecord returns the record of name in dir, or fs.ErrNotExist. An invalid record counts as
// missing, because its process can be found by the token.
func readRecord(dir, name string) (Record, error) {
	path := recordPath(dir, name)
	info, err := os.Stat(path)
	if err != nil {
		return Record{}, fmt.Errorf("read process record: %w", err)
	}
	if info.Size() > maxRecord {
		return Record{}, fmt.Errorf("process record %s is too large: %w", path, fs.ErrNotExist)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return Record{}, fmt.Errorf("read process record: %w", err)
	}
	var r Record
	if err := json.Unmarshal(data, &r); err != nil {
		return Record{}, fmt.Errorf("process record %s: %w: %w", path, err, fs.ErrNotExist)
	}
	if r.Name != name || r.PID <= 1 {
		return Record{}, fmt.Errorf("process record %s does not belong to %s: %w", path, name, fs.ErrNotExist)
	}
	r.Dir = dir
	return r, nil
}

// Find returns the running process called name in dir, or ErrNotRunning.
func Find(dir, name string) (Record, error) {
	dir, err := Canonical(dir)
	if err != nil {
		return Record{}, err
	}
	r, err := readRecord(dir, name)
	if errors.Is(err, fs.ErrNotExist) {
		return Record{}, fmt.Errorf("%s: %w", name, ErrNotRunning)
	}
	if err != nil {
		return Record{}, err
	}
	if !r.Alive() {
		return r, fmt.Errorf("%s: %w", name, ErrNotRunning)
	}
	return r, nil
}
