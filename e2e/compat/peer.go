package compat

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// Programs is the directory for the programs of the peers, relative to the root of the repository.
const Programs = "bin/peers"

// build builds a package of a module below peers. It returns the absolute path of the program.
func build(ctx context.Context, module, pkg, name string) (string, error) {
	program, err := filepath.Abs(filepath.Join(Programs, name))
	if err != nil {
		return "", err
	}
	cmd := exec.CommandContext(ctx, "go", "build", "-o", program, "-ldflags=-s -w", pkg)
	cmd.Dir, cmd.Stderr = filepath.Join("e2e/compat/peers", module), os.Stderr
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("build %s: %w", name, err)
	}
	return program, nil
}

// outdated prints a line for each module of a tool that has a newer release than its peer uses. It
// prints nothing without a network.
func outdated(ctx context.Context, peer string, modules ...string) {
	const format = "{{with .Update}}compat: {{.Path}} has a newer release, {{.Version}}: run go get in e2e/compat/peers/%s{{end}}"
	cmd := exec.CommandContext(ctx, "go", append([]string{"list", "-m", "-u", "-f", fmt.Sprintf(format, peer)}, modules...)...)
	cmd.Dir, cmd.Stdout = filepath.Join("e2e/compat/peers", peer), os.Stderr
	_ = cmd.Run()
}

// serve starts a program that reads Inputs as JSON, and writes one JSON value for each. The other
// programs of the peers come first in its PATH.
func serve[T any](ctx context.Context, program string) (ask func(Input) (T, error), err error) {
	cmd := exec.CommandContext(ctx, program)
	cmd.Env, cmd.Stderr = append(os.Environ(), "PATH="+filepath.Dir(program)+string(os.PathListSeparator)+os.Getenv("PATH")), os.Stderr
	in, noIn := cmd.StdinPipe()
	out, noOut := cmd.StdoutPipe()
	if err := errors.Join(noIn, noOut, cmd.Start()); err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = cmd.Wait() }) // it was killed
	questions, answers := json.NewEncoder(in), json.NewDecoder(out)
	return func(in Input) (answer T, err error) {
		if err = questions.Encode(in); err == nil {
			err = answers.Decode(&answer)
		}
		return answer, err
	}, nil
}
