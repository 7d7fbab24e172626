package httpclient

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-retryablehttp"
)

// behave is a server that acts as the start of its name says.
func behave(address string, conn net.Conn) {
	defer conn.Close()
	_, _ = conn.Read(make([]byte, 4096))
	const head = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 3\r\n\r\n"
	switch {
	case strings.HasPrefix(address, "stalls"):
		_, _ = io.WriteString(conn, head+"a")
	case strings.HasPrefix(address, "slow"):
		for _, part := range []string{head, "a", "b", "c"} {
			time.Sleep(15 * time.Second) //nolint:forbidigo // a delay on the fake clock of synctest, which takes no real time
			_, _ = io.WriteString(conn, part)
		}
	}
	_, _ = io.Copy(io.Discard, conn)
}

func TestIdleTimeout(t *testing.T) {
	for name, test := range map[string]struct {
		servers       string
		silent, asked int
		seconds       float64
	}{
		"no headers":             {"mute mute mute", 3, 1, 20},
		"half a body":            {"stalls stalls", 2, 1, 20},
		"no connection":          {"drops drops", 2, 1, 10},
		"slow, but it sends":     {"slow slow", 0, 2, 120},
		"one does not hide more": {"mute slow", 1, 2, 80},
		"the network is down":    {"drops1 drops2 drops3 drops4 drops5", 5, 3, 30},
		"the network is up":      {"slow drops1 drops2 drops3 slow2", 3, 5, 150},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var asked atomic.Int32
				c := NewClient(Options{})
				transport := c.HTTPClient.Transport.(idleTransport)
				transport.Proxy = nil
				transport.DialContext = func(_ context.Context, _, address string) (net.Conn, error) {
					if asked.Add(1); strings.HasPrefix(address, "drops") {
						time.Sleep(ConnectTimeout) //nolint:forbidigo // a delay on the fake clock of synctest, which takes no real time
						return nil, &net.OpError{Op: "dial", Err: context.DeadlineExceeded}
					}
					ours, theirs := net.Pipe()
					go behave(address, theirs)
					return ours, nil
				}
				ctx, began, silent := WithIdleTimeout(t.Context(), 20*time.Second), time.Now(), 0
				for server := range strings.FieldsSeq(test.servers) {
					if err := read(ctx, c, server); errors.Is(err, errSilent) {
						silent++
					} else if err != nil {
						t.Errorf("%s: %v", server, err)
					}
				}
				if took := time.Since(began); silent != test.silent || int(asked.Load()) != test.asked || took.Seconds() != test.seconds {
					t.Errorf("%d silent, %d asked, in %s", silent, asked.Load(), took)
				}
			})
		})
	}
}

func read(ctx context.Context, c *retryablehttp.Client, server string) error {
	request, _ := retryablehttp.NewRequestWithContext(ctx, http.MethodGet, "http://"+server, nil)
	response, err := c.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	_, err = io.ReadAll(response.Body)
	return err
}
