#!/usr/bin/env bash
# Tests that .ci/groups leaves nothing out, and what .ci/quick selects. The second part has a small repository with groups of its own, in
# which a stand-in for Maven notes which modules it would test.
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
  is_among "$tag" "simulation process browser docker long timed" || fail "a test has the tag $tag, which .ci/groups.sh does not know"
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
for group in "${groups[@]}"; do
  for need in ${table[$group.needs]-}; do
    grep -qE "\bneeds $need\b" .ci/run .ci/machine.sh || fail "the group $group needs $need, which nothing provides"
  done
  while read -r pattern; do
    [ -n "$(git ls-files -- "$pattern")" ] || fail "the pattern $pattern of the group $group must match a file"
  done < <(xargs -rn1 <<<"${table[$group.owns]-} ${table[$group.tests]-}")
done
# shellcheck source=.ci/turns.sh
. .ci/turns.sh
for name in $(xargs <<<"${turns[*]}"); do
  is_among "$name" "browser $(xargs <<<"$in_run")" || fail ".ci/turns.sh must name checks of .ci/run, not $name"
  ! is_among "$name" "${table[basics.checks]} determinism commands" || fail "$name must be part of every whole run"
done
! git grep -lE 'Tag\("(process|docker)"\)|@WithDocker' -- '*BrowserTest.java' || fail "these classes take turns, so they must need only a browser"
take_turns "$slowest_builds"
[ -z "$left_out" ] || fail "a quick machine must run everything"
take_turns $((slowest_builds + 1)) >/dev/null
kept=$(for turn in "${turns[@]}"; do is_among "$turn" "$left_out" || echo "$turn"; done)
[[ -n $kept && $kept != *$'\n'* ]] || fail "a slow machine must take one turn, not: $kept"
tested_modules=$(.ci/test --list)
while read -r pattern listed; do
  [ -n "$(git ls-files -- "$pattern")" ] || fail "the pattern $pattern in .ci/tested-in must match a file"
  for module in $listed; do
    grep -qxF "$module" <<<"$tested_modules" || fail ".ci/tested-in must list modules with tests, not $module"
  done
done < <(grep '^[^#]' .ci/tested-in)
# packages main|test: prints each package with its module.
packages() {
  git ls-files "*/src/$1/java/*.java" | sed -nE "/\/resources\//d; s#(.*)/src/$1/java/(.*)/[^/]*#\2 \1#p" | LC_ALL=C sort -u
}
while read -r package module tester; do
  compgen -G "$tester/src/main/java/$package/*.java" >/dev/null ||
    is_among "$tester" "scenarios/guards $(also_tested_in "$module/src/main/java/$package/Any.java" | xargs)" ||
    fail "$tester has tests in the package $package of $module, so .ci/tested-in must list it"
done < <(LC_ALL=C join <(packages main) <(packages test))
status=0
.ci/run no-such-group 2>"$work/out" || status=$?
[[ $status == 2 && $(<"$work/out") == *"'no-such-group'"* ]] || fail ".ci/run must refuse an unknown group"

mkdir -p "$work/small repository/.ci"
cd "$work/small repository"
cp "$top"/.ci/{quick,test,groups.sh} .ci
printf '%s\n' 'scenarios/library/* scenarios/core' 'a/src/main/*  b scenarios/core' >.ci/tested-in
printf '%s\n' '#!/bin/sh' '! git diff --name-only "$@" | grep unclean' >.ci/lint
chmod +x .ci/lint
cat >.ci/groups <<'GROUPS'
[one]
owns a/*
[two]
owns b/*
[like-two]
owns-like two
[slow]
tests */SlowTest.java
[rest]
unowned
GROUPS
modules=(a a/inner b scenarios/core scenarios/guards)
for module in "${modules[@]}"; do
  mkdir -p "$module/src/test/java"
  echo "$module" >"$module/src/test/java/SlowTest.java"
  echo "$module" >"$module/file"
