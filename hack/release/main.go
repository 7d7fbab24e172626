// Command release packages built programs as an image and as the files of a release. The Makefile
// runs it. The same programs and flags always give the same bytes.
package main

import (
	"context"
	"debug/buildinfo"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"time"
)

const project = "https://github.com/refloat-dev/refloat"

// release describes the version to package.
type release struct {
	version, commit string
	// repository has the images.
	repository string
	// time is that of the commit.
	time time.Time
	// source is the checkout, programs has a directory OS_ARCH for each platform, and out gets the results.
	source, programs, out string
}

func main() {
	r := release{source: "."}
	flag.StringVar(&r.version, "version", "", "version of the programs, and tag of the image")
	flag.StringVar(&r.commit, "commit", "", "commit of the programs")
	flag.StringVar(&r.repository, "repository", "", "repository of the image")
	flag.StringVar(&r.programs, "programs", "", "directory with a directory OS_ARCH for each platform")
	flag.StringVar(&r.out, "out", "out", "directory for the results")
	seconds := flag.Int64("time", 0, "time of the commit, in seconds since 1970")
	flag.Parse()
	r.time = time.Unix(*seconds, 0).UTC()
	if err := r.run(flag.Arg(0)); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

func (r release) run(command string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	switch command {
	case "image":
		return r.writeImage()
	case "push":
		return r.pushImage(ctx)
	case "files":
		return r.writeFiles()
	case "chart":
		return r.writeChart()
	case "check":
		return r.checkVersion()
	}
	return fmt.Errorf("unknown command %q; use image, push, files, chart or check", command)
}

// platform has the programs for one operating system and architecture.
type platform struct {
	os, arch string
	programs []program
}

type program struct {
	file
	info *buildinfo.BuildInfo
}

func (p platform) String() string { return p.os + "_" + p.arch }

// platforms reads the programs, and checks that each was built for the platform of its directory.
func (r release) platforms() ([]platform, error) {
	paths, err := filepath.Glob(filepath.Join(r.programs, "*_*", "*"))
	if err != nil || len(paths) == 0 {
		return nil, errors.Join(fmt.Errorf("%s has no programs", r.programs), err)
	}
	var all []platform
	for _, path := range paths {
		info, err := buildinfo.ReadFile(path)
		if err != nil {
			return nil, err
		}
		p := platform{os: setting(info, "GOOS"), arch: setting(info, "GOARCH")}
		if p.String() != filepath.Base(filepath.Dir(path)) {
			return nil, fmt.Errorf("%s was built for %s", path, p)
		}
		if setting(info, "CGO_ENABLED") != "0" {
			return nil, fmt.Errorf("%s needs a C library; build it with CGO_ENABLED=0", path)
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		if len(all) == 0 || all[len(all)-1].String() != p.String() {
			all = append(all, p)
		}
		last := &all[len(all)-1]
		last.programs = append(last.programs, program{file{filepath.Base(path), 0o755, data}, info})
	}
	return all, nil
}

func setting(info *buildinfo.BuildInfo, key string) string {
	for _, s := range info.Settings {
		if s.Key == key {
			return s.Value
		}
	}
	return ""
}
