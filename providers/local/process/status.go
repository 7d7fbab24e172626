package process

import "time"

// Status says whether a process runs.
type Status struct {
	Name    string    `json:"name"`
	PID     int       `json:"pid,omitempty"`
	Running bool      `json:"running"`
	Since   time.Time `json:"since,omitzero"`
	// Log is the path of its log.
	Log string `json:"log"`
}

// Inspect returns the status of the process called name in dir, from its record.
func Inspect(dir, name string) Status {
	s := Status{Name: name, Log: LogPath(dir, name)}
	if r, err := Find(dir, name); err == nil {
		s.PID, s.Running, s.Since = r.PID, true, r.StartedAt
	}
	return s
}

// Statuses are those of processes that belong together.
type Statuses []Status

// Running reports whether there are processes, and all of them run.
func (all Statuses) Running() bool {
	for _, s := range all {
		if !s.Running {
			return false
		}
	}
	return len(all) > 0
}
