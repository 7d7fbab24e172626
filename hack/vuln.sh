#!/bin/sh
# Runs govulncheck. Fails if it finds a vulnerability, or if the vulnerability database cannot be
# reached. With VULN_MAY_SKIP=1, a database that cannot be reached is reported as a skip.
set -eu
log=$(mktemp "${TMPDIR:-/tmp}/refloat-vuln.XXXXXX")
trap 'rm -f "$log"' EXIT

status=0
go -C hack/lint tool govulncheck -C ../.. ./... >"$log" 2>&1 || status=$?
findings=3
if [ $status -eq 0 ] || [ $status -eq $findings ]; then
	cat "$log"
	exit $status
fi
if grep -qE 'fetching vulnerabilities|vuln\.go\.dev' "$log"; then
	if [ "${VULN_MAY_SKIP:-}" = 1 ]; then
		echo "SKIPPED vuln: the vulnerability database cannot be reached, so nothing was checked"
		exit 0
	fi
	echo "vuln: the vulnerability database cannot be reached, so nothing was checked; set VULN_MAY_SKIP=1 to skip the check" >&2
	exit 1
fi
cat "$log"
exit 1
