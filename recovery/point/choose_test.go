package point

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestOrderOfPoints names each point after its manifests and its rank. The first letter stands for its cluster path.
func TestOrderOfPoints(t *testing.T) {
	for name, test := range map[string]struct{ newestFirst, tried, want string }{
		"what the cluster ran last":    {"b:Ran a:Rebuilt", "", "b:Ran a:Rebuilt"},
		"a later rebuild":              {"a:Rebuilt b:Ran", "", "a:Rebuilt b:Ran"},
		"a drill proves less":          {"b:Drilled a:Rebuilt", "", "a:Rebuilt b:Drilled"},
		"all ranks":                    {"e:Rendered d:Ran c:Ran b:Drilled a:Rebuilt", "", "d:Ran a:Rebuilt b:Drilled c:Ran e:Rendered"},
		"a failure":                    {"b:Ran b:Drilled a:Rendered", "b", "a:Rendered b:Ran b:Drilled"},
		"what ran before the failure":  {"c:Ran b:Ran a:Rebuilt", "c", "a:Rebuilt b:Ran c:Ran"},
		"a second try after a rebuild": {"b:Rebuilt a:Rebuilt", "b", "b:Rebuilt a:Rebuilt"},
		"no third try":                 {"b:Rebuilt a:Rebuilt", "b b", "a:Rebuilt b:Rebuilt"},
		"a failed cluster path":        {"x2:Ran x1:Ran a:Rebuilt", "path-x", "a:Rebuilt x2:Ran x1:Ran"},
		"damaged, and maybe the best":  {"?: a:Rebuilt ?:", "", "?: a:Rebuilt ?:"},
	} {
		var entries []Entry
		for _, point := range strings.Fields(test.newestFirst) {
			digest, rank, _ := strings.Cut(point, ":")
			e := Entry{Name: point, Digest: digest, ClusterDigest: "path-" + digest[:1], Rank: v1beta1.PointRank(rank)}
			if rank == "" {
				e.Err = errDamaged
			}
			entries = append(entries, e)
		}
		var got []string
		for _, e := range (Query{Tried: strings.Fields(test.tried)}).Candidates(entries) {
			got = append(got, e.Name)
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: the order is %v, want %s", name, got, test.want)
		}
	}
}

func TestLaterPointOutranksAFailure(t *testing.T) {
	q := Query{Tried: []string{"path"}, TriedAt: night(1)}
	for at, want := range map[int]bool{0: true, 2: false} {
		if got := q.HasFailed(Entry{Time: night(at), ClusterDigest: "path", Rank: v1beta1.RankRan}); got != want {
			t.Errorf("HasFailed is %t for the point of night %d", got, at)
		}
	}
}

func TestPointOfAnAttackDoesNotOutliveItsMark(t *testing.T) {
	l, _ := newLibrary(t)
	planted, replacement := pointOn(2), pointOn(3)
	planted.Operation, replacement.CompromisedSince = "", night(1)
	add(t, l, pointOn(0), planted, replacement, pointOn(4))
	must(t, l.Prune(t.Context(), Retention{Count: 1}, night(9)))
	if entries, err := l.List(t.Context(), shopID); err != nil || len(entries) != 1 {
		t.Errorf("the points are %+v: %v", entries, err)
	}
}
