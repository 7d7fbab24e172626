#!/bin/sh
# The alerts and the queries of the dashboard with promtool, and the notifications with the packages of Slack, Microsoft and
# PagerDuty and with Debian's Alertmanager. It needs Node.js, npm and apt, and installs nothing outside of bin/ and a temporary directory.
set -eu
root=$PWD
suite=$root/e2e/real/monitoring

[ -x bin/promtool ] || sh "$suite/promtool/get.sh" bin/promtool
bin/promtool check rules deploy/alerts/refloat.rules.yaml
bin/promtool test rules deploy/alerts/refloat.test.yaml examples/backup/backup.test.yaml

work=$(mktemp -d)
server=
trap '[ -z "$server" ] || kill "$server" 2>/dev/null || true; wait; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
cd "$work"

node "$suite/dashboard.cjs" "$root/deploy/dashboards/refloat.json" >dashboard.test.yaml
"$root/bin/promtool" test rules dashboard.test.yaml

cp "$suite"/package*.json "$suite"/check.cjs .
npm ci --silent --ignore-scripts --no-audit --no-fund
node check.cjs "$root/notifications/receivers/testdata"

alertmanager=$(sh "$root/hack/alertmanager.sh")
ln -s "$alertmanager/usr" usr
echo '{route: {receiver: none}, receivers: [{name: none}]}' >config.yaml
usr/bin/prometheus-alertmanager --config.file=config.yaml --storage.path=data --web.listen-address=127.0.0.1:0 --cluster.listen-address= 2>log &
server=$!
address=$(timeout 60 tail --pid="$server" -n +1 -f log | sed -n '/Listening on/{s/.*address=//p;q;}')
[ -n "$address" ] || { cat log; exit 1; }
cd "$root"
ALERTMANAGER_URL=http://$address sh hack/test.sh -tags real -run '^Test(Formats|RealAlertmanager)$' ./notifications/receivers
