#!/bin/sh
# Runs go test with the arguments, lists the tests that were skipped or failed, and always ends with
# the line "N passed, N failed, N skipped". Subtests count as tests. The results stay in the file
# RESULTS, with the time of each test. PREPARE is a command to run first.
# The linter runs the checks of go vet, which would otherwise analyze every dependency again.
set -u
root=$(cd "$(dirname "$0")/.." && pwd)
results=${RESULTS:-out/test.json}

run() {
	mkdir -p "$(dirname "$results")" && : >"$results" && sh -c "${PREPARE:-}" &&
		"${GO:-go}" build -C "$root/hack/gotestsum" -o "$root/bin/" gotest.tools/gotestsum &&
		"$root/bin/gotestsum" --format-hide-empty-pkg --jsonfile-timing-events "$results" -- -vet=off "$@"
}

trap : INT TERM # the programs end, and the line is still printed
run "$@"
status=$?

# A package that fails without a failed test counts as one failure: it did not compile, or it
# crashed. So does a run that fails without a failed package, or in which no test ran.
{ cat "$results" 2>/dev/null || true; } | awk -v status=$status '
	function field(name) {
		return match($0, "\"" name "\":\"[^\"]*") ? substr($0, RSTART + length(name) + 4, RLENGTH - length(name) - 4) : ""
	}
	field("Test") != "" { count[field("Action")]++ }
	field("Action") == "fail" {
		if (field("Test") == "" && !(field("Package") in failed)) count["fail"]++
		failed[field("Package")] = 1
	}
	END {
		if (!count["fail"] && (status || !(count["pass"] + count["skip"]))) count["fail"] = 1
		printf "%d passed, %d failed, %d skipped\n", count["pass"], count["fail"], count["skip"]
		exit count["fail"] > 0
	}'
