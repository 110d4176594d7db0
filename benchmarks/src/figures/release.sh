# shellcheck shell=bash
# The tables that repeat the most telling rows of the others at a small size, beside an earlier commit. A row's title starts with the
# tables that it stands for.
# shellcheck disable=SC2154,SC2016,SC2034

# run_cost SCENARIO ARGUMENT...: the seconds of a run that simulates every trial. Each checkout starts with an empty folder.
run_cost() {
  rm -rf "$work/run"
  process_cost wall run "$@" --out "$work/run"
}

# trial_cost SECONDS SCENARIO: the milliseconds of a warm trial.
trial_cost() {
  program study.WarmTrials "$@" | awk '{ print 1000 * $1 }'
}

# jmh_cost WARMUP BENCHMARK ARGUMENT...: the nanoseconds of an operation, after this many seconds. The best of three, because other work only adds time.
jmh_cost() {
  jmh -f 1 -bm avgt -tu ns -wi 1 -w "$1" -i 3 -r 500ms "${@:2}"
  jq -e 'select(length == 1)[0].primaryMetric.rawData[0] | min' "$work/jmh.json"
}

search_cost() {
  local pages=-XX:+UseTransparentHugePages
  program search.SearchSpeed "$@" | awk '{ print $2 }'
}

fill_cost() {
  program placement.KubernetesFill "$@" | sed -E 's/.* in ([0-9.]+) s,.*/\1/'
}

table_release() {
  services 500 >"$work/compose.yaml"
  program check.CheckerLadder only=keys100 "folder=$work"
  beside_heading 'table and row'
  beside_row '`whole-runs`: 3 trials of `leader-crash-five-regions`, s' 3 run_cost leader-crash-five-regions --trials 3
  beside_row '`whole-runs`: 1 trial of `power-of-two-choices`, s' 3 run_cost power-of-two-choices --trials 1
  beside_row '`warm-trials`: `raft` under random faults, ms' 3 trial_cost 20 "$faults;nodes.group.protocol=raft"
  beside_row '`growth`: a rollout under `kubernetes`, ms' 3 trial_cost 10 "$here/rollout.yaml;nodes.orchestrator=kubernetes"
  DRYDOCK_OPTS=-Xmx320m beside_row '`long-trials`: 5 minutes in a heap of 320 MB, s' 3 \
    run_cost leader-crash-five-regions --trials 1 --set duration=5m --no-report
  beside_row '`storing`, `many-trials`: 3,000 trials of a small service, s' 3 run_cost "$here/small-service.yaml" --trials 3000
  beside_row '`peers`, `two-cores`, `delays`: PHOLD, 100,000 pending, ns an event' 5 jmh_cost 1 PholdBenchmark -p kernel=DRYDOCK -p pending=100000
  beside_row '`peers`: Raft, 64 in flight, ns a commit' 5 jmh_cost 2 RaftThroughputBenchmark -p library=DRYDOCK -p inFlight=64
  beside_row '`peers`: a single queue, ns a request' 5 jmh_cost 2 SingleQueueBenchmark -p engine=DRYDOCK
  beside_row '`commits`: `multi-paxos`, 1 in flight, ns a commit' 5 jmh_cost 3 ConsensusThroughputBenchmark -p protocol=multi-paxos -p inFlight=1
  beside_row '`two-choices`: 100 servers, ns a request' 5 jmh_cost 2 TwoChoicesBenchmark -p servers=100
  beside_row '`discovery`: 10 clients and etcd, ns a request' 5 jmh_cost 1 DiscoveryBenchmark -p mode=client -p registry=etcd
  beside_row '`queues`: Kafka at a load of 80 %, ns a message' 5 jmh_cost 1 MessageQueueBenchmark.flow -p policy=kafka
  beside_row '`picks`: `peak-ewma`, 100 servers, ns a request' 5 jmh_cost 1 PickBenchmark.request -p policy=peak-ewma -p servers=100
  beside_row '`place`: `kubernetes`, 500 services, s' 3 \
    process_cost wall place "$work/compose.yaml" --machines 150,cpu=4,memory=16GiB --policy kubernetes
  beside_row '`schedulers`: 10,000 pods on 2,000 machines, s' 3 fill_cost 2000 10000
  beside_row '`explore`: two-phase commit, 8 members, s' 5 search_cost two-phase-commit members=8
  beside_row '`histories`: 100,000 operations on 100 keys, s' 3 process_cost wall check "$work/keys100.edn"
}

# The first call for a checkout builds its page.
page_cost() {
  [ -e "$work/page${build//\//-}" ] || (cd "$build" && build_page && : >"$work/page${build//\//-}")
  node scenarios/lab/src/test/js/page-race.mjs --json --rounds 1 "$build/dist/lab.html" | jq -e '.[0].whole'
}

write_cost() {
  program live.EtcdRace "folder=$work" clients=16 bytes=100 ways=DRYDOCK before=15 warm-up=1 seconds=4 rounds=1 |
    awk '$3 == "DRYDOCK" { gsub(",", ""); print 1e6 / $4 }'
}

live_cost() {
  rm -rf "$work/live"
  process_cost processor live raft-leader-kill --out "$work/live"
}

table_release_tools() {
  beside_heading 'table and row'
  beside_row '`page`: until the whole report, s' 3 page_cost
  beside_row '`etcd`: Drydock with 16 clients, µs between writes' 3 write_cost
  # The median leaves out the turn that builds the images.
  beside_row '`live`: `raft-leader-kill`, s of processor time' 3 live_cost
}
