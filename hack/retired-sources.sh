#!/bin/sh
# Fails if the table of retired sources is more than five months old, a month before lint weakens its
# errors. With "renew", it first sets the table's date to today.
set -eu
table=$(dirname "$0")/../manifests/kinds/retired/sources.tsv
today=$(date -u +%F)
if [ "${1:-}" = renew ]; then
	sed -i "s/^# checked: .*/# checked: $today/" "$table"
fi
checked=$(sed -n 's/^# checked: //p' "$table")
echo "$table was checked on $checked. Rows that lack confirmation:"
awk -F '\t' -v today="$today" '
	$4 == "announced" && $5 <= today { print "  " $2 ": the announced date has passed" }
	$4 == "gone" && split($8, sources, " ") < 2 { print "  " $2 ": only one report" }' "$table"
if [ "$(date -u -d "$checked + 5 months" +%s)" -lt "$(date -u +%s)" ]; then
	echo "The table is too old. Compare its rows with their sources, then run: sh $0 renew" >&2
	exit 1
fi
