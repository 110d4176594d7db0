# shellcheck shell=bash
# The tables of docs/performance.md and calibration.md: table_NAME prints one as Markdown. Their inputs are beside this file.
# shellcheck disable=SC2154,SC2016,SC2034

here=benchmarks/src/figures
library=scenarios/library
protocols=(raft multi-paxos synod fast-paxos epaxos)
first=$library/raft/leader-crash-five-regions.yaml
faults=$library/compare/random-faults-all-protocols.yaml
# Tables that other work does not spoil, because they have only memory or counts.
untimed=(long-trials many-trials mutants kubernetes)
# Tables whose containers or browsers would count as other work, which is therefore measured just after them.
judged_afterwards=(live generator page release-tools)

table_whole_runs() {
  process_heading command
  process_row '`list`' 5 list
  run_row '`run leader-crash-five-regions`: 20 trials of 60 s at 500 operations a second' 3 leader-crash-five-regions
  run_row '`run power-of-two-choices`: 8 policies, 10 trials of 270,000 requests each' 3 power-of-two-choices
  run_row '`run elections-wan`: 6,000 elections' 3 elections-wan
  run_row '`run random-faults --trials 10000`' 1 random-faults --trials 10000
}

# start_cost answer|end ARGUMENT...: the seconds until a drydock command, which must pass, prints its first line of results, or ends.
start_cost() {
  rm -rf "$work/started"
  local began=$EPOCHREALTIME answered
  answered=$("$build/drydock" "${@:2}" 2>"$work/output" | { read -r _ && echo "$EPOCHREALTIME" && cat >/dev/null; }) || {
    tail "$work/output" >&2
    return 1
  }
  [ "$1" = answer ] || answered=$EPOCHREALTIME
  jq -n "${answered/,/.} - ${began/,/.}"
}

table_start() {
  local until
  sed 's/^duration: .*/duration: 2s/' "$here/small-service.yaml" >"$work/two-seconds.yaml"
  beside_heading seconds
  beside_row '`validate`' 7 start_cost end validate "$work/two-seconds.yaml"
  for until in answer end; do
    beside_row "a service for two simulated seconds, until the $until" 5 \
      start_cost "$until" run "$work/two-seconds.yaml" --out "$work/started"
    beside_row "one trial of \`leader-crash-five-regions\`, until the $until" 3 \
      start_cost "$until" run leader-crash-five-regions --trials 1 --out "$work/started"
  done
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
  "$build/drydock" run "$work/watched.yaml" --watch --out "$work/watched" >"$work/answers" 2>&1 &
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
  local protocol
  heading scenario 'simulated seconds a second' 'trials a core-hour' 'ns an event'
  warm_row '`leader-crash-five-regions`' "$first"
  for protocol in "${protocols[@]}"; do
    warm_row "\`random-faults-all-protocols\`, \`$protocol\`" "$faults;nodes.group.protocol=$protocol"
  done
}

table_growth() {
  local each small
  heading 'what grows' 'before, ms a trial' 'after' 'times the work' exponent
  for each in "${protocols[@]}"; do
    small="$faults;nodes.group.protocol=$each"
    growth_row "5 to 51 nodes of \`$each\`; work is messages" 1 "$small" "$small;nodes.group.count=51" messages
  done
  for each in two-choices jsq least-work; do
    small="$here/servers.yaml;services.api.balancer.policy=$each"
    growth_row "100 to 1,000 servers of \`$each\`, and their load" 10 "$small" \
      "$small;services.api.servers.count=1000;services.api.traffic.arrivals.poisson=90000/s"
  done
  for each in swarm kubernetes; do
    small="$here/rollout.yaml;nodes.orchestrator=$each"
    if [ "$each" = kubernetes ]; then
      # At the default rate limit, the larger update would not finish in its trial.
      small="$here/rollout.yaml;nodes.orchestrator={kubernetes: {controllerBurst: 10000}}"
    fi
    growth_row "100 to 1,000 replicas of a rollout under \`$each\`, and their machines" 10 "$small" \
      "$small;machines.count=100;nodes.containers.web.replicas=1000;nodes.containers.web.update.parallelism=200;services.api.traffic.arrivals.poisson=100/s"
  done
}

