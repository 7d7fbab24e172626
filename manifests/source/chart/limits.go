package chart

import (
	"cmp"
	"time"
)

// Limits limit the cost of reading a chart. Zero values mean the defaults.
type Limits struct {
	// IndexBytes limits the size of a repository's index. Default 64 MiB; the largest public ones
	// have about 20 MiB.
	IndexBytes int64
	// ArchiveBytes limits the size of a packed chart. Default 20 MiB.
	ArchiveBytes int64
	// ExpandedBytes limits the size of a chart with all its subcharts. Default 100 MiB.
	ExpandedBytes int64
	// Files limits the number of Files in a chart with all its subcharts. Default 10,000.
	Files int
	// FetchTime limits the time to fetch one chart, including the index. Default 5 minutes.
	FetchTime time.Duration
}

const (
	// MaxBytes is the default of Limits.ExpandedBytes.
	MaxBytes = 100 << 20
	// mostTags limits how many tags of an OCI repository are read.
	mostTags = 100_000
	// mostMetadata limits the size of a manifest or a page of tags.
	mostMetadata = 4 << 20
	// mostDepth limits the nesting of packed subcharts.
	mostDepth = 10
)

func (l Limits) withDefaults() Limits {
	l.IndexBytes = cmp.Or(l.IndexBytes, 64<<20)
	l.ArchiveBytes = cmp.Or(l.ArchiveBytes, 20<<20)
	l.ExpandedBytes = cmp.Or(l.ExpandedBytes, MaxBytes)
	l.Files = cmp.Or(l.Files, 10_000)
	l.FetchTime = cmp.Or(l.FetchTime, 5*time.Minute)
	return l
}
