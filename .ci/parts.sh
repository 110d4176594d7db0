# shellcheck shell=bash
# Sourced by .ci/run: runs timed parts in lanes, which run beside each other. A part that fails does not end its lane, so that one run
# shows every failure.

# Short, because Docker's sockets are in it.
work=$(mktemp -d /tmp/drydock-ci.XXXXXX)
chmod 755 "$work"
: >"$work/times"
lanes=()

# part NAME COMMAND...: prints the command's output in one piece when it has ended.
part() {
  local name=$1 began=$SECONDS log status word=passed
  shift
  log=$(mktemp "$work/part.XXXXXX")
  echo "--- begins after $began s: $name"
  # Not as a condition, in which bash would ignore the failures of all but the last command of a function.
  set +e
  local TIMEFORMAT='%0U + %0S'
  {
    time { (
      set -e
      "$@"
    ) </dev/null >"$log" 2>&1; }
  } 2>"$log.processor"
  status=$?
  set -e
  [ "$status" = 0 ] || word=FAILED
  printf '%5d s  %5d s  %s  %s\n' $((SECONDS - began)) $(($(tail -n 1 "$log.processor"))) "$word" "$name" >>"$work/times"
  {
    flock 9
    printf '\n=== %s: %s in %d s\n' "$name" "$word" $((SECONDS - began))
    cat "$log"
    [ "$status" = 0 ] || tail -n 6 "$log" >>"$work/failures"
  } 9>"$work/printing"
}

# leave_out NAME: lists a part that did not run.
leave_out() {
  printf '%16s  LEFT OUT  %s\n' '' "$1" >>"$work/times"
}

# Ends the run if a part has failed so far.
require_passed() {
  ! grep -q ' FAILED  ' "$work/times" || exit 1
}

# Ends the run if a part has failed that others need. Those are all but the checks, whose names end with [NAME].
require_prepared() {
  ! grep -q ' FAILED  .*[^]]$' "$work/times" || exit 1
}

# lane COMMAND...: starts it in a process group of its own, so that it can be ended with all that it started.
lane() {
  set -m
  "$@" &
  lanes+=($!)
  set +m
}

await_lanes() {
  local each status=0
  for each in "${lanes[@]}"; do
    wait "$each" || status=$?
  done
  lanes=()
  return "$status"
}

stop_lanes() {
  local each
  for each in "${lanes[@]}"; do
    kill -- "-$each" 2>/dev/null || true
  done
  await_lanes || true
}

# summary STATUS [WHAT RAN...]
summary() {
  printf '\n=== Elapsed time and processor time; up to four parts run at once\n'
  cat "$work/times"
  if [ "$1" = 0 ]; then
    printf '\nPassed%s, in %d min %d s\n' "${2:+: ${*:2}}" $((SECONDS / 60)) $((SECONDS % 60))
    ! grep -q ' LEFT OUT  ' "$work/times" || echo "The parts that were left out are not checked."
  else
    [ ! -f "$work/failures" ] || { printf '\n=== The last lines of what failed\n' && cat "$work/failures"; }
    printf '\nFAILED: %s (status %d, after %d min)\n' "$(sed -n 's/.* FAILED  //p' "$work/times" | paste -sd ';')" "$1" $((SECONDS / 60)) >&2
  fi
}
