#!/bin/sh
# Fails if a file is too large or names a folder beside the repository, or if tools cannot read the graph of a module.
set -u

fail() {
	echo "$*" >&2
	exit 1
}

large=$(git ls-files -z | xargs -0 sh -c 'find "$@" -size +1024k' sh)
[ -z "$large" ] || fail "Too large for this repository: $large"

git grep -nE '\.\./[s]hared\b|\bshared/(cases|facts)\b'
[ $? = 1 ] || fail "A clone has no such folder. Commit the test data, or read it with casetest.Published."

for file in $(git ls-files go.mod '*/go.mod'); do
	out=$("${GO:-go}" -C "$(dirname "$file")" list -m all 2>&1 >/dev/null) || fail "'go list -m all' fails for $file: $out"
done
