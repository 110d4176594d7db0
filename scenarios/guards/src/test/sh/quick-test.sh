#!/usr/bin/env bash
# Tests that .ci/groups leaves nothing out, and what .ci/quick selects. The second part has a small repository with groups of its own, in
# which a stand-in for .ci/run notes its arguments.
#
#   scenarios/guards/src/test/sh/quick-test.sh
set -euo pipefail
cd "$(dirname "$0")/../../../../.."
top=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
: >"$work/out"
# shellcheck source=.ci/groups.sh
. .ci/groups.sh
# shellcheck source=.ci/selection.sh
. .ci/selection.sh

fail() {
  echo "FAILED: $1" >&2
  cat "$work/out" >&2
  exit 1
}

[ "$(slow_classes | wc -l)" -gt 50 ] || fail "the slow classes of tests must be found"
for file in $(slow_classes && long_classes); do
  [ -n "$(group_of "$file")" ] || fail "$file must be among the tests of a group in .ci/groups"
done
for tag in $(git grep -hoE '@(\w+\.)*Tag\("\w+"\)' -- '*/src/test/java/*' | cut -d'"' -f2 | sort -u); do
  is_among "$tag" "simulation process browser docker long" || fail "a test has the tag $tag, which .ci/groups.sh does not know"
done
for file in $(git grep -lE '^(public )?@interface' -- '*/src/test/java/*'); do
  [[ $file == */WithDocker.java ]] || ! grep -q 'Tag(' "$file" || fail "slow_classes in .ci/groups.sh must know the annotation $file"