table_kafka() {
  local each small kafka=queues.orders.kafka
  heading '1,000 to 10,000 partitions and consumers, and their load' 'before, ms a trial' 'after' 'times the work' exponent
  for each in classic/range classic/roundrobin classic/sticky classic/cooperative-sticky consumer/uniform consumer/range; do
    small="$here/kafka.yaml;$kafka.groupProtocol=${each%/*};$kafka.assignor=${each#*/}"
    growth_row "\`${each%/*}\`, \`${each#*/}\`" 10 "$small" \
      "$small;$kafka.partitions=10000;queues.orders.consumers.count=10000;queues.orders.publish.poisson=10000/s"
  done
}

# shards_row TITLE SETTING...: the whole command on one core, and then warm trials of 10 s.
shards_row() (
  local large
  large=$(IFS=';' && shift && echo "$here/shards.yaml;duration=10s${*:+;$*}")
  local settings=("${@:2}")
  taskset -cp 0 "$BASHPID" >/dev/null
  {
    DRYDOCK_OPTS=-Xmx1g timed run "$here/shards.yaml" "${settings[@]/#/--set=}" --restart --out "$work/run"
    program study.WarmTrials 1 "$large;nodes.group.shards=100" "$large"
  } | jq -sr --arg title "$1" "$formats"' [$title, (.[0][0], .[0][3] / 1024, 1e9 * .[1] / .[3], 1e9 * .[5] / .[7] | figure)] | row'
)

table_shards() {
  heading 'what takes simulated time' 'wall time, s' 'peak memory, MiB' 'ns an event, 100 shards' '1,000 shards'
  shards_row 'the network'
  shards_row 'also processors and disks' 'nodes.cpu={ perMessage: 20us, perRequest: 50us, perApply: 10us }' \
    'nodes.disk={ sync: 1ms, bandwidth: 500MB/s }' machines.cpu=4
}

# gossip_row TITLE COMMAND OPTION...: the command is a YAML list.
gossip_row() {
  run_row "$1" 3 "$here/gossip.yaml" --allow-programs --no-report --set "nodes.program.run=$2" "${@:3}"
}

