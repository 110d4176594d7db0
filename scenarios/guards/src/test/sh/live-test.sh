#!/usr/bin/env bash
# Makes every kind of live run from the built package, outside the checkout, and checks its answer. The machine may be busy, so that
# what is asserted is what happened, never how long it took; status 1 may mean no more than that. The one exception are the timeouts of
# real registries.
#
#   ./mvnw package -Ppackages -Dmaven.test.skip
#   scenarios/guards/src/test/sh/live-test.sh docker    # or local
fleet=${1-}
[ "$fleet" = docker ] || [ "$fleet" = local ] || { echo "usage: live-test.sh docker|local" >&2; exit 2; }
# shellcheck source=scenarios/guards/src/test/sh/shipped.sh
. "$(dirname "$0")/shipped.sh"
# shellcheck source=scenarios/guards/src/test/sh/prometheus.sh
. "$top/scenarios/guards/src/test/sh/prometheus.sh"

# Every variant had a leader and answered operations; its history, with the reads after all nodes were killed, is linearizable.
group_worked='all(.variants[];
  .measures.firstLeader.censored == 0 and .measures.throughput.min > 0
  and ([.verdicts[] | select(.name == "linearizable" or .name == "durable" or .name == "accounted") | .status] == ["held", "held", "held"]))'

# Every variant served requests, and lost none unless the run says that the machine was too busy.
# shellcheck disable=SC2016 # The variable is jq's.
service_worked='.machineTooBusy as $busy | all(.variants[]; .measures.goodput.min > 0 and (.measures.lost.max == 0 or $busy))'

# The filter is not true of the results that were just printed, but the machine was too busy.
was_too_short() {
  [ "$(jq "($1 | not) and .machineTooBusy" "$work/out")" = true ]
}

# lives FILTER drydock live ...: the filter must be true of the results. A machine that was too busy gets a longer run.
lives() {
  local filter=$1
  shift
  ends 0,1 "$@" --json
  if was_too_short "$filter"; then
    ends 0,1 "$@" --json --set duration=60s
  fi
  holds "$filter"
}

# The run ended with an internal error in this process, and printed no result.
failed_in() {
  [ ! -s "$work/out" ] || fail "a run with an internal error must print no results"
  complains "^drydock: internal error in $1, a process of this run: $2"
}

# scrape RUN: lets Prometheus scrape the run that is about to be made in this folder.
scrape() {
  [ -z "$background" ] || stop_prometheus
  rm -rf "$1"
  from=$(date +%s)
  start_prometheus "$1"
  rm -f "$work"/served-*
  keep_served "$1/monitor" &
}

# Keeps one answer of each kind of process, for Prometheus' linter.
keep_served() {
  local component address
  while kill -0 "$background" 2>/dev/null; do
    while read -r component address; do
      [ -e "$work/served-$component" ] || ! curl --silent --fail --noproxy '*' --max-time 5 --output "$work/serving" \
        --header @<(echo "Authorization: Bearer $(<"$1/token")") "http://$address/metrics" || mv "$work/serving" "$work/served-$component"
    done < <(jq -r '.[] | "\(.labels.component) \(.targets[0])"' "$1/targets.json")
    sleep 2
  done 2>/dev/null
}

# Every query of the run's dashboard has scraped values. Prometheus takes five seconds to find targets, and a busy machine longer.
was_scraped() {
  await_prometheus
  to=$(($(date +%s) + 1))
  [ -z "$(empty_queries "$1" live)" ]
}

# The run's dashboard works for what was scraped, and for the measured and the simulated record. No label of a target clashed.
monitoring_works() {
  local each
  for each in "$work"/served-*; do
    ends 0 promtool check metrics <"$each"
  done
  dashboard_works "$1" live
  answers '{job="drydock"}' 'length > 0 and all(.metric | keys | all(startswith("exported_") | not))'
  stop_prometheus
  [ ! -s "$1/monitor/token" ] || fail "the token must not outlive the run"
  load_into_prometheus "$1"
  dashboard_works "$1" live
  dashboard_works "$1" simulated
  stop_prometheus
}

