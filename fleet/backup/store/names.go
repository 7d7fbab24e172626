package store

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

const (
	timeLayout = "20060102T150405.000Z"
	// hourly and daily are the numbers of hours and days of which the last backup stays.
	hourly, daily = 24, 30
)

// Entry is a backup in a store.
type Entry struct {
	// Name is valid as a file name and an S3 key. Names sort by time.
	Name    string
	TakenAt time.Time
	// Source is the UID of the management cluster.
	Source types.UID
}

const namePattern = `(\d{8}T\d{6}\.\d{3}Z)-([0-9a-f-]{1,64})\.age`

var (
	wholeName    = regexp.MustCompile(`^` + namePattern + `$`)
	endsWithName = regexp.MustCompile(`^(?:(.*)/)?(` + namePattern + `)$`)
)

func nameOf(takenAt time.Time, source types.UID) string {
	return fmt.Sprintf("%s-%s.age", takenAt.UTC().Format(timeLayout), source)
}

func parseName(name string) (Entry, bool) {
	match := wholeName.FindStringSubmatch(name)
	if match == nil {
		return Entry{}, false
	}
	at, err := time.Parse(timeLayout, match[1])
	return Entry{Name: name, TakenAt: at, Source: types.UID(match[2])}, err == nil
}

// splitName separates the name of a backup from the end of an address, if it has one.
func splitName(address string) (store, name string) {
	if match := endsWithName.FindStringSubmatch(address); match != nil {
		return cmp.Or(match[1], "."), match[2]
	}
	return address, ""
}

// expired returns the entries to delete after one was added. Both lists have the oldest first.
//
// Only hours and days with a backup count, so neither a long pause nor a wrong clock expires
// everything. Backups of other management clusters stay, so that an empty replacement cannot push
// them out. Names after that of the added one do not count either: anyone who may write to the store
// could otherwise push out all real backups with empty files.
func expired(entries []Entry, added Entry, newest int) []Entry {
	var old []Entry
	count, hours, days := 0, map[int64]bool{}, map[int64]bool{}
	for _, e := range slices.Backward(entries) {
		if e.Source != added.Source || e.TakenAt.After(added.TakenAt) {
			continue
		}
		count++
		lastOfHour := claim(hours, e.TakenAt.Truncate(time.Hour), hourly)
		lastOfDay := claim(days, e.TakenAt.Truncate(24*time.Hour), daily)
		if count > newest && !lastOfHour && !lastOfDay {
			old = append(old, e)
		}
	}
	slices.Reverse(old)
	return old
}

// claim adds a period to at most limit others, and reports whether it was added.
func claim(periods map[int64]bool, start time.Time, limit int) bool {
	if periods[start.Unix()] || len(periods) == limit {
		return false
	}
	periods[start.Unix()] = true
	return true
}

// Misnamed reports whether an address ends with the name of a backup, but not with that of this one.
// A user who may write to a store could otherwise present an old backup as the newest.
func Misnamed(address string, takenAt time.Time, source types.UID) bool {
	_, name := splitName(address)
	return name != "" && name != nameOf(takenAt, source)
}
