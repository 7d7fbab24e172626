// Command relay passes HTTP requests to a Unix socket. With it, a pod serves a Git repository of
// the test, although pods cannot connect to the machine.
package main

import (
	"context"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
)

func main() {
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: "socket"})
	proxy.Transport = &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, "unix", "/run/git/socket")
	}}
	log.Fatal(http.ListenAndServe(":8080", proxy))
}