shortened=(--fleet "$fleet" --simulated-trials 2 --set duration=8s --set measure.warmup=1s)

protocol=$([ "$fleet" = docker ] && echo raft || echo multi-paxos)
timeout=$([ "$fleet" = docker ] && echo electionTimeout || echo leaderTimeout)
for length in 8s 60s; do
  scrape group
  ends 0,1 drydock live "$protocol-leader-kill" "${shortened[@]}" --set nodes.group.count=3 --set duration=$length \
    --set "nodes.$protocol.$timeout=1s..2s" --set 'faults=[{at: 4s, crash: leader}]' --out group --json
  was_scraped group && ! was_too_short "$group_worked" && break
done
holds "$group_worked"
answers 'drydock_requests_total{kind="put", component="node"}' 'length > 0'
monitoring_works group
grep -q 'Simulated and measured' group/report.html || fail "the report must have the comparison"
grep -q 'CPU %, mean' group/report.html || fail "the report must have the resources of each process"
ends 0,1 drydock compare-live group
prints '^Throughput +[0-9.]+/s +[0-9.]+/s'
# On a busy machine, stalls can spoil the fit.
ends 0,2 drydock calibrate group --out model.yaml
if [ -e model.yaml ]; then
  grep -qE '[0-9]+ journal syncs' model.yaml || fail "the model must have the disk"
  prints '^Model: model.yaml'
else
  complains 'no model was written, because it makes the simulation less accurate'
fi

policies=(policies-on-eight-servers "${shortened[@]}" --set 'services.api.balancer.policy=[random, least-outstanding]')
# Processes without the image's archive of classes take long to start.
[ "$fleet" = docker ] || policies+=(--set 'services.api.servers.groups=[{count: 1, speed: 2}, {count: 1, speed: 0.5}]')
for length in 8s 60s; do
  scrape policies
  ends 0,1 drydock live "${policies[@]}" --set services.api.traffic.load=30% --set duration=$length --out policies --no-report
  mv "$work/out" ranking.txt
  ends 0,1 drydock report policies --json
  was_scraped policies && [ "$(query 'up{component="balancer"}' | jq length)" -gt 1 ] && ! was_too_short "$service_worked" && break
done
holds "$service_worked"
holds 'all(.variants[].measures; .utilisation.min > 0 and .imbalance.min >= 1)'
answers 'up{component="balancer"}' '[.[].metric.settings] | unique == ["policy=least-outstanding", "policy=random"]'
monitoring_works policies
[ "$fleet" = docker ] || ends 0 "$top/.ci/javascript" dashboards {group,policies}/monitor/dashboard.json
mv ranking.txt "$work/out"
prints '^Latency, mean +simulated +measured' '^random( +[0-9.]+ m?s){2} ' '^least-outstanding( +[0-9.]+ m?s){2} '

cat >whole.yaml <<'YAML'
scenario: Requests pass two services and end at the group, and a server is killed with operations in flight
duration: 7s
nodes: { group: { protocol: raft, count: 1 } }
workload: { clients: { latency: 100ms } }
services:
  web: { traffic: { arrivals: { constant: 20/s } }, work: 1ms, servers: { count: 1 }, balancer: { policy: random }, calls: [ { service: api } ] }
  api:
    work: 1ms
    servers: { count: 2, faults: [ { at: 4s, crash: s1, for: 100ms } ] }
    balancer: { policy: random }
    calls: [ { service: group, operations: { write: 70%, read: 30% }, keys: { uniform: 20 } } ]
measure: { warmup: 1s }
YAML
# In Docker such a crash only closes the server's port.
[ "$fleet" = docker ] || lives "($group_worked)"' and (.variants[0].measures | .goodput.min > 0 and ."api.goodput".min > 0 and ."outage.requests".min > 0)' \
  drydock live whole.yaml --fleet local --no-compare --no-report --out whole

plugins
cat >plugged.yaml <<'YAML'
scenario: A protocol and a policy of my own
duration: 6s
nodes: { group: { protocol: mine, count: 2 } }
workload: { arrivals: { poisson: 20/s } }
services:
  api:
    traffic: { arrivals: { poisson: 20/s } }
    work: 10ms
    servers: { count: 1, faults: [ { at: 4s, pause: s1, for: 500ms } ] }
    balancer: { policy: my-choice }
