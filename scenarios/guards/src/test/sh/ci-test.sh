#!/usr/bin/env bash
# Tests the scripts behind action.yml and .pre-commit-hooks.yaml, with a stand-in for ./drydock that prints its arguments; and the
# addresses and versions in the examples that use them.
#
#   scenarios/guards/src/test/sh/ci-test.sh
set -euo pipefail

home=$(CDPATH='' cd -- "$(dirname "$0")/../../../../.." && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

scripts="$work/a clone/scenarios/cli/src/main/sh"
mkdir -p "$scripts" "$work/a clone/.mvn" "$work/project/k8s"
cp "$home"/scenarios/cli/src/main/sh/{action,pre-commit}.sh "$scripts/"
cp "$home/.mvn/jdk.sh" "$work/a clone/.mvn/"
cp "$home/pom.xml" "$work/a clone/"
cat >"$work/a clone/drydock" <<'STUB'
#!/bin/sh
[ "${2-}" != --json ] || { echo "${JSON-}"; exit "${STATUS-0}"; }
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
touch project/.hidden 'project/a [1] b.yaml'
expect '[bench][.*][*][*][compose.*][][a"b\c][.hidden]' action "bench '.*' \"*\" \\* compose.'*' '' \"a\\\"b\\c\" .h*"
expect '[validate][a [1] b.yaml][none*][compose.prod.yaml]' action $'validate "a [1] "*.yaml none* \\\n compose.[o-q]r?d.yaml'
expect '[lint][a][--junit][own.xml]' action 'lint a --junit own.xml'
expect $'status=0\njunit=project/own.xml' cat output
expect '[lint][--junit=own.xml][a]' action 'lint --junit=own.xml a'
expect '[lint][--junit][junit.xml][--][--junit]' action 'lint -- --junit'
expect '[live][clean]' action 'live clean'
expect 'status=0' cat output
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

# The job's Java stays the one for its builds and benchmarks. The stand-in for Java prints JAVA_HOME and the property that names it.
installed=$work/installed
mkdir -p "$installed/bin" "$installed/lib" "$work/shims"
cp "$home/scenarios/packages/src/main/bin/drydock" "$installed/bin/"
cp "$home"/scenarios/cli/src/main/sh/{start,archive}.sh "$home/.mvn/jdk.sh" "$installed/lib/"
cat >"$work/jdk 30/bin/java" <<'STUB'
#!/bin/sh
echo "${JAVA_HOME-unset}"
printf '%s\n' "$@" | grep user.java.home
STUB
expect $'/jdk 17\n-Ddrydock.user.java.home=/jdk 17' env JAVA_HOME='/jdk 17' DRYDOCK_JAVA_HOME="$work/jdk 30" "$installed/bin/drydock" --quiet
# A version manager's script on the PATH is outside its JDK.
printf '#!/bin/sh\necho "    java.home = %s" >&2\n' "$work/jdk 30" >"$work/shims/java"
chmod +x "$work/shims/java"
expect $'unset\n-Ddrydock.user.java.home=' env -u JAVA_HOME -u DRYDOCK_JAVA_HOME PATH="$work/shims:$PATH" "$installed/bin/drydock" --quiet
expect 2 grep -cE '^ +(set-default|overwrite-settings): false$' "$home/action.yml"
# Earlier versions of these actions need Node 20, which GitHub has retired.
expect ' (status 1)' grep -rE 'actions/((checkout|cache|setup-java)@v[1-4]|upload-artifact@v[1-5])$' "$home/action.yml" "$home/docs/ci" "$home/docs/ci.md"

cd project
expect '[lint][compose.yaml][compose.override.yaml]' "$scripts/pre-commit.sh" compose compose.yaml compose.override.yaml
expect '[lint][--target][swarm][compose.yaml][compose.prod.yaml]' \
  "$scripts/pre-commit.sh" compose --target swarm compose.prod.yaml
expect '[lint][k8s/db.yaml][k8s/web.yaml]' "$scripts/pre-commit.sh" manifests k8s/web.yaml k8s/db.yaml
STATUS=1 expect '[lint][compose.yaml][compose.override.yaml] (status 1)' "$scripts/pre-commit.sh" compose compose.yaml
manifests() {
  "$scripts/pre-commit.sh" manifests "$@"
}
STATUS=1 JSON='{ "found": [], "checked": 0 }' expect '[lint][k8s/db.yaml][k8s/web.yaml]' manifests k8s/web.yaml
STATUS=1 JSON='{ "found": [ {} ], "checked": 2 }' expect '[lint][k8s/db.yaml][k8s/web.yaml] (status 1)' manifests k8s/web.yaml

mkdir -p k8s/prod/patches k8s/labelled k8s/chart/{templates/tests,ci}
touch k8s/prod/{replicas,job,settings,patches/memory}.yaml k8s/chart/{Chart,prod,ci/small}.yaml
echo 'apiVersion: v1' >k8s/chart/templates/tests/pod.yaml
cat >k8s/prod/kustomization.yaml <<'YAML'
resources:
- job.yaml
patches: # not job.yaml
  - path: "./replicas.yaml"
patchesStrategicMerge: [patches/memory.yaml]
configMapGenerator:
  - { name: web, files: [web.yaml=settings.yaml] }
YAML
echo 'commonLabels: { app: web }' >k8s/labelled/kustomization.yaml
echo 'kind: Deployment' >k8s/labelled/web.yaml
expect '[lint][k8s/prod/job.yaml]' manifests k8s/prod/job.yaml
for file in k8s/prod/patches/memory.yaml k8s/labelled/web.yaml; do
  expect "$file: not checked, because only Kustomize can read it" manifests "$file"
done
for file in k8s/chart/{prod,ci/small,templates/tests/pod}.yaml; do
  expect "$file: not checked, because only Helm can read it" manifests "$file"
done

# All files have the address of pom.xml, and follow when it changes.
expect '' "$home/.ci/address.sh" --check
mkdir -p "$work/moved"
(cd "$home" && tar c .ci/address.sh ./*.md pom.xml CITATION.cff docs/*.md docs/ci scenarios/packages/bom/pom.xml) | tar x -C "$work/moved"
cd "$work/moved"
sed -i 's|<drydock.address>.*<|<drydock.address>https://example.net/new/dock<|' pom.xml
if .ci/address.sh --check 2>/dev/null; then
  echo "FAILED: files with another address than that of pom.xml were accepted" >&2
  exit 1
fi
expect '' .ci/address.sh
expect '' .ci/address.sh --check
expect 3 grep -c 'uses: new/dock@' docs/ci/github.yml
expect 1 grep -c 'https://example.net/new/dock.git' docs/ci/Jenkinsfile

# The citation, and the packages and images that the manual names, have the version of pom.xml.
cd "$home"
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
expect "version: $version" grep '^version:' CITATION.cff
expect "Software, version $version" grep -o 'Software, version [^}]*' docs/studies.md
expect "$version" sort -u <(grep -ohE 'drydock[-_:][0-9]+\.[0-9]+\.[0-9]+' README.md docs/*.md docs/batch/* | cut -c9-)

# All examples fetch the same thing: the main branch, or this version's tag once that exists.
ref=$(sed -nE "s/.*(uses: [^ ]*\/drydock@|rev: |DRYDOCK_REF(:| =) '?)([^ ']+).*/\3/p" docs/ci.md docs/ci/* | sort -u)
[ "$ref" = main ] || expect "$ref" git tag --list "v$version"

# Their git commands fetch a branch, a tag or a commit, also into the clone that an earlier job has left.
git_of_origin() {
  git -C "$work/origin" -c user.name=Test -c user.email=test@example.org -c commit.gpgsign=false -c tag.gpgsign=false "$@"
}
git init -q --initial-branch main "$work/origin"
for each in first second third; do
  echo "$each" >"$work/origin/drydock"
  git_of_origin add drydock
  git_of_origin commit -q -m "$each"
done
git_of_origin tag v1 HEAD~2
# fetched EXAMPLE REF: runs the git commands of an example, and prints the launcher that its other commands would start.
fetched() (
  mkdir -p "$work/job/$1"
  cd "$work/job/$1"
  grep -oE "git (init|-C) [^']*" "$home/docs/ci/$1" | DRYDOCK_URL=file://$work/origin DRYDOCK_REF=$2 sh -e
  grep -oE "[^ ']+/drydock " "$home/docs/ci/$1" | sort -u | xargs cat
)
for example in gitlab.yml Jenkinsfile; do
  expect first fetched "$example" v1
  expect third fetched "$example" main
  expect second fetched "$example" "$(git_of_origin rev-parse HEAD~1)"
done

echo "The action and the hooks work."
