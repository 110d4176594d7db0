#!/usr/bin/env bash
# Runs every command from the built package, outside the checkout, and checks its answer. live-test.sh has those of live runs.
#
#   ./mvnw package -Ppackages -Dmaven.test.skip
#   scenarios/guards/src/test/sh/commands-test.sh
# shellcheck source=scenarios/guards/src/test/sh/shipped.sh
. "$(dirname "$0")/shipped.sh"
# shellcheck source=scenarios/guards/src/test/sh/prometheus.sh
. "$top/scenarios/guards/src/test/sh/prometheus.sh"
# Real processes remain for signals, memory limits, standard input, commands that start others, and each set of options in start.sh.
# shellcheck source=scenarios/guards/src/test/sh/one-jvm.sh
. "$top/scenarios/guards/src/test/sh/one-jvm.sh"

ends 0 drydock --help
commands=$(sed -n '/^Simulate a scenario:/,/^Exit status:/s/^  \([a-z][a-z-]*\) .*/\1/p' "$work/out")
[ "$(wc -w <<<"$commands")" -gt 20 ] || fail "it must list the commands"
for each in $commands; do
  grep -qE "^ *(ends [0-9,]+ )?(env )?drydock $each( |$)" "$top"/scenarios/guards/src/test/sh/{commands-test,live-test,shipped}.sh ||
    fail "the command $each needs a test here or in live-test.sh"
done

ends 0 drydock help run
prints '^Usage: drydock run' '--trials'
ends 0 drydock list
prints 'leader-crash-five-regions' '^  multi-paxos ' '^  two-choices '
ends 0 drydock schema
holds '.properties.faults != null'
ends 0 drydock completion bash
prints 'raft-leader-kill'

ends 0 drydock explore two-phase-commit --members 5 --json
holds '.distinctStates == 8832 and .complete'
ends 1 drydock explore raft preVote=false mistake=votes-for-stale-logs --save bug.txt
ends 1 drydock play bug.txt --check
prints 'Leader Completeness'
DRYDOCK_OPTS="$DRYDOCK_OPTS -Xmx48m" ends 3 env drydock explore raft --timeouts any --quiet
prints '^Stopped at depth [0-9]+, not complete: the memory is full'

# The skeleton compiles and earns nothing, here and from the zip for Gradescope. Its failing script plays.
ends 0 drydock new lab raft
ends 1 env drydock grade raft --only 1.1 --json
holds '.submissions[0] | .status == "graded" and .points == 0 and .checks[0].status == "failed"'
ends 1 drydock play raft/build/failed --check --plugin raft/build/classes
prints '^Failed'
sed -i '/^      - name: Grant one vote/,$d' raft/points.yaml
ends 0 drydock grade raft --autograder autograder.zip --seed 7
mkdir gradescope
unzip -q autograder.zip -d gradescope/source
mv raft gradescope/submission
ends 0 env AUTOGRADER="$PWD/gradescope" PATH="$JAVA_HOME/bin:$PATH" gradescope/source/run_autograder
ends 0 cat gradescope/results/results.json
holds '.score == 0 and (.tests[0].output | contains("$ timeout"))'

# Ctrl-C, once the search has shown its progress.
command='drydock explore raft --timeouts any, and Ctrl-C'
: >"$work/err"
env --default-signal drydock explore raft --timeouts any --jobs 1 --time 5m >"$work/out" 2>"$work/err" &
until [ -s "$work/err" ] || ! kill -0 $! 2>/dev/null; do sleep 0.2; done
kill -INT $!
status=0
wait $! || status=$?
[ $status = 130 ] || fail "the exit status must be 130, not $status"
prints '^Stopped at depth [0-9]+, not complete: it was interrupted'

cat >group.yaml <<'YAML'
scenario: A leader crashes
duration: 6s
network: { latency: 2ms }
nodes: { group: { protocol: raft, count: 3 } }
workload: { arrivals: { poisson: 50/s } }
faults: [ { at: 2s, crash: leader, for: 2s } ]
measure: { trials: 2 }
expect: [ linearizable ]
YAML
ends 0 drydock validate group.yaml
prints 'valid \(3 nodes, 2 trials\)'
sed 's/latency/latancy/' group.yaml >wrong.yaml
ends 2 drydock validate wrong.yaml
cat "$work/err" >>"$work/out"
prints 'wrong.yaml:3:12' "did you mean 'latency'"

ends 0 drydock run group.yaml --out group --no-report --json --junit results.xml
holds '.variants[0].measures | .throughput.min > 40 and .elections.min >= 2 and .["leaderless.longest"].min > 0'
grep -q 'name="linearizable"' results.xml || fail "the JUnit file must have the expectation"
ends 1 drydock run group.yaml --out failed --no-report --set 'expect=[unavailability < 1ms]'
prints '^Failed\.'
ends 0 drydock report group --monitor
grep -q 'A leader crashes' group/report.html || fail "the report must have the title"
mkdir cut
cp group/history.edn cut/history-start.edn
ends 2 drydock check cut
mkdir -p both/earlier
cp group/history.edn both/earlier
cp -r cut both/later
ends 2 drydock check both
ends 0 drydock replay group --history whole.edn --out cut
cmp whole.edn group/history.edn
ends 0 drydock replay group --trial 2
prints 'leader in term [2-9]'
grep -q AppendEntries group/trace.jsonl || fail "the trace must have the messages"

