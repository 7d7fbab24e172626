package health

import (
	"fmt"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	words "github.com/refloat-dev/refloat/internal/text"
)

// maxMessage limits the text from an object's status in a report, in bytes.
const maxMessage = 512

func healthy(format string, args ...any) Assessment {
	return Assessment{Status: Healthy, Message: fmt.Sprintf(format, args...)}
}

func progressing(format string, args ...any) Assessment {
	return Assessment{Status: Progressing, Message: fmt.Sprintf(format, args...)}
}

func failed(format string, args ...any) Assessment {
	return Assessment{Status: Failed, Message: fmt.Sprintf(format, args...)}
}

func notProvable(format string, args ...any) Assessment {
	return Assessment{Status: NotProvable, Message: fmt.Sprintf(format, args...)}
}

// bounded returns the message on one line, shortened to maxMessage.
func bounded(s string) string {
	return words.Line(s, maxMessage)
}

func conditionOf(u *unstructured.Unstructured, kind string) nested.Condition {
	return nested.ConditionIn(nested.Map(u.Object, "status"), kind)
}

func text(v any) string {
	s, _ := v.(string)
	return s
}

// intAt reads an integer in any decoded form.
func intAt(u *unstructured.Unstructured, or int64, path ...string) int64 {
	switch n := nested.Field(u.Object, path...).(type) {
	case int64:
		return n
	case int:
		return int64(n)
	case float64:
		return int64(n)
	case string:
		if number, err := strconv.ParseInt(n, 10, 64); err == nil {
			return number
		}
	}
	return or
}

func finalizers(u *unstructured.Unstructured) string {
	if f := u.GetFinalizers(); len(f) > 0 {
		return ", waiting for finalizer " + strings.Join(f, ", ")
	}
	return ""
}

// generationLag reports whether the status belongs to an older generation of the object.
func generationLag(u *unstructured.Unstructured) (Assessment, bool) {
	generation, observed := u.GetGeneration(), intAt(u, -1, "status", "observedGeneration")
	if generation == 0 || observed < 0 || observed == generation {
		return Assessment{}, false
	}
	return progressing("its controller has seen generation %d, not yet %d", observed, generation), true
}
