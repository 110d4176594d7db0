#!/usr/bin/env bash
# Tests the scripts behind action.yml and .pre-commit-hooks.yaml, with a stand-in for ./drydock that prints its arguments.
#
#   scenarios/src/test/sh/ci-test.sh
set -euo pipefail

home=$(CDPATH='' cd -- "$(dirname "$0")/../../../.." && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

scripts="$work/a clone/scenarios/src/main/sh"
mkdir -p "$scripts" "$work/a clone/.mvn" "$work/project/k8s"
cp "$home"/scenarios/src/main/sh/{action,pre-commit}.sh "$scripts/"
cp "$home/.mvn/jdk.sh" "$work/a clone/.mvn/"
cp "$home/pom.xml" "$work/a clone/"
cat >"$work/a clone/drydock" <<'STUB'
#!/bin/sh
printf '%s' "${ANSWER-}"
printf '[%s]' "$@"
echo
while [ "$#" -gt 1 ]; do
  [ "$1" != --junit ] || echo '<testsuites/>' >"$2"
  shift
done
exit "${STATUS-0}"
STUB
chmod +x "$work/a clone/drydock"

# Compares the output of a command, in lines.
expect() {
  local wanted=$1 got
  shift
  got=$("$@" 2>&1) || got+=" (status $?)"
  [ "$got" = "$wanted" ] || { printf 'FAILED: %s\n  wanted: %s\n  got:    %s\n' "$*" "$wanted" "$got" >&2; exit 1; }
}

cd "$work"
touch project/{compose.yaml,compose.override.yaml,compose.prod.yaml} project/k8s/{web,db,kustomization}.yaml

export GITHUB_OUTPUT=$work/output GITHUB_STEP_SUMMARY=$work/summary
export DRYDOCK_FOLDER=project DRYDOCK_JUNIT=junit.xml
action() {
  : >"$GITHUB_OUTPUT"
  : >"$GITHUB_STEP_SUMMARY"
  DRYDOCK_ARGUMENTS=$1 "$scripts/action.sh" run
}
expect '[lint][compose.yaml][--machines][3,4,8GiB][--junit][junit.xml]' action 'lint compose.yaml --machines 3,4,8GiB'
expect $'status=0\njunit=project/junit.xml' cat output
expect '[lint][k8s/db.yaml][k8s/kustomization.yaml][k8s/web.yaml][--junit][junit.xml]' action 'lint k8s/*.yaml'
# shellcheck disable=SC2016 # Nothing must expand.
expect '[validate][a b.yaml][$(touch x);]' action $'validate "a b.yaml"\n\'$(touch x);\''
expect 'status=0' cat output
STATUS=1 expect '[run][my.yaml][--junit][junit.xml] (status 1)' action 'run my.yaml'
expect $'### drydock run: exit status 1\n\n~~~~~~~~~~~~text\n[run][my.yaml][--junit][junit.xml]\n\n~~~~~~~~~~~~' cat summary
if action 'lint "compose.yaml' >/dev/null 2>&1; then
  echo "FAILED: an open quote was accepted" >&2
  exit 1
fi

: >output
mkdir -p "$work/jdk 30/bin"
echo 'JAVA_VERSION="30"' >"$work/jdk 30/release"
printf '#!/bin/sh\n' | tee "$work/jdk 30/bin/java" >"$work/jdk 30/bin/javac"
chmod +x "$work/jdk 30/bin/java" "$work/jdk 30/bin/javac"
JAVA_HOME_17_X64=/usr JAVA_HOME_30_X64="$work/jdk 30" JAVA_HOME_31_X64="$work/none" "$scripts/action.sh" java
expect "home=$work/jdk 30" head -n 1 output
expect "libraries=$(cksum <"$home/pom.xml" | tr ' ' -)" tail -n 1 output

cd project
expect '[lint][compose.yaml][compose.override.yaml]' "$scripts/pre-commit.sh" compose compose.yaml compose.override.yaml
expect '[lint][--target][swarm][compose.yaml][compose.prod.yaml]' \
  "$scripts/pre-commit.sh" compose --target swarm compose.prod.yaml
expect '[lint][k8s/db.yaml][k8s/web.yaml]' "$scripts/pre-commit.sh" manifests k8s/web.yaml k8s/db.yaml
STATUS=1 expect '[lint][compose.yaml][compose.override.yaml] (status 1)' "$scripts/pre-commit.sh" compose compose.yaml
STATUS=1 ANSWER='nothing was checked' expect 'nothing was checked[lint][k8s/db.yaml][k8s/web.yaml]' "$scripts/pre-commit.sh" manifests k8s/web.yaml

echo "The action and the hooks work."
