package loss

import (
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// TestOnlyNodesOfKubernetesAreNotPrinted checks a kind of the same name, as Longhorn has one.
func TestOnlyNodesOfKubernetesAreNotPrinted(t *testing.T) {
	for id, want := range map[manifests.ID]bool{
		{Kind: "Node", Name: "worker"}:                                             false,
		{Group: "longhorn.io", Kind: "Node", Namespace: "storage", Name: "worker"}: true,
	} {
		s := &saver{contents: map[manifests.ID][]byte{id: []byte("{}")}}
		saved, err := s.finish(&Preview{Lost: []Item{{What: Object, Class: Lost, ID: id}}}, &redact.Texts{})
		if err != nil || len(saved) != 1 {
			t.Fatalf("%s: saved %v, %v", id, saved, err)
		}
		if saved[0].NotInGit != want {
			t.Errorf("%s: NotInGit is %t, want %t", id, saved[0].NotInGit, want)
		}
	}
}