YAML
plugged=(--fleet "$fleet" --plugin target/mine.jar --no-compare --no-report)
lives "($group_worked) and ($service_worked)" drydock live plugged.yaml "${plugged[@]}" --out plugged
holds '.variants[0].verdicts | any(.name == "complete" and .status == "held")'

if [ "$fleet" = docker ]; then
  sed '/^nodes\|^workload/d; s/my-choice/broken-choice/; s/6s/5m/' plugged.yaml >broken.yaml
  ends 70 drydock live broken.yaml "${plugged[@]}" --out broken
  failed_in 'api-b[a-z0-9]*' 'java.lang.ArithmeticException: / by zero at .*BrokenChoice.pick'
else
  sed '/^services/,$d; s/mine, count: 2/broken-node, count: 1/; s/6s/5m/' plugged.yaml >broken.yaml
  ends 70 drydock live broken.yaml "${plugged[@]}" --out broken
  failed_in n1 'java.lang.IllegalStateException: planted at .*BrokenNode.step'
fi
[ ! -e broken/run.json ] || fail "a run with an internal error must leave no record"
[ ! -e broken/monitor ] || fail "a run with an internal error must leave no token and no targets"

cat >proxied.yaml <<'YAML'
scenario: A real proxy drains one server, and retries what another fails
duration: 6s
services:
  api:
    traffic: { arrivals: { constant: 20/s } }
    work: 1ms
    servers: { count: 3, faults: [ { at: 0s, drain: s3 }, { at: 0s, sinkhole: s2 } ] }
    balancer: { policy: round-robin }
    caller: { retries: { most: 1 } }
measure: { warmup: 3s }
YAML
for proxy in nginx haproxy; do
  # Only s1 works, so it has three times the mean load.
  lives "($service_worked)"' and (.variants[0].measures | .extraAttempts.min > 0.25 and .imbalance.min > 2.5 and .ejections == null)
    and (.measuredSystem | test("^'$proxy' [0-9]"))' \
    drydock live proxied.yaml --system $proxy --fleet "$fleet" --no-compare --no-report --out $proxy
  grep -q 'for the policy round-robin' $proxy/proxy/v1-b1-$proxy.* || fail "the run's folder must have the configuration of $proxy"
done

# A killed container would fall silent. FaultTwinsTest has the crashes of local processes.
[ "$fleet" = local ] || lives '.variants[0].measures | .goodput.min > 0 and .rejected.min > .timedOut.min' \
  drydock live proxied.yaml --fleet "$fleet" --no-compare --no-report --out crashed --set 'services.api.caller={timeout: 1s}' \
  --set "services.api.servers={count: 2, faults: [{at: 0s, crash: s1}]}"

cat >placed.yaml <<'YAML'
scenario: A database starts before its client
duration: 1m
machines: { count: 1, cpu: 4, memory: 16GiB }
nodes:
  orchestrator: compose
  containers:
    web: { ready: 0s, stop: 0s, dependsOn: [ { on: db, condition: started } ] }
    db: { ready: 0s, stop: 0s }
YAML

cat >registry.yaml <<'YAML'
scenario: A killed server leaves the list, and a late one joins it
duration: 11s
measure: { warmup: 0s, trials: 200 }
services:
  api:
    traffic: { arrivals: { poisson: 20/s } }
    work: 1ms
    servers: { count: 2, faults: [ { at: 0s, for: 1s, drain: s2 }, { at: 3s, crash: s1 } ] }
    balancer: { policy: round-robin, discovery: { etcd: {} } }
    caller: { timeout: 1s }
YAML

