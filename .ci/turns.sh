# shellcheck shell=bash
# Sourced by .ci/run: on a machine that would need over 70 minutes for everything, the costly checks below take turns.

# Names of checks in .ci/run, in turns of about equal cost. The name "browser" stands for the tests in a browser, except those that compare it with the JVM.
turns=(
  'live-docker'
  'browser'
  'live-local library'
  'stores kubernetes packages launcher completion action'
)
# A whole run takes about eight times as long as its builds.
slowest_builds=520
left_out=

# by_files COUNT: prints a number below it, which is the same for the same committed files.
by_files() {
  local hash
  hash=$(git rev-parse 'HEAD^{tree}')
  echo $((16#${hash:0:7} % $1))
}

# take_turns SECONDS: leaves out all turns but one if the builds took too long.
take_turns() {
  local others=("${turns[@]}")
  [ "$1" -gt "$slowest_builds" ] || return 0
  unset "others[$(by_files ${#turns[@]})]"
  left_out=${others[*]}
  echo "--- the builds took $1 s, so this machine is too slow for everything; .ci/run --all also runs: $left_out"
}