done
printf '<module>%s</module>\n' "${modules[@]}" a/untested >pom.xml
echo target/ >.gitignore
# Like Maven, it tests a module only if that is in the build and has the file.
cat >mvnw <<'MAVEN'
#!/usr/bin/env bash
[[ $* =~ -Dtested.file=([^ ]+)\ -pl\ ([^ ]+) ]] || exit 9
# All modules depend on a.
for module in a ${BASH_REMATCH[2]//,/ }; do
  [ ! -e "$module/${BASH_REMATCH[1]}" ] || echo "${module#scenarios/}"
done | LC_ALL=C sort -u | xargs >>../ran
[ ! -e broken ]
MAVEN
chmod +x mvnw
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org
git init -q -b main .

commit() {
  git add -A
  git commit -qm change
}

# change FILE...: commits what came before, and adds a line to each file.
change() {
  local file
  [ -z "$(git status --porcelain)" ] || commit
  for file in "$@"; do
    mkdir -p "$(dirname "$file")"
    echo >>"$file"
  done
}

# quick STATUS TESTED OUTPUT [ARGUMENT...]: OUTPUT is a regular expression.
quick() {
  local status=0
  : >"$work/ran"
  .ci/quick "${@:4}" >"$work/out" 2>&1 || status=$?
  [ "$status" = "$1" ] || fail "line ${BASH_LINENO[0]}: the status must be $1, not $status"
  [ "$(<"$work/ran")" = "$2" ] || fail "line ${BASH_LINENO[0]}: one build must test '$2', not '$(<"$work/ran")'"
  grep -qE -- "$3" "$work/out" || fail "line ${BASH_LINENO[0]}: the output must match '$3'"
  [[ $status == 0 && -n $2 ]] || ! grep -q Passed "$work/out" || fail "line ${BASH_LINENO[0]}: it must not say Passed"
}

echo "a clean tree and wrong arguments run nothing"
commit
quick 0 '' '^Nothing has changed'
quick 2 '' "'no-such-commit'" no-such-commit
quick 2 '' '^BASE must' "$(git commit-tree -m unrelated 'HEAD^{tree}')"
quick 2 '' '^BASE must' ''
quick 2 '' --help HEAD HEAD
status=0
.ci/test a,typo 2>"$work/out" || status=$?
[[ $status == 2 && $(<"$work/out") == *typo* ]] || fail ".ci/test must refuse an unknown module"

echo "edited, untracked and moved files count"
change a/file
quick 0 'a guards' 'run one$'
change 'b/new "ü" file'
quick 0 'b guards' 'run like-two two$'
commit
git mv a/file b/moved
quick 0 'a b guards' 'run like-two one two$'

echo "a path selects the nearest module with tests, and the build selects all"
change a/inner/src/test/java/SlowTest.java
quick 0 'a/inner guards' 'run one slow$'
echo '@Tag("simulation")' >>a/inner/src/test/java/SlowTest.java
change a/inner/src/main/java/Any.java
quick 0 'a/inner guards' 'run one slow$'
change a/untested/file
quick 0 'a guards' 'run one$'
change README.md
quick 0 guards 'run rest$'
change scenarios/library/new.yaml
quick 0 'core guards' 'run rest$'
change a/src/main/file
quick 0 'a b core guards' 'run one$'
change pom.xml
quick 0 'a a/inner b core guards' '^Passed'

echo "commits count from where the branch left BASE, its upstream or main"
change a/inner/file
commit
git checkout -q -b topic HEAD~1
change a/file
commit
git branch pushed
change b/file
commit
quick 0 'a b guards' '^Passed'
quick 0 'b guards' '^Passed' HEAD~1
git branch -q --set-upstream-to pushed
quick 0 'b guards' '^Passed'
quick 0 'a b guards' '^Passed' main

echo "a failed build fails the check"
change broken
quick 1 'b guards' '^FAILED'

echo "so does a finding of the linters in any commit since BASE, before the tests"
rm broken
change unclean
commit
quick 1 '' '^FAILED'

echo "quick: all is well"
