// Command argocd compares objects with the code that Argo CD uses for its sync status. It reads a JSON list of
// pairs with the fields Git and Live, and prints the name of each object that is out of sync.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"

	"github.com/argoproj/gitops-engine/pkg/diff"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func main() {
	var pairs []struct{ Git, Live *unstructured.Unstructured }
	if err := json.NewDecoder(os.Stdin).Decode(&pairs); err != nil {
		log.Fatal(err)
	}
	for _, p := range pairs {
		result, err := diff.Diff(p.Git, p.Live)
		if err != nil {
			log.Fatal(err)
		}
		if result.Modified {
			fmt.Printf("%s/%s/%s\n", p.Git.GetKind(), p.Git.GetNamespace(), p.Git.GetName())
		}
	}
}
