package report

import (
	"bytes"
	"fmt"

	"github.com/refloat-dev/refloat/internal/text"
)

// Prefetched is an image that nodes were asked to pull before its workload was applied.
type Prefetched struct {
	Image string `json:"image"`
	// Nodes is the number of nodes that pulled it.
	Nodes int `json:"nodes"`
	// Failure is why prefetching gave up on the image. It does not affect the result of the run.
	Failure string `json:"failure,omitempty"`
}

// maxPrefetches limits the lines of Prefetches.
const maxPrefetches = 20

// Prefetches describes the prefetched images for users, one in each line.
func (r *Report) Prefetches() (lines []string) {
	for _, wave := range r.Waves {
		for _, o := range wave.Objects {
			for _, p := range o.Prefetched {
				line := fmt.Sprintf("%s on %s, for %s", p.Image, text.Count(p.Nodes, "node"), o.ID)
				if p.Failure != "" {
					line += "; gave up: " + p.Failure
				}
				lines = append(lines, line)
			}
		}
	}
	if more := len(lines) - maxPrefetches; more > 0 {
		return append(lines[:maxPrefetches], fmt.Sprintf("and %d more in the JSON form of this report", more))
	}
	return lines
}

func (r *Report) prefetched(b *bytes.Buffer) {
	for i, line := range r.Prefetches() {
		if i == 0 {
			b.WriteString("\nprefetched images:\n")
		}
		fmt.Fprintf(b, "  %s\n", line)
	}
}