table_programs() {
  local sources=scenarios/programs/src/test/resources/gossip
  go build -o "$work/gossip" "$sources/gossip.go"
  "$JAVA_HOME/bin/javac" -d "$work/classes" "$sources/GossipNode.java"
  process_heading 'nodes'
  gossip_row '5 in Python' '[/usr/bin/python3, gossip.py]'
  gossip_row '5 in Node.js' '[node, gossip.mjs]'
  gossip_row '5 in Go' "[$work/gossip]"
  gossip_row '5 in Java' "[$JAVA_HOME/bin/java, -cp, $work/classes, GossipNode]"
  gossip_row '25 in Go' "[$work/gossip]" --set nodes.group.count=25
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
  heading exercise 'real length, s' 'wall time, s' 'processor time, s' 'peak memory, MiB'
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

build_page() {
  ./mvnw -q -B -Ppackages -Dmaven.test.skip -pl scenarios/lab -am package >&2
}

table_page() {
  build_page
  heading 'seconds from **Run** until' 'the first picture' 'the whole report'
  node scenarios/lab/src/test/js/page-race.mjs --json --rounds 3 dist/lab.html 'dist/lab.html?workers=1' |
    jq -r "$formats"' .[] | [if .page | contains("?") then "one worker" else "a worker for each core" end, (.first, .whole | figure)] | row'
}

# Prints a Compose file with this many services of two replicas.
services() {
  local i
  echo services:
  for ((i = 0; i < $1; i++)); do
    echo "  s$i: { image: shop/s$i, deploy: { replicas: 2, resources: { reservations: { cpus: '0.$((25 + i % 3 * 25))', memory: $((256 + i % 4 * 256))M } } } }"
  done
}

table_place() {
  local policy count
  process_heading '`place`'
  for policy in swarm best-fit kubernetes min-cost-flow; do
    for count in 200 2000; do
      services "$count" >"$work/compose.yaml"
      process_row "\`$policy\`, ${count/2000/2,000} services on $((count * 3 / 10)) machines" 3 \
        place "$work/compose.yaml" --machines "$((count * 3 / 10)),cpu=4,memory=16GiB" --policy "$policy"
    done
  done
}

# The same with requests in the same ranges that differ for every service.
differing_services() {
  local i
  echo services:
  for ((i = 0; i < $1; i++)); do
    echo "  s$i: { image: shop/s$i, deploy: { replicas: 2, resources: { reservations: { cpus: '0.$((250 + i * 37 % 501))', memory: $((256 + i * 101 % 769))M } } } }"
  done
}

# place_growth_row TITLE POLICY GENERATOR
place_growth_row() {
  "$3" 200 >"$work/small.yaml"
  "$3" 2000 >"$work/large.yaml"
  program placement.WarmPlace 20 "$2" "$work/small.yaml" 60 "$work/large.yaml" 600 | jq -sr --arg title "\`$2\`, $1" "$formats"'
    [$title, (1e3 * .[0], 1e3 * .[1] | figure), (.[1] / .[0] | log10 | decimals(2))] | row'
}

table_place_growth() {
  local policy
  heading '`place`, warm' '200 services, ms' '2,000 services, ms' exponent
  for policy in kubernetes min-cost-flow; do
    place_growth_row '12 sizes of container' "$policy" services
    place_growth_row 'every service its own size' "$policy" differing_services
  done
}

table_long_trials() {
  local duration
  heading 'one trial of `leader-crash-five-regions`, in a heap of 320 MB' 'peak memory of the process, MiB'
  for duration in 1h 24h; do
    DRYDOCK_OPTS=-Xmx320m memory_row "\`--set duration=$duration\`" leader-crash-five-regions --trials 1 --set "duration=$duration" --restart
  done
}

table_many_trials() {
  local trials
  heading trials 'peak memory, MiB'
  for trials in 10,000 1,000,000; do
    memory_row "$trials" "$here/small-service.yaml" --trials "${trials//,/}" --restart
  done
  DRYDOCK_OPTS=-Xmx64m memory_row '1,000,000 that are stored already, in a heap of 64 MB' "$here/small-service.yaml" --trials 1000000
}

table_storing() {
  printed program study.StoringRace 20 "$library/raft/random-faults.yaml" measure.trials=100 'sweep.network.loss=[0%,1%,2%,3%,4%]'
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
  local pages=-XX:+UseTransparentHugePages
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
  build=$work jar=drydock-benchmarks.jar program grading.GradeMutants "$course/main/resources/dev/drydock/course/labs/raft/points.yaml" \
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

table_two_cores() {
  jmh_table 'million events per second' '(.params.pending | tonumber | grouped) + " pending"' \
    '{one: "one simulation", two: "two, on two cores"}[method]' score TwoCoresBenchmark
}

table_delays() {
  local forks=1
  jmh_table 'million events per second' '{CAMEL: "two humps", PARETO: "Pareto"}[.params.delays] // (.params.delays | ascii_downcase | sub("_"; " "))' \
    '{DRYDOCK: "Drydock", QUAD_HEAP: "4-ary heap"}[.params.kernel] + ", " + (.params.pending | tonumber | grouped) + " pending"' \
    score IncrementsBenchmark
}

table_commits() {
  local all each forks=1 warmups=6
  local pairs=(raft multi-paxos raft:4 multi-paxos:4)
  local title='split(":") | "`\(.[0])`" + if .[1] then ", batching from \(.[1]) unanswered messages" else "" end'
  all=$(IFS=, && echo "${pairs[*]},${protocols[*]:2}")
  jmh_table 'thousand commits per second' ".params.protocol | $title" '(.params.inFlight | tonumber | grouped) + " in flight"' \
    'score / 1e3' ConsensusThroughputBenchmark -p "protocol=$all"
  echo
  jmh_table 'the same, if all commands interfere' '"`\(.params.protocol)`"' '(.params.inFlight | tonumber | grouped) + " in flight"' \
    'score / 1e3' ConsensusThroughputBenchmark -p protocol=epaxos -p interfering=true
  echo
  heading 'messages for each commit' '1 in flight' '64 in flight' '1,024 in flight'
  for each in "${pairs[@]}"; do
    program consensus.MessagesPerCommit "$each" 1 64 1024 | jq -sr --arg protocol "$each" "$formats [(\$protocol | $title), (.[] | figure)] | row"
  done
}

table_two_choices() {
  jmh_table servers '.params.servers | tonumber | grouped' '"million requests per second"' score TwoChoicesBenchmark
}

table_discovery() {
  jmh_table 'ns a request' \
    '{client: "10 clients, each connected to every server", "tcp-proxy": "100 clients with 100 connections each, through a TCP proxy"}[.params.mode]' \
    '{none: "neither", zookeeper: "ZooKeeper", etcd: "etcd", consul: "Consul"}[.params.registry]' score DiscoveryBenchmark
}

table_queues() {
  local forks=1
  jmh_table 'million messages per second' '{flow: "a load of 80 %", backlog: "a backlog of ten million, published and drained"}[method]' \
    '{rabbitmq: "RabbitMQ", kafka: "Kafka", "round-robin": "pushed by `round-robin`"}[.params.policy // .params.broker]' \
    'score / 1e6' MessageQueueBenchmark
}

table_picks() {
  local forks=1
  jmh_table 'ns a request' '"`\(.params.policy)`"' '(.params.servers | tonumber | grouped) + " servers"' score 'PickBenchmark.request' \
    -p servers=100,1000 \
    -p policy=random,round-robin,weighted-round-robin,two-choices,peak-ewma,least-outstanding
}

# grpc_row TITLE MODEL POLICY
grpc_row() {
  local base="docs/grpc/policies.yaml;services.api.balancer.policy"
  program study.WarmTrials 20 "$base=$2" "$base={ grpc-java: { name: $3, version: 1.76.0 } }" | jq -sr --arg title "$1" "$formats"'
    [$title, (600 * .[1] / .[0], 600 * .[5] / .[4] | . / 1e6 | figure)] | row'
}

table_grpc() {
  heading 'million requests per second' "Drydock's model" 'grpc-java 1.76.0'
  grpc_row 'round robin' round-robin round_robin
  grpc_row 'weights by load' weighted-round-robin-by-load weighted_round_robin
}

table_schedulers() {
  printed placements
}

placements() {
  program placement.WorstFitRace 2000 4000 120
  program placement.KubernetesFill
}

table_live() {
  process_heading command
  # The first run builds the images.
  ./drydock live raft-leader-kill --out "$work/first" >/dev/null
  process_row '`live raft-leader-kill`: five containers, a kill, checks, 20 simulated trials, report' 1 \
    live raft-leader-kill --out "$work/live"
}

table_etcd() {
  printed program live.EtcdRace folder=target clients=1,16,128 bytes=100 ways=DRYDOCK,ETCD_LEAN
}

# etcd_status ENDPOINTS FILTER: applies a filter of jq to the status of each node.
etcd_status() {
  etcdctl --endpoints "$1" endpoint status -w json | jq -er ".[] | $2"
}

# etcd_rate drydock|etcdctl: the writes a second that this client gets from the fresh cluster of a live run, by etcd's revisions.
etcd_rate() {
  local idle=() run leader first last
  [ "$1" = drydock ] || idle=(--set 'workload.arrivals={poisson: 1/s}')
  : >"$work/output"
  "$build/drydock" live benchmarks/src/figures/generator.yaml --system etcd --no-compare --no-proof --no-report "${idle[@]}" \
    --out "$work/$1" >>"$work/output" 2>&1 &
  run=$!
  until grep -q '^running for' "$work/output"; do
    kill -0 $run 2>/dev/null || { tail "$work/output" >&2; return 1; }
    sleep 0.2
  done
  leader=$(grep '^requests go to' "$work/output" | grep -oE '[0-9.]+:[0-9]+' | paste -sd,)
  leader=$(etcd_status "$leader" 'select(.Status.leader == .Status.header.member_id).Endpoint')
  if [ "$1" = etcdctl ]; then
    timeout 13 etcdctl --endpoints "$leader" check perf --load l >/dev/null 2>&1 &
  fi
  sleep 4
  first=$(etcd_status "$leader" '[now, .Status.header.revision]')
  sleep 7
  last=$(etcd_status "$leader" '[now, .Status.header.revision]')
  wait $run
  wait
  jq -s '(.[1][1] - .[0][1]) / (.[1][0] - .[0][0])' <<<"$first $last"
}

table_generator() {
  local turn
  for turn in 1 2; do
    etcd_rate etcdctl >>"$work/etcdctl.rates"
    etcd_rate drydock >>"$work/drydock.rates"
  done
  heading 'writes a second' 'first turn' 'second turn'
  for turn in 'etcdctl check perf --load l' 'drydock live --system etcd'; do
    jq -sr --arg title "\`$turn\`" "$formats"' [$title, (.[] | figure)] | row' "$work/${turn%% *}.rates"
  done
}

table_histories() {
  program check.CheckerLadder 'only=keys100|keys1000' "folder=$work"
  process_heading '`check`'
  process_row '100,000 operations on 100 keys' 5 check "$work/keys100.edn"
  process_row '600,000 operations on 1,000 keys' 3 check "$work/keys1000.edn"
  echo
  printed program check.CheckerLadder
}

table_traces() {
  local count
  process_heading spans
  for count in 100,000 1,000,000 3,000,000; do
    awk -v spans="${count//,/}" -f benchmarks/src/figures/traces.awk >"$work/traces.json"
    DRYDOCK_OPTS=-Xmx1g process_row "$count" 1 import "$work/traces.json" --sampling 100% --scenario "$work/traces-$count.yaml"
  done
}

# transaction_row TITLE LEVEL LOAD...: the times to check 100,000 and a million transactions of a TransactionLoad, whose strongest level is given.
transaction_row() {
  local count
  : >"$work/times"
  for count in 100000 1000000; do
    program check.TransactionLoad "$work/transactions.edn" "$count" "${@:3}"
    DRYDOCK_OPTS=-Xmx1g /usr/bin/time -a -o "$work/times" -f %e ./drydock check "$work/transactions.edn" --consistency "$2" >"$work/output"
  done
  jq -sr --arg title "$1" --arg level "$2" "$formats"' [$title, $level, (.[0], .[1], .[1] / .[0] | figure)] | row' "$work/times"
}

table_transactions() {
  heading history holds '100,000, s' '1,000,000, s' ratio
  transaction_row 'lists, serial' strict-serializable SERIAL lists 10 10 32 0.02
  transaction_row 'lists, snapshots' snapshot-isolation SNAPSHOTS lists 10 10 32 0.02
  transaction_row 'lists, dirty reads: anomalies everywhere' read-uncommitted DIRTY_READS lists 10 10 32 0.02
  transaction_row 'registers, serial' strict-serializable SERIAL registers 10 10 32 0.02
  transaction_row 'registers, old snapshots' snapshot-isolation OLD_SNAPSHOTS registers 10 10 32 0.02
  transaction_row '3 hot registers, 50 clients, 20% unknown, stale reads' serializable STALE_REPLICA registers 50 3 1000000000 0.2
  transaction_row 'the same with lost updates everywhere' read-committed NO_CONFLICTS registers 50 3 1000000000 0.2
}
