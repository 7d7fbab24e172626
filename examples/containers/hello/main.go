// Command hello is the program in the image of this example. Without arguments, it serves a greeting
// on port 8080. With URLs, it prints their content, and fails if one does not answer.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"time"
)

func main() {
	if len(os.Args) == 1 {
		log.Fatal(serve())
	}
	for _, url := range os.Args[1:] {
		if err := get(url); err != nil {
			log.Fatal(err)
		}
	}
}

func serve() error {
	log.Print("listening on port 8080")
	greet := func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "hello from", os.Getenv("HOSTNAME")) }
	return (&http.Server{Addr: ":8080", Handler: http.HandlerFunc(greet), ReadHeaderTimeout: time.Minute}).ListenAndServe()
}

func get(url string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request) //nolint:forbidigo // this example is not part of Refloat
	if err != nil {
		return err
	}
	defer response.Body.Close()
	_, err = io.Copy(os.Stdout, response.Body)
	return err
}
