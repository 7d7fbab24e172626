#!/usr/bin/env bash
# Expected: in a clone that borrows its objects (git clone --shared), the storage
# answers for an object in the same way, whichever method asks.
#
# Actual: with AlternatesFS set, EncodedObject finds the commit, but EncodedObjectSize and
# HasEncodedObject say "object not found", because they do not look into the alternates.
#
# Seen in github.com/go-git/go-git/v5 v5.19.3. Needs Go 1.27 and git.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
git init -q first
git -C first -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m one
git clone -q --shared first second

cat >main.go <<'GO'
package main

import (
	"fmt"
	"os"

	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/storage/filesystem"
)

func main() {
	s := filesystem.NewStorageWithOptions(osfs.New("second/.git"), cache.NewObjectLRUDefault(), filesystem.Options{AlternatesFS: osfs.New("/")})
	commit := plumbing.NewHash(os.Args[1])
	_, size := s.EncodedObjectSize(commit)
	has := s.HasEncodedObject(commit)
	_, object := s.EncodedObject(plumbing.AnyObject, commit)
	fmt.Printf("size: %v; has: %v; object: %v\n", size, has, object)
}
GO
go mod init example.com/finding 2>/dev/null
go get github.com/go-git/go-git/v5@v5.19.3 2>/dev/null
got=$(go run -mod=mod . "$(git -C second rev-parse HEAD)" 2>/dev/null)
echo "$got"
[[ $got == 'size: object not found; has: object not found; object: <nil>' ]]
