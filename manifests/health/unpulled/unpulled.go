// Package unpulled decides which objects are not provable because an image cannot be pulled on this
// machine: the workload, and the objects that need it to run. Only refloat try uses it. On any other
// cluster, such a workload fails.
package unpulled

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
)

// Set has the objects that lack an image. A nil *Set is empty. Only Add changes it.
type Set struct {
	items []*index.Item
	// users has the objects that need each object to work.
	users map[int][]int
	// why has the message for each object in the set.
	why map[int]string
	// images has the images that the message names.
	images map[int][]string
}

// New returns an empty set. Its methods take indexes into objects.
func New(objects []manifests.Object) *Set {
	x := index.Of(objects)
	return &Set{items: x.Items, users: usersOf(x, generated.Of(objects, nil)), why: map[int]string{}, images: map[int][]string{}}
}

// Add adds a workload if its pods lack an image, and the objects that need it. It returns the objects
// that are new in the set.
func (s *Set) Add(workload int, f pods.Finding) (added []int) {
	if s == nil || f.Cause != pods.ImageNotPulled {
		return nil
	}
	images := "image " + f.Unpulled[0]
	if len(f.Unpulled) > 1 {
		images = "images " + strings.Join(f.Unpulled, ", ")
	}
	if !s.Has(workload) {
		added = []int{workload}
	}
	s.why[workload] = fmt.Sprintf("%s cannot be pulled here; %s", images, f.Why)
	s.images[workload] = f.Unpulled
	for n := 0; n < len(added); n++ {
		for _, user := range s.users[added[n]] {
			if !s.Has(user) {
				s.why[user] = fmt.Sprintf("it needs %s, whose %s cannot be pulled here", s.items[workload].ID, images)
				s.images[user] = f.Unpulled
				added = append(added, user)
			}
		}
	}
	return added
}

// Has reports whether an object lacks an image, or needs one that does.
func (s *Set) Has(i int) bool { return s != nil && s.why[i] != "" }

// Blocks reports whether an object makes the API server call a workload that does not run.
func (s *Set) Blocks(i int) bool { return s.Has(i) && len(s.items[i].Services()) > 0 }

// Assess returns NotProvable for an object in the set, unless the cluster shows its true health.
func (s *Set) Assess(i int, live health.Assessment) health.Assessment {
	if !s.Has(i) || live.Status == health.Missing || live.Status == health.Failed || live.Status == health.Healthy && !s.Blocks(i) {
		return live
	}
	return health.Assessment{Status: health.NotProvable, Message: s.why[i]}
}

// Images returns the images that an object lacks, itself or in a workload that it needs.
func (s *Set) Images(i int) []string {
	if s == nil {
		return nil
	}
	return s.images[i]
}
