package process

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// bootID identifies the current boot. Process IDs and start times are valid only within it.
func bootID() (string, error) {
	data, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return "", fmt.Errorf("read the boot id: %w", err)
	}
	return strings.TrimSpace(string(data)), nil
}

// startTicks returns the start time of a live process. A process that has ended counts as gone,
// even if its parent has not collected it.
func startTicks(pid int) (uint64, error) {
	data, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, fmt.Errorf("read the state of process %d: %w", pid, err)
	}
	return parseStat(data)
}

// parseStat returns field 22 of a stat file. The second field is the program name in parentheses,
// which can contain any character, including parentheses.
func parseStat(data []byte) (uint64, error) {
	end := bytes.LastIndexByte(data, ')')
	if end < 0 {
		return 0, errors.New("process state: no program name")
	}
	fields := strings.Fields(string(data[end+1:]))
	const state, starttime = 0, 19 // counted from the field after the name
	if len(fields) <= starttime {
		return 0, errors.New("process state: too few fields")
	}
	if fields[state] == "Z" || fields[state] == "X" {
		return 0, fmt.Errorf("process ended: %w", os.ErrProcessDone)
	}
	return strconv.ParseUint(fields[starttime], 10, 64)
}

// environment returns the variables by which this package marks a process. It returns nil while the
// kernel loads the program.
func environment(pid int) (map[string]string, error) {
	data, err := os.ReadFile(fmt.Sprintf("/proc/%d/environ", pid))
	if err != nil {
		return nil, fmt.Errorf("read the environment of process %d: %w", pid, err)
	}
	if len(data) == 0 {
		return nil, nil
	}
	marks := map[string]string{}
	for _, entry := range bytes.Split(data, []byte{0}) {
		name, value, _ := strings.Cut(string(entry), "=")
		switch name {
		case envDir, envName, envToken:
			marks[name] = value
		}
	}
	return marks, nil
}

// marked returns the chosen ones of the live processes that any process of this user has started, with or
// without a record.
func marked(chosen func(Record) bool) ([]Record, error) {
	entries, err := os.ReadDir("/proc")
	if err != nil {
		return nil, fmt.Errorf("list processes: %w", err)
	}
	boot, err := bootID()
	if err != nil {
		return nil, err
	}
	var found []Record
	for _, e := range entries {
		pid, err := strconv.Atoi(e.Name())
		if err != nil || pid == os.Getpid() {
			continue
		}
		// Processes that end meanwhile or belong to other users cannot be read.
		marks, err := environment(pid)
		r := Record{Name: marks[envName], Token: marks[envToken], Dir: marks[envDir], PID: pid, BootID: boot}
		if err != nil || r.Token == "" || !chosen(r) {
			continue
		}
		if r.StartTicks, err = startTicks(pid); err == nil {
			found = append(found, r)
		}
	}
	return found, nil
}