done
for file in $(git ls-files '*-test.sh' '*.test.mjs'); do
  name=${file##*/}
  grep -qE "^ *(lane )?check .*[/{,]${name%%.*}[.,}]" .ci/run || fail "a check in .ci/run must run $file"
done
in_run=$(grep -oE '\bcheck [a-z0-9-]+ "' .ci/run | cut -d' ' -f2 | sort -u)
in_groups=$(for group in "${groups[@]}"; do xargs -rn1 <<<"${table[$group.checks]-}"; done | sort)
diff <(echo "$in_run") <(echo "$in_groups") >"$work/out" || fail "each check of .ci/run (<) must be in exactly one group (>)"
for group in "${groups[@]:1}"; do
  [ "$(cost "$group")" -le "${table[budget.seconds]}" ] || fail "the group $group must fit the budget: split it"
  for need in ${table[$group.needs]-}; do
    grep -qE "\bneeds $need\b" .ci/run .ci/machine.sh || fail "the group $group needs $need, which nothing provides"
  done
  while read -r pattern; do
    [ -n "$(git ls-files -- "$pattern")" ] || fail "the pattern $pattern of the group $group must match a file"
  done < <(xargs -rn1 <<<"${table[$group.owns]-} ${table[$group.tests]-}")
done
status=0
.ci/run no-such-group 2>"$work/out" || status=$?
[[ $status == 2 && $(<"$work/out") == *"'no-such-group'"* ]] || fail ".ci/run must refuse an unknown group"

mkdir -p "$work/small repository/.ci"
cd "$work/small repository"
cp "$top"/.ci/{quick,groups.sh,selection.sh} .ci
cat >.ci/groups <<'GROUPS'
[budget]
seconds 100
[builds]
page 20
packages 30
[always]
[a]
seconds 60
owns a/*
[b]
seconds 50
owns b/* docs/b.md
checks b
[c]
seconds 30
owns c/*
needs packages
[d]
seconds 30
owns-like c
needs packages
[rest]
seconds 45
unowned
GROUPS
cat >.ci/run <<RUN
#!/bin/sh
echo "\$*" >"$work/ran"
[ ! -e "\$(dirname "\$0")/../broken" ]
RUN
chmod +x .ci/run
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org
git init -q .

# commit FILE[:LINES]...: adds lines to files.
commit() {
  local each lines
  for each in "$@"; do
    lines=1
    [[ $each != *:* ]] || lines=${each#*:}
    mkdir -p "$(dirname "${each%:*}")"
    seq "$lines" >>"${each%:*}"
  done
  git add -A
  git commit -qm change
}

# quick STATUS RAN LAST_LINE [ARGUMENT...]
quick() {
  local status=0
  : >"$work/ran"
  .ci/quick "${@:4}" >"$work/out" 2>&1 || status=$?
  [ "$status" = "$1" ] || fail "line ${BASH_LINENO[0]}: the status must be $1, not $status"
  [ "$(<"$work/ran")" = "$2" ] || fail "line ${BASH_LINENO[0]}: it must run '$2', not '$(<"$work/ran")'"
  [[ $(tail -n 1 "$work/out") == *"$3" ]] || fail "line ${BASH_LINENO[0]}: the last line must end with '$3'"
  [ "$status" = 0 ] || ! grep -q Passed "$work/out" || fail "line ${BASH_LINENO[0]}: it must not say Passed"
}

forget() {
  rm -f "$(passes_file)"
}

echo "a missing or foreign base selects everything"
commit README.md
everything=(3 'always a' 'Not checked: b, c, d, rest')
quick "${everything[@]}"
quick "${everything[@]}" no-such-commit
foreign=$(git commit-tree -m other 'HEAD^{tree}')
quick "${everything[@]}" "$foreign"
record_pass "$foreign" all
quick "${everything[@]}"
quick 2 '' '--help' HEAD HEAD

echo "so does a change of the build"
for file in pom.xml .mvn/jvm.config .ci/other; do
  forget
  commit "$file"
  quick "${everything[@]}" HEAD~1
done
forget
commit b/pom.xml
quick 3 'always b rest' 'Not checked: a, c, d' HEAD~1

echo "owners come first, by their changed lines; later runs check the rest, and only then is the commit the next base"
forget
base=$(git rev-parse HEAD)
commit a/one 'b/with a blank:5'
quick 3 '' 'Not checked: a' --plan "$base"
quick 3 'always b' 'Not checked: a' "$base"
[ "$(last_pass all)" = 0 ] || fail "a commit with a group left out must not become the base"
quick 0 'always a' Passed "$base"
commit c/one
quick 0 'always c d' Passed

echo "a pass does not count for a later change"
commit a/one b/one:2
quick 3 'always b' 'Not checked: a'
commit b/one
quick 3 'always b' 'Not checked: a'
quick 0 'always a' Passed

echo "a moved file calls for both owners, and a path without an owner for the rest"
git mv a/one b/moved
commit
quick 3 'always a' 'Not checked: b'
quick 0 'always b rest' Passed
commit elsewhere
quick 0 'always rest b' Passed

echo "time that is left goes to the oldest pass"
quick 0 'always c' Passed
quick 0 'always d' Passed
grep -q '^Nothing has changed' "$work/out" || fail "it must say that nothing has changed"
grep -q 'does not call for d' "$work/out" || fail "it must say why it runs d"

echo "a changed class runs whatever its tag"
class=a/src/test/java/LongTest.java
mkdir -p "${class%/*}"
echo '@Tag("long")' >"$class"
echo 'read("README.md")' >"${class/Long/Manual}"
commit
quick 0 "always a $class" Passed

echo "Markdown alone runs the tests of the manual"
commit README.md
quick 0 "${class/Long/Manual}" Passed
commit docs/b.md
quick 3 "${class/Long/Manual}" 'Not checked: b'

echo "only what is committed is checked, and a failure is no pass"
forget
touch broken
quick 0 'always a' Passed HEAD
grep -q 'not committed' "$work/out" || fail "it must say that it leaves out what is not committed"
commit a/two
before=$(<"$(passes_file)")
quick 1 'always a' ''
[ "$(<"$(passes_file)")" = "$before" ] || fail "a failure must not be recorded as a pass"

echo "a check that is stopped removes its clone"
# shellcheck disable=SC2016 # The stand-in expands it.
printf '#!/bin/sh\necho "$0" >"%s/started"\nexec sleep 60\n' "$work" >.ci/run
commit
.ci/quick HEAD >"$work/out" 2>&1 &
until [ -s "$work/started" ]; do
  kill -0 $! || fail "it must start .ci/run"
  sleep 0.1
done
kill $!
! wait $! || fail "it must not pass"
[ ! -e "$(<"$work/started")" ] || fail "its clone must be gone"

echo "quick: all is well"