ends 0 drydock check group/history.edn
prints '[0-9]{3} operations.* linearizable|inearizable.*[0-9]{3} operations'
cat >stale.edn <<'EDN'
{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 0, :type :invoke, :f :write, :value 2}
{:process 0, :type :ok, :f :write, :value 2}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1}
EDN
ends 1 env drydock check stale.edn
prints '[Nn]ot linearizable'
cat >skew.edn <<'EDN'
{:process 0, :start 1, :end 3, :value [[:r :x nil] [:append :y 1]]}
{:process 1, :start 2, :end 4, :value [[:r :y nil] [:append :x 1]]}
EDN
ends 0 drydock check skew.edn --consistency snapshot-isolation
ends 1 drydock check skew.edn --consistency serializable
prints 'Write skew'

cat >service.yaml <<'YAML'
scenario: Ten servers
duration: 20s
services:
  api:
    traffic: { arrivals: { poisson: 1/s }, load: 85% }
    work: { exponential: 20ms }
    servers: { count: 10 }
    balancer: { policy: random }
measure: { trials: 6, warmup: 2s }
YAML
plugins
ends 0 drydock compare service.yaml --plugin target/mine.jar --policies random,my-choice --out compared --no-report --json
# shellcheck disable=SC2016 # The backticks are part of the answer.
holds '(.answer | startswith("`my-choice` had the lowest")) and all(.variants[]; .measures.goodput.min > 350)'
ends 0 drydock run mine/scenario.yaml --plugin target/mine.jar --trials 1 --out plugged --no-report --json
holds 'all(.variants[]; .measures.throughput.min > 40)'

cp -R group grown
ends 0 drydock run group.yaml --out grown --no-report --trials 3
complains '^Reusing 2 of 3 trials'
[ "$(cut -d, -f2 grown/trials.csv | xargs)" = 'trial 1 2 3' ] || fail "trials.csv must have each trial"

ends 0 drydock run grown --out repeated --no-report
prints '^The same: all 3 trials'
ends 0 env drydock compare grown repeated
prints '^No difference: all'
ends 0 env drydock run group.yaml --out curve --set 'sweep.network.latency=[2ms, 8ms, 32ms]'
prints 'rose from'
grep -qs '<svg' curve/figures/sweep-*-over-latency.svg || fail "the curves must be there as SVG"
ends 0 drydock run group.yaml --find 'throughput > 30/s' --over workload.arrivals.poisson=10/s..80/s --set measure.maxTrials=5 --out found --no-report --json
holds '.search.series[0].boundaries[0] | .breaks.number < 33 and .meets.number > 30'
ends 3 env -u SPARK_HOME drydock run group.yaml --engine spark --master local
complains 'SPARK_HOME is not set'

