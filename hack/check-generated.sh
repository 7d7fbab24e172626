#!/bin/sh
# Fails if go generate changes a file. TestReference checks the generated pages.
set -eu

changes() {
	git status --porcelain
	git diff | cksum
}

before=$(changes)
"${GO:-go}" generate ./...
if [ "$before" != "$(changes)" ]; then
	git status --short
	echo "Generated code is not current. Run 'make generate', and commit the result." >&2
	exit 1
fi
