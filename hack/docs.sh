#!/bin/sh
# Builds the site in out/docs/site from the pages in docs/SUMMARY.md, and checks its links and anchors.
# It uses the tools on the PATH, or installs the pinned versions from conda-forge into bin/docs.
set -eu
cd "$(dirname "$0")/.."

repository=https://$(sed -n 's/^module //p' go.mod)
work=out/docs
PATH=$PATH:$PWD/bin/docs/bin

if ! { command -v mdbook && command -v mdbook-mermaid && command -v lychee; } >/dev/null; then
	if ! command -v micromamba >/dev/null; then
		echo "make docs needs mdbook, mdbook-mermaid and lychee. Install micromamba, or run:" >&2
		echo "  cargo install --locked mdbook@0.5.2 mdbook-mermaid@0.17.0 lychee@0.23.0" >&2
		exit 1
	fi
	micromamba create -q -y -p "$PWD/bin/docs" -c conda-forge mdbook=0.5.2 mdbook-mermaid=0.17.0 lychee=0.23.0
fi

rm -rf $work
mkdir -p $work
cp -R docs $work/src
mv $work/src/book.toml $work

# The pages link to files with relative paths, so that they also work in a clone. The site does not have
# the code, so those links lead to the repository. mdBook turns each README.md into index.html, but not the links to it.
(cd $work/src && find . -name '*.md' ! -name SUMMARY.md) | while read -r page; do
	up=$(dirname "$page" | sed 's|^\.||; s|/[^/]*|\\.\\./|g')
	sed -i -e "s|]($up\.\./|]($repository/blob/main/|g" -e 's|\(]([a-z./]*\)README\.md|\1index.html|g' "$work/src/$page"
done

mdbook-mermaid install $work
mdbook build $work
lychee --offline --include-fragments --no-progress --root-dir "$PWD/$work/site" $work/site
echo "Open $work/site/index.html"
