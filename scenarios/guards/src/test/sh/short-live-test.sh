#!/usr/bin/env bash
# Makes the shortest live runs that use every kind of process, with the launcher's jars and without Docker: a group and a service. Both
# must answer requests, which they cannot if the class path of their processes lacks a jar.
#
#   scenarios/guards/src/test/sh/short-live-test.sh
set -euo pipefail
top=$(cd "$(dirname "$0")/../../../../.." && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat >group.yaml <<'YAML'
scenario: A group answers
nodes: { group: { protocol: raft, count: 3 } }
workload: { arrivals: { poisson: 20/s } }
YAML

cat >service.yaml <<'YAML'
scenario: A service answers
services:
  api:
    traffic: { arrivals: { poisson: 20/s } }
    work: 1ms
    servers: { count: 2 }
    balancer: { policy: round-robin }
YAML

# answers FILE FILTER: the filter is true of the run's variant. Status 1 may only mean that the machine was busy; then it gets more time.
answers() {
  local duration status
  for duration in 4s 30s; do
    status=0
    "$top/drydock" live "$1" --fleet local --no-compare --no-report --trials 1 --set "duration=$duration" --set measure.warmup=0s \
      --out run --json >out 2>err || status=$?
    [ "$status" -le 1 ] || break
    [ "$(jq ".variants[0] | $2" out)" != true ] || return 0
    [ "$(jq .machineTooBusy out)" = true ] || break
  done
  echo "FAILED: the live run of $1 ended with status $status; it must end with 0 or 1, and this must be true of it: $2" >&2
  tail -n 40 out err | cut -c1-300 >&2
  exit 1
}

answers group.yaml '.measures.throughput.min > 0 and any(.verdicts[]; .name == "linearizable" and .status == "held")'
answers service.yaml '.measures.goodput.min > 0'
echo "short live runs: all is well"
