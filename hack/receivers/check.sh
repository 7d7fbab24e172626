#!/bin/sh
# Checks the notifications with the packages of Slack, Microsoft and PagerDuty, and with Debian's
# Alertmanager. Needs Node.js, npm and apt. It installs nothing outside of bin/ and a temporary directory.
set -eu
root=$(realpath "$(dirname "$0")/../..")
work=$(mktemp -d)
server=
trap '[ -z "$server" ] || kill "$server" 2>/dev/null || true; wait; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
cd "$work"

cp "$root"/hack/receivers/package*.json "$root"/hack/receivers/check.cjs .
npm ci --silent --ignore-scripts --no-audit --no-fund
node check.cjs "$root/notifications/receivers/testdata"

alertmanager=$(sh "$root/hack/alertmanager.sh")
[ -n "$alertmanager" ] || exit 0
ln -s "$alertmanager/usr" usr
echo '{route: {receiver: none}, receivers: [{name: none}]}' >config.yaml
usr/bin/prometheus-alertmanager --config.file=config.yaml --storage.path=data --web.listen-address=127.0.0.1:0 --cluster.listen-address= 2>log &
server=$!
address=$(timeout 60 tail --pid="$server" -n +1 -f log | sed -n '/Listening on/{s/.*address=//p;q;}')
[ -n "$address" ] || { cat log; exit 1; }
ALERTMANAGER_URL=http://$address go test -C "$root" -vet=off -count=1 -run 'TestFormats|TestExtendedRealAlertmanager' ./notifications/receivers
