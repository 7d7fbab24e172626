package forwarder

import (
	"bufio"
	"crypto/tls"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// serving starts a forwarder. The channel gets its result.
func serving(t *testing.T) (*State, chan error) {
	t.Helper()
	port, _ := strconv.Atoi(testenv.Port(t))
	s, err := Create(t.Context(), t.TempDir(), port)
	check(t, err)
	ended := make(chan error, 2)
	go func() { ended <- s.Serve(t.Context(), time.Hour, func() { ended <- nil }) }()
	check(t, <-ended)
	return s, ended
}

// upstream starts a server that also offers HTTP/2, as an API server does. It echoes a line after an upgrade.
func upstream(t *testing.T, name string) (*httptest.Server, Entry) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") == "" {
			fmt.Fprint(w, name, " ", r.RequestURI, " ", r.Header.Get("Authorization"))
			return
		}
		conn, stream, _ := http.NewResponseController(w).Hijack()
		defer conn.Close()
		fmt.Fprint(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n\r\n")
		line, _ := stream.ReadString('\n')
		fmt.Fprint(conn, "echo ", line)
	}))
	server.TLS = &tls.Config{NextProtos: []string{"h2", "http/1.1"}}
	server.StartTLS()
	t.Cleanup(server.Close)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	return server, Entry{Server: server.URL, CA: ca, Token: "of-" + name}
}

func send(t *testing.T, s *State, token, method, url string, header http.Header) *http.Response {
	t.Helper()
	c, err := rest.HTTPClientFor(Upstream{Server: url, CA: s.Certificate, Token: token}.Config())
	check(t, err)
	request, _ := http.NewRequestWithContext(t.Context(), method, url, nil)
	request.Header = header
	response, err := c.Do(request)
	check(t, err)
	return response
}

func TestForwarder(t *testing.T) {
	s, ended := serving(t)
	token, pods := s.Token("dev"), s.Server("dev")+"/api/v1/pods/a%2Fb?watch=true"
	expect := func(token, method, url string, code int, want string) {
		t.Helper()
		response := send(t, s, token, method, url, http.Header{})
		defer response.Body.Close()
		if body, _ := io.ReadAll(response.Body); response.StatusCode != code || !strings.Contains(string(body), want) {
			t.Errorf("%s %s: %s %s; want %d and %q", method, url, response.Status, body, code, want)
		}
	}
	old, entry := upstream(t, "old")
	check(t, s.Save(token, entry))
	expect(token, "GET", pods, 200, "old /api/v1/pods/a%2Fb?watch=true Bearer of-old")
	expect(token, "GET", "https://"+s.address()+"/version", 200, "old /version")
	for _, wrongToken := range []string{"", "of-old", s.Token("prod"), "../" + stateFile} {
		expect(wrongToken, "GET", pods, 401, "no credentials")
		expect(wrongToken, "DELETE", "https://"+s.address()+controlPath, 401, "no credentials")
	}
	old.Close()
	expect(token, "GET", pods, 503, "does not answer")

	_, entry = upstream(t, "new")
	check(t, s.Save(token, Entry{Server: entry.Server, CA: s.Certificate, Token: entry.Token}))
	expect(token, "GET", pods, 503, "unknown authority")
	check(t, s.Save(token, entry))
	expect(token, "GET", pods, 200, "Bearer of-new")
	upgraded := send(t, s, token, "POST", pods, http.Header{"Connection": {"Upgrade"}, "Upgrade": {"SPDY/3.1"}})
	defer upgraded.Body.Close()
	stream := upgraded.Body.(io.ReadWriter)
	fmt.Fprintln(stream, "ls")
	if line, err := bufio.NewReader(stream).ReadString('\n'); line != "echo ls\n" {
		t.Errorf("after an upgrade: %q, %v", line, err)
	}

	if info, err := os.Stat(s.file(token)); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the file with the token: %v, %v", info, err)
	}
	check(t, s.Ping(t.Context()))
	check(t, s.Stop(t.Context()))
	check(t, <-ended)
	if s.Ping(t.Context()) == nil || s.Load(token).Token != "" {
		t.Error("the forwarder or a token is left")
	}
}

// TestAnotherProgramHasThePort checks that the forwarder of another user is not taken for one's own.
func TestAnotherProgramHasThePort(t *testing.T) {
	other, _ := serving(t)
	s, err := Create(t.Context(), t.TempDir(), other.Port)
	check(t, err)
	if s.Ping(t.Context()) == nil || s.Serve(t.Context(), time.Hour, func() {}) == nil {
		t.Error("no error")
	}
}

func TestIdleTimeStartsAfterTheLastRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		u := &usage{idle: time.Minute, timer: time.NewTimer(time.Minute)}
		endWatch := u.begin()
		u.begin()()
		time.AfterFunc(time.Hour, endWatch)
		if at := <-u.timer.C; at.Sub(began) != time.Hour+time.Minute {
			t.Errorf("it ended after %s", at.Sub(began))
		}
	})
}
