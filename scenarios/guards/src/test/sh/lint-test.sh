#!/usr/bin/env bash
# Plants violations for .ci/lint, in a repository that has this build and almost no sources.
#
#   scenarios/guards/src/test/sh/lint-test.sh
set -euo pipefail
cd "$(dirname "$0")/../../../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/small repository"
git ls-files '*pom.xml' 'scenarios/packages/*.xml' mvnw .mvn .gitignore '.ci/groups*' .ci/lint | tar -cf - -T - | tar -C "$work/small repository" -xf -
cd "$work/small repository"

fail() {
  echo "FAILED: $1" >&2
  cat "$work/out" >&2
  exit 1
}

# lint STATUS ARGUMENT REGEX...: the output must match each regular expression.
lint() {
  local status=0 each
  .ci/lint "$2" >"$work/out" 2>&1 || status=$?
  [ "$status" = "$1" ] || fail "line ${BASH_LINENO[0]}: the status must be $1, not $status"
  for each in "${@:3}"; do
    grep -qE -- "$each" "$work/out" || fail "line ${BASH_LINENO[0]}: the output must match '$each'"
  done
}

# plant MODULE main|test CLASS EXPRESSION
plant() {
  mkdir -p "$1/src/$2/java/planted"
  printf 'package planted;\n\nclass %s {\n    Object of(String text) {\n        return %s;\n    }\n}\n' "$3" "$4" >"$1/src/$2/java/planted/$3.java"
}

plant benchmarks/turns main Old 'text.equals( text )'
plant benchmarks/turns main Edited text
git init -q .
git add -A
git -c user.name=test -c user.email=test@example.org commit -qm old

echo "wrong arguments and an unchanged tree start no build"
lint 2 no-such-commit "'no-such-commit'"
lint 0 HEAD 'nothing to lint'

echo "a clean file passes, although it uses an old one that would not"
plant benchmarks/turns main Edited 'new Old().of(text)'
lint 0 HEAD 'to lint: 1$' 'found nothing'

echo "an error in an edited file, a warning in a new test and a wrong format each fail their module"
plant benchmarks/turns main Edited 'text.equals(text)'
plant scenarios/build test NewTest 'text.toLowerCase()'
plant sim-core/contract main Crooked 'text.trim( )'
lint 1 HEAD 'turns/src/main/java/planted/Edited.java.*SelfEquals' 'build/src/test/java/planted/NewTest.java.*StringCaseLocaleUsage' \
  'Failed to execute.*drydock-'{turns,build} 'Failed to execute.*spotless.*drydock-contract' 'planted/Crooked.java'

echo "a changed rule has every file checked"
git clean -qfd
git checkout -q .
sed -i 's/-Xep:ConstantOverflow:OFF/-Xep:ConstantOverflow:WARN/' pom.xml
lint 1 HEAD 'Old.java.*SelfEquals'

echo "lint: all is well"
