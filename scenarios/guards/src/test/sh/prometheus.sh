# shellcheck shell=bash disable=SC2154,SC2034 # The variables are those of shipped.sh.
# Sourced after shipped.sh: a real Prometheus on loopback, with the files of a run as they are.
type prometheus promtool >/dev/null 2>&1 || { echo "install prometheus first, with promtool" >&2; exit 3; }

# start_prometheus RUN: starts it with the data in $work/tsdb as soon as the folder has a configuration, on a port that the system chooses.
start_prometheus() {
  : >"$work/prometheus.log"
  (
    until [ -e "$1/monitor/prometheus.yml" ]; do sleep 0.1; done
    exec prometheus --config.file="$1/monitor/prometheus.yml" --storage.tsdb.path="$work/tsdb" --storage.tsdb.retention.time=100y \
      --web.listen-address=127.0.0.1:0
  ) >"$work/prometheus.log" 2>&1 &
  background=$!
}

await_prometheus() {
  until grep -q 'ready to receive web requests' "$work/prometheus.log" && grep -q 'Listening on' "$work/prometheus.log"; do
    kill -0 "$background" 2>/dev/null || fail "Prometheus must start: $(tail -n 3 "$work/prometheus.log")"
    sleep 0.1
  done
  prometheus_at=$(sed -n 's/.*Listening on.* address=\([0-9.:]*\).*/\1/p' "$work/prometheus.log")
}

stop_prometheus() {
  kill "$background"
  wait "$background" || true
  background=
  rm -rf "$work/tsdb"
}

# load_into_prometheus RUN: loads its OpenMetrics and starts Prometheus. $from and $to become the times that its dashboard shows.
load_into_prometheus() {
  local file=$1/monitor/openmetrics.txt
  ends 0 promtool check config "$1/monitor/prometheus.yml"
  ends 0 promtool tsdb create-blocks-from openmetrics "$file" "$work/tsdb"
  [ "$(awk 'NR > 1 { sum += $(NF - 3) } END { print sum }' "$work/out")" = "$(grep -cv '^#' "$file")" ] || fail "it must keep every sample"
  # The linter reads the older text format, which has no times in seconds and names a counter with its suffix.
  awk '$2 == "TYPE" { suffix = $4 == "counter" ? "_total" : "" } /^# (TYPE|HELP)/ { $3 = $3 suffix; print }
    !/^#/ { sub(/ [^ ]+ [^ ]+$/, " 1"); if (!seen[$0]++) print }' "$file" >"$work/metrics.txt"
  ends 0 promtool check metrics <"$work/metrics.txt"
  from=$(jq -r .time.from "$1/monitor/dashboard.json")
  to=$(jq -r .time.to "$1/monitor/dashboard.json")
  start_prometheus "$1"
  await_prometheus
}

# query EXPRESSION: prints its series from $from to $to.
query() {
  curl --silent --show-error --fail --noproxy '*' "http://$prometheus_at/api/v1/query_range" --data-urlencode "query=$1" \
    --data "start=$from&end=$to&step=1" | jq .data.result
}

# answers EXPRESSION FILTER: this filter of jq is true of its series.
answers() {
  command="the query $1"
  query "$1" >"$work/out"
  holds "$2"
}

# empty_queries RUN SOURCE: prints the queries of its dashboard that have no number from this source.
empty_queries() {
  local queries each
  queries=$(jq -r '.panels[].targets[]?.expr' "$1/monitor/dashboard.json")
  [ "$(wc -l <<<"$queries")" -ge 6 ] || echo "at least six queries"
  while read -r each; do
    query "$each" | jq -e --arg source "$2" 'any(.metric.source == $source and any(.values[]; .[1] != "NaN"))' >/dev/null || echo "$each"
  done <<<"$queries"
}

# dashboard_works RUN SOURCE
dashboard_works() {
  local empty
  command="the dashboard of $1"
  empty=$(empty_queries "$@")
  [ -z "$empty" ] || fail "these must have values with source=$2: $empty"
}
