# shellcheck shell=bash
# Sourced by the tests of the built package: unpacks it outside the checkout, puts its drydock on the PATH and enters an empty folder.
set -euo pipefail
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../../.." && pwd -P)
archive=$(find "$top/dist" -maxdepth 1 -name 'drydock-*.zip' 2>/dev/null) || true
[ -f "$archive" ] || { echo "build first: ./mvnw package -Ppackages -Dmaven.test.skip" >&2; exit 3; }
# shellcheck source=.mvn/jdk.sh
. "$top/.mvn/jdk.sh"
drydock_require_jdk

work=$(mktemp -d)
background=
trap '[ -z "$background" ] || kill "$background" 2>/dev/null; rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
tar xzf "${archive%.zip}.tar.gz" -C "$work"
package=$(echo "$work"/drydock-*)
PATH=$package/bin:$PATH
export XDG_CACHE_HOME=$work/cache COLUMNS=200
# These runs are over before Java's second compiler pays for itself.
export DRYDOCK_OPTS=-XX:TieredStopAtLevel=1

# A first start takes seconds to archive its classes, so the scripts share one archive. Its name is that of the build and the JDK.
archives=$top/target/class-archives
mkdir -p "$archives"
of_this_build=classes-$(cat "$package/lib/built")-
find "$archives" -name 'classes-*' ! -name "$of_this_build*" -delete
cp "$archives/$of_this_build"* "$package/lib" 2>/dev/null || true
# It makes the archive for this JDK, unless that was among them.
drydock --version >/dev/null
for each in "$package"/lib/classes-*; do
  [ -e "$archives/${each##*/}" ] || { cp "$each" "$archives/$$" && mv "$archives/$$" "$archives/${each##*/}"; }
done

mkdir "$work/my lab"
cd "$work/my lab"

command=
fail() {
  printf 'FAILED: %s\n  %s\n' "$command" "$1" >&2
  tail -n 40 "$work/out" "$work/err" | cut -c1-300 >&2
  exit 1
}

# ends STATUSES drydock ...: runs a command, whose exit status must be one of these, such as 0,1.
ends() {
  local wanted=$1 status=0 began=$SECONDS
  shift
  command=$*
  "$@" >"$work/out" 2>"$work/err" || status=$?
  [[ ,$wanted, == *,$status,* ]] || fail "the exit status must be $wanted, not $status"
  printf '%3d s  %s\n' $((SECONDS - began)) "$command"
}

# The last command printed a line that matches each of these regular expressions.
prints() {
  local each
  for each in "$@"; do
    grep -qE -- "$each" "$work/out" || fail "it must print /$each/"
  done
}

# The same for its standard error.
complains() {
  grep -qE -- "$1" "$work/err" || fail "it must complain /$1/"
}

# holds FILTER [FILE]: this filter of jq is true of the JSON in a file, or of what the last command printed.
holds() {
  [ "$(jq "$1" "${2:-$work/out}")" = true ] || fail "this must be true of ${2:-its output}: $1"
}

# Compiles four projects of `drydock new` into target/mine.jar: the protocols mine and broken-node, and the
# policies my-choice and broken-choice. The broken ones throw at their first request.
plugins() {
  local name kind
  for name in protocol:mine protocol:broken-node policy:my-choice policy:broken-choice; do
    ends 0 drydock new "${name%:*}" "${name#*:}"
  done
  sed -i 's/-> onRequest(state, request, effects);/-> throw new IllegalStateException("planted");/' broken-node/src/main/java/*/BrokenNode.java
  sed -i 's/int first = context.*/int first = context.random().nextInt(1) \/ (choices - choices);/' broken-choice/src/main/java/*/BrokenChoice.java
  mkdir -p target/classes/META-INF/services
  "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 --release 25 -nowarn -cp "$package/lib/*" -d target/classes ./*/src/main/java/*/*.java
  for kind in ./*/src/main/resources/META-INF/services/*; do
    cat "$kind" >>"target/classes/META-INF/services/${kind##*/}"
  done
  "$JAVA_HOME/bin/jar" cf target/mine.jar -C target/classes .
}
