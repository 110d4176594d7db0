# shellcheck shell=bash
# The tables of docs/performance.md and calibration.md: table_NAME prints one as Markdown. Their inputs are beside this file.
# shellcheck disable=SC2154,SC2016,SC2034

here=benchmarks/src/figures
library=scenarios/library
first=$library/raft/leader-crash-five-regions.yaml
faults=$library/compare/random-faults-all-protocols.yaml
# Tables that other work does not spoil, because they have only counts.
untimed=(mutants kubernetes)

table_whole_runs() {
  process_heading command
  process_row '`list`' 5 list
  run_row '`run leader-crash-five-regions`: 20 trials of 60 s at 500 operations a second' 3 leader-crash-five-regions
  process_row '`compare power-of-two-choices`: 8 policies, 10 trials of 270,000 requests each' 3 \
    compare power-of-two-choices --restart --out "$work/compared"
  run_row '`run random-faults --trials 500`' 1 random-faults --trials 500
}

# until_line PATTERN: reads the output of the watched command up to such a line.
until_line() {
  local line
  while read -r -t 120 line <&3; do
    [[ $line != $1* ]] || return 0
  done
  return 1
}

# answered_in COMMAND...: prints the seconds from its start to the next answer, and waits until the figures are drawn.
answered_in() {
  local began=$EPOCHREALTIME
  "$@"
  until_line 'Since the last answer'
  jq -n "${EPOCHREALTIME/,/.} - ${began/,/.}"
  until_line Watching
}

# save_seed SCENARIO SEED
save_seed() {
  { grep -v '^seed:' "$1" && echo "seed: $2"; } >"$work/draft.yaml"
  mv "$work/draft.yaml" "$work/watched.yaml"
}

# watch_row TITLE SCENARIO SAVES: the first answer of a new process, the first save, the median of the later saves, and going back.
watch_row() {
  local began process seed
  rm -rf "$work/watched" "$work/answers"
  mkfifo "$work/answers"
  save_seed "$2" 1
  began=$EPOCHREALTIME
  ./drydock run "$work/watched.yaml" --watch --out "$work/watched" >"$work/answers" 2>&1 &
  process=$!
  {
    until_line Simulated
    jq -n "${EPOCHREALTIME/,/.} - ${began/,/.}"
    until_line Watching
    for ((seed = 2; seed <= $3 + 1; seed++)); do
      answered_in save_seed "$2" "$seed"
    done
    answered_in save_seed "$2" 1
    kill "$process"
    wait "$process" || true
  } 3<"$work/answers" >"$work/times"
  jq -sr --arg title "$1" "$formats"' [$title, (.[0], .[1], (.[2:-1] | median), .[-1] | figure)] | row' "$work/times"
}

table_watch() {
  heading 'seconds until the answer' 'a new process' 'the first save' 'later saves' 'going back'
  watch_row 'a service, 300,000 events' "$here/watched.yaml" 10
  watch_row '`leader-crash-five-regions`' "$first" 6
}

table_warm_trials() {
  heading scenario 'simulated seconds a second' 'trials a core-hour' 'ns an event'
  warm_row 'Raft under random faults' "$faults;nodes.group.protocol=raft"
  warm_row 'EPaxos under the same' "$faults;nodes.group.protocol=epaxos"
  warm_row '100 servers, 9,000 requests a second' "$here/servers.yaml"
}

table_growth() {
  local small
  heading 'what grows' 'before, ms a trial' 'after' 'times the work' exponent
  small="$faults;nodes.group.protocol=raft"
  growth_row '5 to 51 nodes of Raft, and their messages' 1 "$small" "$small;nodes.group.count=51" messages
  small=$here/servers.yaml
  growth_row '100 to 1,000 servers, and their load' 10 "$small" \
    "$small;services.api.servers.count=1000;services.api.traffic.arrivals.poisson=90000/s"
  # At the default rate limit, the larger update would not finish in its trial.
  small="$here/rollout.yaml;nodes.orchestrator={kubernetes: {controllerBurst: 10000}}"
  growth_row '100 to 1,000 pods of a rollout, and their machines' 10 "$small" \
    "$small;machines.count=100;nodes.containers.web.replicas=1000;nodes.containers.web.update.parallelism=200;services.api.traffic.arrivals.poisson=100/s"
  small=$here/kafka.yaml
  growth_row '1,000 to 10,000 Kafka consumers, their partitions and load' 10 "$small" \
    "$small;queues.orders.kafka.partitions=10000;queues.orders.consumers.count=10000;queues.orders.publish.poisson=10000/s"
}

