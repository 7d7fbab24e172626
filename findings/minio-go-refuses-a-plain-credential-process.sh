#!/usr/bin/env bash
# Expected: minio-go runs the credential_process of an AWS profile as the tools of AWS do. Their
# documentation allows a program without arguments, and a path in quotes.
#
# Actual: it splits the value at spaces. It refuses a program without arguments, and passes the quotes
# of an argument on to the program.
#
# Seen in github.com/minio/minio-go/v7 v7.1.0. Needs Go 1.27.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

echo '{"Version": 1, "AccessKeyId": "example", "SecretAccessKey": "example"}' >keys.json
printf '#!/bin/sh\ncat keys.json\n' >print-keys
chmod +x print-keys
cat >credentials <<'INI'
[argument]
credential_process = cat keys.json
[plain]
credential_process = ./print-keys
[quoted]
credential_process = cat "keys.json"
INI
cat >main.go <<'GO'
package main

import (
	"fmt"

	"github.com/minio/minio-go/v7/pkg/credentials"
)

func main() {
	for _, profile := range []string{"argument", "plain", "quoted"} {
		keys, err := credentials.NewFileAWSCredentials("credentials", profile).GetWithContext(nil)
		fmt.Printf("%s: %q %v\n", profile, keys.AccessKeyID, err)
	}
}
GO
export GOWORK=off
{ go mod init example.com/finding && go get github.com/minio/minio-go/v7@v7.1.0 && go get .; } >log 2>&1 || { cat log >&2; exit 1; }
go run . | tee seen
diff seen - <<'SEEN'
argument: "example" <nil>
plain: "" invalid credential process args
quoted: "" exit status 1
SEEN
echo "As described: only the command with an unquoted argument works."
