package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"io"
	"net/http"
	"net/http/cookiejar"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// fetchPage returns the status and the body of a page, once its server listens.
func fetchPage(t *testing.T, address, token string) (status int, body string) {
	t.Helper()
	jar, _ := cookiejar.New(nil)
	c := &http.Client{Jar: jar, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}} // it is self-signed
	defer c.CloseIdleConnections()
	err := wait.PollUntilContextTimeout(t.Context(), 200*time.Millisecond, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
		if err != nil {
			return false, err
		}
		if token != "" {
			request.Header.Set("Authorization", "Bearer "+token)
		}
		response, err := c.Do(request)
		if err != nil {
			return false, nil // the server is not listening yet
		}
		defer response.Body.Close()
		raw, err := io.ReadAll(response.Body)
		status, body = response.StatusCode, string(raw)
		return true, err
	})
	if err != nil {
		t.Fatal(err)
	}
	return status, body
}

// pagesAreServed opens the page of a controller, and that of refloat status --web.
func pagesAreServed(t *testing.T, config *rest.Config, address string) {
	t.Helper()
	kubeconfig := tokenOf(t, config, deploy.Planner)
	planner, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	for token, want := range map[string]int{"": http.StatusUnauthorized, planner.BearerToken: http.StatusOK} {
		if status, body := fetchPage(t, "https://"+address, token); status != want {
			t.Errorf("the page of the controller: status %d, want %d\n%s", status, want, body)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	printed, out := io.Pipe()
	ended := make(chan int, 1)
	go func() {
		defer out.Close()
		ended <- execute(ctx, []string{"status", "--web", "--kubeconfig", kubeconfig, "-n", "fleet"}, cli.Env{Out: out, Err: t.Output()})
	}()
	link, err := bufio.NewReader(printed).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	if status, body := fetchPage(t, strings.TrimSpace(link), ""); status != http.StatusOK || !strings.Contains(body, deploy.Planner) || !strings.Contains(body, "<h1>Clusters") {
		t.Errorf("refloat status --web: status %d\n%s", status, body)
	}
	cancel()
	if code := <-ended; code != 0 {
		t.Errorf("refloat status --web: exit code %d", code)
	}
}
