# shellcheck shell=bash
# How benchmarks/figures measures and prints. It has a folder $work for files.
# shellcheck disable=SC2154

jar=benchmarks/target/benchmarks.jar

# For jq: a number with at least two significant digits and with thousands separators, and a row of a table.
# shellcheck disable=SC2016
formats='
  def grouped: tostring | if length > 3 then (.[:-3] | grouped) + "," + .[-3:] else . end;
  def decimals($n): (if . < 0 then "-" else "" end) as $sign | (fabs * pow(10; $n) | round | tostring) | ("0" * ($n + 1 - length) // "") + . |
    $sign + .[:-$n] + "." + .[-$n:];
  def figure: if . < 0.1 then decimals(3) elif . < 2 then decimals(2) elif . < 20 then decimals(1) elif . < 1000 then round | tostring
    else pow(10; (log10 | floor) - 2) as $unit | (. / $unit | round) * $unit | round | grouped end;
  def row: "| " + join(" | ") + " |";
  def heading: row, "|---|" + "---:|" * (length - 1);
  def median: sort | .[length / 2 | floor];'

# Builds the command and the benchmarks of the checkout in the current folder.
build_checkout() {
  ./drydock list >/dev/null
  ./mvnw -q -B -Ppackages -Dmaven.test.skip -pl benchmarks -am package >&2
}

# heading COLUMN...
heading() {
  jq -nr "$formats"' $ARGS.positional | heading' --args "$@"
}

# program CLASS ARGUMENT...: runs a program of the benchmarks, with the collector of the drydock command, and the JVM's "options".
program() {
  # shellcheck disable=SC2086 # Its words are options.
  "$JAVA_HOME/bin/java" -Xmx4g -XX:+UseParallelGC -XX:MaxNewSize=170m ${options-} -cp "$jar" "dev.drydock.bench.$1" "${@:2}"
}

# timed ARGUMENT...: runs a drydock command, which must pass, and prints [wall time, user time, system time, peak KiB].
timed() {
  if ! /usr/bin/time -o "$work/time" -f '[%e, %U, %S, %M]' ./drydock "$@" >"$work/output" 2>&1; then
    tail "$work/output" >&2
    return 1
  fi
  cat "$work/time"
}

# process_row TITLE TIMES ARGUMENT...: the medians of wall time, CPU time and peak memory of a drydock command.
process_row() {
  local turn
  : >"$work/times"
  for ((turn = 0; turn < $2; turn++)); do
    timed "${@:3}" >>"$work/times"
  done
  jq -sr --arg title "$1" "$formats"' [$title, (map(.[0]) | median | figure), (map(.[1] + .[2]) | median | figure),
    (map(.[3] / 1024) | median | figure)] | row' "$work/times"
}

# run_row TITLE TIMES SCENARIO ARGUMENT...: the same for a run that simulates every trial.
run_row() {
  process_row "$1" "$2" run "${@:3}" --restart --out "$work/run"
}

process_heading() {
  heading "$1" 'wall time, s' 'CPU time, s' 'peak memory, MiB'
}

# warm_trials SCENARIO...: with the launcher's pages and limits on inlining. Without those, the compiler outlasts the warm-up.
warm_trials() {
  options="-XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9 $(drydock_huge_pages)" program study.WarmTrials 36 "$@"
}

# warm_row TITLE SCENARIO: the cost of its trials; see WarmTrials for how a scenario is written.
warm_row() {
  warm_trials "$2" | jq -sr --arg title "$1" "$formats"'
    [$title, (.[1] / .[0], 3600 / .[0], 1e9 * .[0] / .[2] | figure)] | row'
}

# growth_row TITLE FACTOR SMALL LARGE [messages]: the exponent of time between two scenarios whose sizes differ by a factor, or with
# the last argument, whose numbers of messages do.
growth_row() {
  warm_trials "$3" "$4" | jq -sr --arg title "$1" --argjson factor "$2" --arg per "${5-}" "$formats"'
    (if $per == "" then $factor else .[7] / .[3] end) as $work
    | [$title, (1e3 * .[0], 1e3 * .[4], $work | figure), ((.[4] / .[0] | log) / ($work | log) | decimals(2))] | row'
}