table_large() {
  local -x DRYDOCK_OPTS=-Xmx1g
  services 2000 >"$work/compose.yaml"
  program check.CheckerLadder only=keys1000 "folder=$work"
  program check.TransactionLoad "$work/transactions.edn" 1000000 SERIAL lists 10 10 32 0.02
  awk -v spans=1000000 -f "$here/traces.awk" >"$work/traces.json"
  process_heading command
  run_row '`run`: one simulated hour of `leader-crash-five-regions`' 1 leader-crash-five-regions --trials 1 --set duration=1h
  run_row '`run`: 1,000 shards of Raft, 10,000 operations a second for 30 s' 1 "$here/shards.yaml"
  run_row '`run`: 10,000 trials of a small service' 1 "$here/small-service.yaml" --trials 10000
  process_row '`place --policy kubernetes`: 2,000 services on 600 machines' 1 \
    place "$work/compose.yaml" --machines 600,cpu=4,memory=16GiB --policy kubernetes
  process_row '`check`: 600,000 operations on 1,000 keys' 1 check "$work/keys1000.edn"
  process_row '`check`: a million transactions, at all five levels' 1 check "$work/transactions.edn" --consistency strict-serializable
  process_row '`import`: a million spans' 1 import "$work/traces.json" --sampling 100% --scenario "$work/traces.yaml"
}

# glomers_row TITLE WORKLOAD NODES SECONDS ARGUMENT...: Maelstrom waits 10 s more before final reads.
glomers_row() {
  local length=$4
  [[ $1 =~ ${ROWS:-.} ]] || return 0
  [[ ! $2 =~ broadcast|g-counter|kafka ]] || length=$((length + 10))
  rm -rf "$work/run"
  process_row "$1 | $length" 1 maelstrom test -w "$2" --node-count "$3" --time-limit "${@:4}" --out "$work/run" --bin "$work/glomers" "$2"
}

table_glomers() {
  local busy=(--concurrency 2n --rate 1000) total=(--availability total) cut=(--nemesis partition)
  go build -o "$work/glomers" "$here/glomers.go"
  heading exercise 'real length, s' 'wall time, s' 'CPU time, s' 'peak memory, MiB'
  glomers_row 1 echo 1 10
  glomers_row 2 unique-ids 3 30 --rate 1000 "${total[@]}" "${cut[@]}"
  glomers_row 3a broadcast 1 20 --rate 10
  glomers_row 3b broadcast 5 20 --rate 10
  glomers_row 3c broadcast 5 20 --rate 10 "${cut[@]}"
  glomers_row '3d, 3e' broadcast 25 20 --rate 100 --latency 100
  glomers_row 4 g-counter 3 20 --rate 100 "${cut[@]}"
  glomers_row 5a kafka 1 20 "${busy[@]}"
  glomers_row '5b, 5c' kafka 2 20 "${busy[@]}"
  glomers_row 6a txn-rw-register 1 20 "${busy[@]}" "${total[@]}" --consistency-models read-uncommitted
  glomers_row 6b txn-rw-register 2 20 "${busy[@]}" "${total[@]}" --consistency-models read-uncommitted "${cut[@]}"
  glomers_row 6c txn-rw-register 2 20 "${busy[@]}" "${total[@]}" --consistency-models read-committed
}

# Prints a Compose file with this many services of two replicas.
services() {
  local i
  echo services:
  for ((i = 0; i < $1; i++)); do
    echo "  s$i: { image: shop/s$i, deploy: { replicas: 2, resources: { reservations: { cpus: '0.$((25 + i % 3 * 25))', memory: $((256 + i % 4 * 256))M } } } }"
  done
}

table_peers() {
  # Its first lines name command and hardware.
  ./drydock bench --peers | sed '1,2d'
}

# search_row TITLE: reads states, seconds and bytes for each state.
search_row() {
  jq -sr --arg title "$1" "$formats"' [$title, (.[0] | grouped), (.[1], .[0] / .[1] / 1000, .[2] | figure)] | row'
}