# The manual's files for batch schedulers, with a sbatch that runs each job at once. As in Slurm (MaxArraySize in slurm.conf(5)), indexes
# must be below a limit, here 3.
mkdir bin
printf '#!/bin/sh\necho "MaxArraySize            = 3"\n' >bin/scontrol
cat >bin/sbatch <<'SH'
#!/usr/bin/env bash
set -eu
tasks=('')
while [[ $1 == --* ]]; do
  case $1 in
    --array=1-*) mapfile -t tasks < <(seq "${1#*=1-}") ;;
    --output=*) log=${1#*=} ;;
  esac
  shift
done
((${#tasks[@]} < 3))
for task in "${tasks[@]}"; do
  SLURM_CPUS_PER_TASK=1 SLURM_ARRAY_TASK_ID=$task "$@" >"${log/\%a/$task}" 2>&1
done
echo '7;cluster'
SH
chmod +x bin/sbatch bin/scontrol
PATH=$PWD/bin:$PATH ends 0 "$package/docs/batch/slurm.sh" 3 'my study' group.yaml --trials 3 --no-report
cmp grown/trials.csv 'my study/trials.csv' || fail "merged shards must equal one run"
# job_words FILE: the arguments of its container, as the pod with index 0 gets them.
job_words() {
  sed -n 's/^ *args: \[\(.*\)\]/\1/p' "$package/docs/batch/$1" | sed 's/,//g; s/[$](INDEX)/0/; s/my.yaml/group.yaml/'
}
read -ra words < <(job_words shards.yaml)
ends 0 drydock "${words[@]}"
read -ra words < <(job_words merge.yaml)
ends 2 drydock "${words[@]}"
complains 'shards 1-7 of 8 are missing'

cat >monitored.yaml <<'YAML'
scenario: Containers, a service and two queues
duration: 2m
machines: { count: 2, cpu: 4, memory: 8GiB }
nodes:
  orchestrator: kubernetes
  containers:
    web: { replicas: 2, ready: 1s, probes: { liveness: { period: 5s } } }
services:
  api:
    traffic: { arrivals: { constant: 10/s } }
    work: 10ms
    servers: { count: 2 }
    balancer: { policy: round-robin, connections: { mode: client } }
queues:
  orders: { rabbitmq: { max-length: 5 }, publish: { constant: 10/s }, consumers: { count: 1, work: 200ms, prefetch: 1 } }
  events: { kafka: {}, publish: { constant: 10/s }, consumers: { count: 1, work: 1ms, faults: [ { at: 30s, crash: s1, for: 20s } ] } }
measure: { trials: 2 }
sweep: { services.api.work: { 'a "quick" \ one': 10ms, slow: 50ms } }
monitor: { scrape_interval: 15s, startTime: 2026-01-01T00:00:00Z, trials: 2 }
YAML
ends 0 drydock run monitored.yaml --out monitored --no-report
load_into_prometheus monitored
dashboard_works monitored simulated
answers 'rate(drydock_service_requests_total{outcome="ok"}[1m])' 'length == 4 and all(.values[-1] | .[0] == 1767225720 and (.[1] | tonumber | round) == 10)'
answers 'drydock_service_request_duration_seconds{quantile="0.5", variant="1", trial="2"}' \
  '.[0] | .metric.settings == "work=a \"quick\" \\ one" and (.values[-1][1] | tonumber * 1000 | round) == 10'
answers 'rate(drydock_queue_dead_letters_total{queue="orders"}[1m])' 'length == 4 and all(.values[-1][1] | tonumber | round == 5)'
stop_prometheus
load_into_prometheus group
dashboard_works group simulated
stop_prometheus
ends 0 "$top/.ci/javascript" dashboards {monitored,group}/monitor/dashboard.json

ends 0 env drydock play raft <<<$'timeout n1 election\ndeliver\nshow'
prints 'n1 +leader +1'
ends 0 drydock play election --check
prints '^Passed\. '
printf '%s\n' '$ group 3' '$ start' '! Elect n2.' '! goal: n2 leader' >lesson.txt
mkdir submissions
ends 0 env drydock play lesson.txt <<<$'timeout n2 election\ndeliver\nsave submissions/ada.txt'
prints '^Goal reached\.'
cp lesson.txt submissions/bob.txt
ends 1 drydock play lesson.txt --check submissions --csv grades.csv
prints '^1 of 2 scripts reached the goal\.' '^bob.txt +1 +not attempted'
grep -q '^ada.txt,1,reached,1,2,' grades.csv || fail "the CSV file must have the grade"

command='drydock view group'
env drydock view group >"$work/out" 2>"$work/err" &
background=$!
until grep -q '^Open ' "$work/out"; do
  kill -0 "$background" 2>/dev/null || fail "it must print its address"
  sleep 0.2
done
curl --silent --show-error --fail --noproxy '*' --output page.html "$(sed -n 's/^Open \([^#]*\).*/\1/p' "$work/out")"
grep -q 'id="part:lab.wasm"' page.html || fail "it must serve the lab page"
kill "$background"
wait "$background" || true
background=

ends 0 env drydock bench group.yaml --counts counts.json --accept
holds '[.. | numbers] | max > 1000' counts.json
echo '{"benchmark": "group.yaml", "mode": "run", "verdict": "no difference", "old": "v1", "new": "v2",
  "counts": {"events": {"old": 100, "new": 100}}}' | jq -c . >saved.jsonl
ends 1 env drydock bench group.yaml --against saved.jsonl -f 1
prints 'different work: 100 events before'
complains '-f has no effect'

node=$top/scenarios/programs/src/test/resources/services/node.py
ends 0 env drydock maelstrom test -w broadcast --bin python3 "$node" flood --node-count 2 --time-limit 2 --rate 10 --no-report
prints '^Passed: broadcast on 2 nodes' '^  msgs-per-op ' '^  stable-latencies '
ends 254 drydock maelstrom test -w kafak --bin "$node"
complains 'workload must be'

cat >compose.yaml <<'YAML'
services:
  web:
    image: nginx
    deploy:
      replicas: 2
      resources: { reservations: { cpus: "0.25", memory: 64M } }
      update_config: { parallelism: 1, delay: 20s }
YAML
ends 0 drydock import compose.yaml
prints '^web +replicated +2 +nginx +0.25/- +64MiB/-'
printf 'backend api\n  mode http\n  balance roundrobin\n  server a 127.0.0.1:9001\n  server b 127.0.0.1:9002\n' >haproxy.cfg
ends 0 drydock import haproxy.cfg --scenario imported.yaml
prints '^  api: 2 servers, weighted-round-robin' '^  drydock compare imported.yaml'
ends 0,1 drydock lint compose.yaml
prints '^compose.yaml:3:5 latest-tag'
ends 0 drydock place compose.yaml --policy swarm,best-fit
prints '^  swarm +2 +0 +2 ' '^  best-fit +2 +0 +1 '
ends 0 drydock rollout compose.yaml --update web --orchestrator swarm --trials 2
prints '^swarm +6[0-9]\.[0-9] s .* 50 % .* 0 of 2'

echo "commands: all is well"
