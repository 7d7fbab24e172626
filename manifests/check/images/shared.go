package images

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/utils/lru"

	"github.com/refloat-dev/refloat/internal/memo"
)

const (
	// keepAnswer is how long an answer is used again, and keepFailure the same for an image that
	// cannot be pulled.
	keepAnswer, keepFailure = 24 * time.Hour, time.Hour
	// mostAnswers limits the answers in memory, and mostPauses the servers that limit requests.
	mostAnswers, mostPauses = 20_000, 1_000
	// usualPause follows status 429 without Retry-After. longestPause limits that header.
	usualPause, longestPause = 10 * time.Minute, 6 * time.Hour
)

const outOfTime = "the check ran out of time"

// Registries asks registries for many callers, with one request for an image. Callers share an answer
// only if they have the same credentials. It is safe for concurrent use.
type Registries struct {
	now func() time.Time
	// answers has an *answer for each question, and pauses the end of the pause for each server and
	// its credentials. The keys are digests, so that no credentials stay in memory.
	answers, pauses *lru.Cache
	slots           memo.Locks[any]

	// timeout limits the requests for one image.
	timeout time.Duration
}

// NewRegistries returns Registries without answers.
func NewRegistries(now func() time.Time) *Registries {
	return &Registries{
		now: now, answers: lru.New(mostAnswers), pauses: lru.New(mostPauses),
		timeout: defaultTimeout,
	}
}

func (q question) id() [sha256.Size]byte { return sha256.Sum256(fmt.Appendf(nil, "%#v", q)) }

// needs lists, for each question, the platforms of each pod that depends on it.
type needs map[question][][]Platform

// answerAll returns an answer for each question, also if the context ends.
func (r *Registries) answerAll(ctx context.Context, all needs, query Query) map[question]answer {
	byServer := map[server][]question{}
	for q := range all {
		byServer[q.server] = append(byServer[q.server], q)
	}
	var (
		mu      sync.Mutex
		servers errgroup.Group
		out     = map[question]answer{}
	)
	servers.SetLimit(mostRegistries)
	for at, questions := range byServer {
		servers.Go(func() error {
			a := r.newAsker(at)
			defer a.http.CloseIdleConnections()
			var group errgroup.Group
			group.SetLimit(perServer)
			for _, q := range questions {
				group.Go(func() error {
					got := r.answer(ctx, a, q, func(kept *answer) bool { return query.reuses(kept, all[q], r.now()) })
					mu.Lock()
					defer mu.Unlock()
					out[q] = got
					return nil
				})
			}
			return group.Wait()
		})
	}
	_ = servers.Wait() // no function returns an error
	return out
}

// answer returns a kept answer, waits for another caller with the same question, or asks.
func (r *Registries) answer(ctx context.Context, a *asker, q question, usable func(*answer) bool) answer {
	id := q.id()
	before := r.kept(id)
	if before != nil && usable(before) {
		return *before
	}
	got := answer{Status: NoAnswer, Reason: outOfTime}
	if done, err := r.slots.Lock(ctx, id); err == nil {
		defer done()
		if since := r.kept(id); since != nil && since != before {
			return *since
		}
		got = r.inTurn(ctx, a, q)
	}
	if got.Status == NoAnswer && before.outlastsSilence(r.now()) {
		last := *before
		last.Digest = "" // the tag may have moved
		return last
	}
	got.at = r.now()
	if got.Reason != rateLimited && got.Reason != outOfTime {
		r.answers.Add(id, &got)
	}
	return got
}

// outlastsSilence reports whether an answer still counts if the registry gives none now. An outage must
// neither clear a blocker, nor let the table of retired sources block an image that was served.
func (a *answer) outlastsSilence(now time.Time) bool {
	return a != nil && (a.Status == NotFound || a.Status == Available) && now.Sub(a.at) < keepAnswer+keepFailure
}

// inTurn asks when the server has a free slot.
func (r *Registries) inTurn(ctx context.Context, a *asker, q question) answer {
	if free, err := r.slots.Share(ctx, q.host, perServer); err == nil {
		defer free()
		if got := r.unlessPaused(ctx, a, q); got.Status != NoAnswer || ctx.Err() == nil {
			return got
		}
	}
	return answer{Status: NoAnswer, Reason: outOfTime}
}

func (r *Registries) kept(id [sha256.Size]byte) *answer {
	value, _ := r.answers.Get(id)
	a, _ := value.(*answer)
	return a
}

// unlessPaused asks, unless the server has limited the requests with these credentials.
func (r *Registries) unlessPaused(ctx context.Context, a *asker, q question) answer {
	account := question{server: q.server, credentials: q.credentials}.id()
	value, _ := r.pauses.Get(account)
	if until, ok := value.(time.Time); ok && r.now().Before(until) {
		return answer{Status: NoAnswer, Reason: rateLimited}
	}
	if silence := a.silence.Load(); silence != nil {
		return answer{Result: *silence} // without a request, so it starts no pause
	}
	got := a.ask(ctx, q)
	if got.Reason == rateLimited {
		r.pauses.Add(account, r.now().Add(pauseOf(got.retryAfter, r.now())))
	}
	got.retryAfter = ""
	return got
}

// pauseOf reads Retry-After, which has seconds or a date.
func pauseOf(header string, now time.Time) time.Duration {
	pause := usualPause
	if seconds, err := strconv.ParseUint(header, 10, 32); err == nil {
		pause = time.Duration(seconds) * time.Second
	} else if at, err := http.ParseTime(header); err == nil {
		pause = at.Sub(now)
	}
	return min(pause, longestPause)
}