# removes DISCOVERY: the real system removes the killed server within the range of 200 simulated trials. A busy machine gets half a
# second below that range, for a late heartbeat, and a second above it. If it stalls for longer, the run is repeated, at most twice.
removes() {
  local system=(registry.yaml --set "services.api.balancer.discovery=$1" --no-report --json) range filter attempt
  ends 0 drydock run "${system[@]}" --out modelled
  range=$(jq -c '.variants[0].measures["discovery.deadListed"] | {min, max}' "$work/out")
  filter="$range as \$model | .variants[0].measures
    | (.[\"discovery.deadListed\"] | .censored == 0 and .min > \$model.min - 0.5e9 and .max < \$model.max + 1e9)
    and .[\"discovery.newWait\"].censored == 0 and .[\"discovery.lost.dead\"].min > 0 and .goodput.min > 0"
  for attempt in 1 2 3; do
    ends 0,1 drydock live "${system[@]}" --fleet "$fleet" --no-compare --seed "$attempt" --out registry
    [ "$(jq "$filter" "$work/out")" != true ] || break
  done
  holds "$filter"
}

if [ "$fleet" = docker ]; then
  removes '{etcd: {ttl: 4s}}'
  removes '{zookeeper: {sessionTimeout: 4s, tickTime: 500ms}}'
  if command -v consul >/dev/null; then
    removes '{consul: {check: {interval: 1s, failures_before_critical: 4}, performance: {raft_multiplier: 1}}}'
  else
    echo "LEFT OUT: the live run of Consul, because consul is not on the PATH"
  fi
else
  ends 2 drydock live registry.yaml --fleet local --set 'faults=[{at: 1s, isolate: leader}]'
  complains 'do not support .* on the nodes of a real etcd'
  if [ ! -e /usr/bin/consul ]; then
    ends 3 env PATH="$package/bin:/usr/bin:/bin" drydock live registry.yaml --set 'services.api.balancer.discovery={consul: {}}'
    complains 'needs consul.*micromamba create'
  fi
fi

if [ "$fleet" = local ]; then
  ends 2 drydock live placed.yaml --fleet local
  complains 'run once, in Docker'

  cat >backup.yaml <<'YAML'
scenario: A backup that is never needed
duration: 4s
services:
  api:
    traffic: { arrivals: { constant: 20/s } }
    work: 1ms
    servers: { groups: [ { count: 1 }, { count: 1, backup: true } ], faults: [ { at: 0s, sinkhole: s2 } ] }
    balancer: { policy: round-robin }
measure: { warmup: 0s }
YAML
  lives '.variants[0].measures | .goodput.min > 0 and .errors.max < 0.25' drydock live backup.yaml --fleet local --no-compare --no-report --out backup

  cat >overloaded.yaml <<YAML
scenario: More work than this machine can do
duration: 6s
services:
  api:
    traffic: { arrivals: { poisson: 1/s }, load: 90% }
    work: 100ms
    servers: { count: 1, cores: $((2 * $(nproc))) }
    balancer: { policy: random }
measure: { warmup: 1s }
YAML
  # A few seconds can be too short to measure the processors, if the machine is busy anyway.
  for length in 6s 30s; do
    ends 0,1 drydock live overloaded.yaml --set duration=$length --fleet local --spin --no-compare --no-report --out overloaded
    ! grep -q '^The machine was too busy' "$work/out" || break
  done
  head -n 1 "$work/out" | grep -q '^The machine was too busy' || fail "the first line must say that the machine was too busy"
else
  ends 0,1 drydock live placed.yaml --simulated-trials 2 --json
  holds '[.measured[0].events[] | select(.what == "STARTED") | .workload] == ["db", "web"]'

  cat >stack.yaml <<'YAML'
services:
  web:
    image: nginx:1.27
    deploy:
      replicas: 1
      update_config: { monitor: 1s }
YAML
  ends 0,1 drydock rollout stack.yaml --update web --live --trials 2 --now 'ready: 0s' --now 'stop: 0s' --json
  holds '(.parts[-1].services[0] | .measured == .foretold and .total.measuredNanos > 0)
    and ([.measured[].events[] | select(.what == "READY") | .revision] | unique | length == 2)'

  ends 0 drydock live clean
  prints 'no leftovers|^skipped: run .* in use'
  ! grep -q '^removed .* of run' "$work/out" || fail "the runs above must leave nothing behind"
fi

echo "live runs ($fleet): all is well"
