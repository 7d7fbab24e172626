package helm

import (
	"cmp"
	"time"
)

// Limits limit the cost of a chart. Zero values mean the defaults.
type Limits struct {
	// IndexBytes limits the size of a repository's index. Default 64 MiB; the largest public ones
	// have about 20 MiB.
	IndexBytes int64
	// ArchiveBytes limits the size of a packed chart. Default 20 MiB.
	ArchiveBytes int64
	// ExpandedBytes limits the size of a chart with all its subcharts. Default 100 MiB.
	ExpandedBytes int64
	// Files limits the number of files in a chart with all its subcharts. Default 10,000.
	Files int
	// FetchTime limits the time to fetch one chart, including the index. Default 5 minutes.
	FetchTime time.Duration
	// RenderTime limits the CPU time of one rendering. Default 60 seconds.
	RenderTime time.Duration
	// Memory limits the memory of one rendering. Default 1 GiB.
	Memory int64
	// OutputBytes limits the output of all templates. Default 64 MiB.
	OutputBytes int64
}

const (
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
	l.ExpandedBytes = cmp.Or(l.ExpandedBytes, 100<<20)
	l.Files = cmp.Or(l.Files, 10_000)
	l.FetchTime = cmp.Or(l.FetchTime, 5*time.Minute)
	l.RenderTime = cmp.Or(l.RenderTime, time.Minute)
	l.Memory = cmp.Or(l.Memory, 1<<30)
	l.OutputBytes = cmp.Or(l.OutputBytes, 64<<20)
	return l
}