table_explore() {
  local options=-XX:+UseTransparentHugePages
  heading search states seconds 'thousand states a second' 'bytes a state'
  program search.SearchSpeed two-phase-commit members=9 | search_row 'two-phase commit, 9 members'
  (
    cp "$here/two-phase.pml" "$work" && cd "$work" || exit
    spin -a two-phase.pml && gcc -O2 -DSAFETY -DNOREDUCE -DNOFAIR -o pan pan.c && ./pan -w25 >pan.txt && grep -q 'errors: 0' pan.txt
    awk '/states, stored/ { states = $1 } /elapsed time/ { time = $4 } /total actual memory/ { bytes = $1 * 2 ^ 20 }
      END { printf "%d %s %s\n", states, time, bytes / states }' pan.txt
  ) | search_row 'the same in SPIN, on one core'
  program search.SearchSpeed raft writes=2 timeouts=1 crashes=1 slow_disks | search_row 'Raft: 2 writes, 1 timeout, 1 crash, slow disks'
  program search.SearchSpeed multi-paxos | search_row 'Multi-Paxos: 1 write, 2 timeouts'
}

# The results are kept under a checksum of the grader and the solutions, so a run that was interrupted continues.
table_mutants() {
  local course=scenarios/course/src results
  local solutions=("$course"/test/resources/raft/{plain,eager})
  results=benchmarks/target/mutants-$(cat "$jar" "${solutions[@]/%//Raft.java}" | cksum | cut -d ' ' -f 1).tsv
  echo "the result of each mutant goes to $results" >&2
  # The grader compiles only against jars with such a name.
  cp "$jar" "$work/drydock-benchmarks.jar"
  jar=$work/drydock-benchmarks.jar program grading.GradeMutants "$course/main/resources/dev/drydock/course/labs/raft/points.yaml" \
    "$here/mutants.txt" "$results" "${ROWS-}" "${solutions[@]}"
}

table_kubernetes() {
  local version folder series=0
  [ -z "${ROWS-}" ] || series=${SERIES:-0}
  version=$(kube-apiserver --version)
  folder=benchmarks/target/kubernetes-${version##* v}-$series
  echo "manifests and real answers go to $folder; remove it to ask Kubernetes again" >&2
  program manifests.AgainstKubernetes "$folder" "$series" "${ROWS-}"
  if [ -z "${ROWS-}" ]; then
    cp "$folder/answers.txt" benchmarks/src/test/resources/kubernetes-answers.txt
    printf '\nThe real answers are those of Kubernetes %s with etcd %s.\n' "${version##* v}" "$(etcd --version | sed -n 's/^etcd Version: //p')"
  fi
}

table_schedulers() {
  heading scheduler machines 'containers placed' seconds
  {
    program placement.WorstFitRace 2000 4000 120
    program placement.KubernetesFill
  } | jq -Rr "$formats"' gsub(","; "") | select(startswith("Ratio") | not)
    | (capture("(?<name>.*?) +(?<machines>\\d+) machines (?<placed>\\d+) of .* in (?<time>\\S+) s") | .name += ", worst fit")
      // (capture("(?<placed>\\d+) of .* on (?<machines>\\d+) machines in (?<time>\\S+) s") | .name = "Drydock, Kubernetes model")
      // error("unexpected line: " + .)
    | [.name, (.machines, .placed | grouped), (.time | tonumber | figure)] | row'
}

table_etcd() {
  heading system clients 'writes a second' 'relative to etcd' 'p50, ms' 'p99, ms' failures 'client CPU, µs' 'node CPU, µs'
  program live.EtcdRace folder=target clients=1,128 bytes=100 ways=DRYDOCK,ETCD_LEAN | jq -Rr "$formats"'
    select(test("^ *\\d")) | [gsub(","; "") | scan("\\S+")] as [$clients, $bytes, $way, $rate, $p50, $p99, $failures, $load, $nodes, $ratio]
    | [{DRYDOCK: "Drydock", ETCD_LEAN: "etcd"}[$way], $clients, ($rate | grouped), $ratio, ($p50, $p99 | tonumber / 1000 | figure),
      ($failures, $load, $nodes | grouped)] | row'
}
