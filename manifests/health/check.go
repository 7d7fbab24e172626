package health

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

const (
	// checkTime limits one evaluation of a check.
	checkTime = time.Second
	// maxCheck limits the length of a check in bytes.
	maxCheck = 64 << 10
	// maxPrograms limits the number of cached programs.
	maxPrograms = 1_000
)

var (
	errTime  = fmt.Errorf("it was stopped: it took longer than %s", checkTime)
	errSteps = errors.New("it was stopped: too many steps, perhaps an endless loop")
	errText  = errors.New("it was stopped: it creates too much text")
)

// checked assesses an object with a health rule of the repository. If the evaluation fails, the
// object is progressing, because often a field does not exist yet. If the rule itself is
// invalid, the object has failed.
func checked(u *unstructured.Unstructured, env Environment, c *manifests.HealthCheck) Assessment {
	gk := u.GroupVersionKind().GroupKind()
	if env.Simulated && builtin.Lookup(gk) == nil && (silent(u) || onlyDefaults(u)) {
		return notProvable("health check%s needs a status, but operators do not run on a simulated cluster", from(c))
	}
	var a Assessment
	err := guarded(func() (err error) {
		if c.Lua != "" {
			a, err = byLua(u, env, c)
		} else {
			a, err = byCEL(u, env, c)
		}
		return err
	})
	if err == nil {
		return a
	}
	if errors.As(err, new(*invalidCheckError)) {
		return failed("health check%s is not valid: %v", from(c), err)
	}
	return progressing("health check%s could not be evaluated%s", from(c), checkMessage(gk, err.Error()))
}

// Validate compiles a check, so that an invalid check is found before the run waits for an
// object.
func Validate(c *manifests.HealthCheck) error {
	err := guarded(func() error {
		if c.Lua != "" {
			if _, err := script(c.Lua); err != nil {
				return err
			}
			if name := forbiddenCall(c.Lua); name != "" {
				return &invalidCheckError{"it calls " + name + ", which is not available. Use obj instead"}
			}
			return nil
		}
		if c.Current == "" {
			return &invalidCheckError{"it has neither a Lua script nor an expression for current"}
		}
		for _, text := range []string{c.InProgress, c.Failed, c.Current} {
			if text == "" {
				continue
			}
			if _, err := expression(text); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("the health check%s is not valid: %w", from(c), err)
	}
	return nil
}

// invalidCheckError is an error in the check that does not depend on the object.
type invalidCheckError struct{ message string }

func (e *invalidCheckError) Error() string { return bounded(e.message) }

func from(c *manifests.HealthCheck) string {
	if c.From == "" {
		return ""
	}
	return " (" + c.From + ")"
}

// checkMessage formats a message of a check. It omits messages about Secrets, because they can contain
// values.
func checkMessage(gk schema.GroupKind, message string) string {
	if gk == index.Secret {
		return ""
	}
	return because(message)
}

func guarded(f func() error) (err error) {
	defer func() {
		if recover() != nil {
			err = errors.New("the evaluation failed")
		}
	}()
	return f()
}

// programs caches compiled checks by their text.
type programs[P any] struct {
	mu   sync.Mutex
	kept map[string]compiled[P]
}

type compiled[P any] struct {
	program P
	err     error
}

// get compiles a text once. When the cache is full, new texts are compiled each time.
func (p *programs[P]) get(text string, compile func(string) (P, error)) (P, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if c, ok := p.kept[text]; ok {
		return c.program, c.err
	}
	var program P
	err := error(&invalidCheckError{fmt.Sprintf("it is longer than %d bytes", maxCheck)})
	if len(text) <= maxCheck {
		err = guarded(func() (err error) {
			program, err = compile(text)
			return err
		})
	}
	if p.kept == nil {
		p.kept = map[string]compiled[P]{}
	}
	if len(p.kept) < maxPrograms {
		p.kept[text] = compiled[P]{program, err}
	}
	return program, err
}
