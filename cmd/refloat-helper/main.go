// Command refloat-helper decrypts SOPS documents and validates objects for refloat, which starts it.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"

	_ "github.com/refloat-dev/refloat/cmd/refloat-helper/all"
	"github.com/refloat-dev/refloat/internal/helper"
)

func main() {
	signal.Ignore(os.Interrupt) // refloat gets it too, and ends this program
	if err := helper.Serve(context.Background(), os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "refloat-helper:", err)
		os.Exit(1)
	}
}
