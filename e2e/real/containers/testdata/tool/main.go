// Command tool is the program of the test pods. Its arguments are steps, each with one value, which it
// runs in order. It exits with 1 if a step fails.
package main

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"
)

var steps = map[string]func(value string) error{
	"say": func(text string) error { _, err := fmt.Println(text); return err },
	"env": func(name string) error { _, err := fmt.Println(os.Getenv(name)); return err },
	"exit": func(code string) error {
		n, err := strconv.Atoi(code)
		os.Exit(n)
		return err
	},
	"write": func(path string) error { return os.WriteFile(path, []byte("written\n"), 0o644) },
	"read": func(path string) error {
		data, err := os.ReadFile(path)
		os.Stdout.Write(data)
		return err
	},
	"list": func(dir string) error {
		entries, err := os.ReadDir(dir)
		for _, e := range entries {
			fmt.Println(e.Type(), e.Name())
		}
		return err
	},
	"get": func(url string) error {
		response, err := (&http.Client{Timeout: time.Minute}).Get(url)
		if err == nil {
			_, err = io.Copy(os.Stdout, response.Body)
		}
		return err
	},
	"allocate": func(mebibytes string) error {
		n, err := strconv.Atoi(mebibytes)
		_, _ = io.Discard.Write(bytes.Repeat([]byte{1}, n<<20))
		return err
	},
	"ignore": func(string) error { signal.Ignore(syscall.SIGTERM); return nil },
	// serve answers / with the name of the pod, and other paths with 404.
	"serve": func(address string) error {
		http.HandleFunc("/{$}", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, os.Getenv("HOSTNAME")) })
		return http.ListenAndServe(address, nil)
	},
}

func main() {
	log.SetFlags(0)
	for args := os.Args[1:]; len(args) >= 2; args = args[2:] {
		if err := steps[args[0]](args[1]); err != nil {
			log.Fatal(err)
		}
	}
}
