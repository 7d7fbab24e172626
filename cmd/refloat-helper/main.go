// Command refloat-helper decrypts SOPS documents and validates objects for refloat, which starts it.
package main

import (
	"fmt"
	"os"

	_ "github.com/refloat-dev/refloat/cmd/refloat-helper/all"
	"github.com/refloat-dev/refloat/internal/helper"
)

func main() {
	helper.Serve()
	fmt.Fprintln(os.Stderr, "refloat-helper: this program is called by refloat and has no commands")
	os.Exit(1)
}
