#!/bin/sh
# Tests ./drydock as a user meets it: from another folder, through a symbolic link, in a path with blanks and umlauts, in the
# C locale, twice at once, after a build that was killed, from a tree that cannot be written, and with a wrong JDK or none; then the
# launcher of an installation. Uses the jars of a finished build (./drydock list) instead of Maven, so that it takes seconds: a stand-in
# for ./mvnw copies them.
#
#   scenarios/guards/src/test/sh/launcher-test.sh
set -eu

home=$(CDPATH='' cd -- "$(dirname "$0")/../../../../.." && pwd -P)
[ -f "$home/scenarios/target/app/built" ] || { echo "build first: ./drydock list" >&2; exit 3; }
work=$(mktemp -d)
trap 'chmod -R u+w "$work"; rm -rf "$work"' EXIT
tree="$work/ein Baum für Größe"
unset LANG LC_CTYPE
export LC_ALL=C

fail() {
  echo "FAILED: $1" >&2
  exit 1
}

# A source tree whose build copies the finished jars and counts itself.
mkdir -p "$tree/.mvn" "$tree/scenarios/library/raft"
for module in sim-core sim-core/engine raft paxos balancers live reports benchmarks/turns benchmarks/regression scenarios/core scenarios/cli; do
  mkdir -p "$tree/$module/src/main"
  echo source >"$tree/$module/src/main/Source.java"
  echo pom >"$tree/$module/pom.xml"
done
echo pom >"$tree/pom.xml"
cp "$home/drydock" "$tree/"
cp "$home/.mvn/jdk.sh" "$tree/.mvn/"
mkdir -p "$tree/scenarios/cli/src/main/sh"
cp "$home"/scenarios/cli/src/main/sh/*.sh "$tree/scenarios/cli/src/main/sh/"
cp "$home"/scenarios/library/raft/*.yaml "$tree/scenarios/library/raft/"
cat >"$tree/mvnw" <<STUB
#!/bin/sh
echo built >>"$work/builds"
[ ! -f "$work/slow" ] || sleep 3
[ ! -f "$work/broken" ] || { echo "[ERROR] no such symbol"; exit 1; }
case "\$*" in *scenarios/spark*) mkdir -p scenarios/spark/target && : >scenarios/spark/target/drydock-spark.jar ;; esac
mkdir -p scenarios/target/app.new
cp "$home"/scenarios/target/app/*.jar scenarios/target/app.new/
[ ! -f "$work/no-archive" ] || mkdir "scenarios/target/app.new/\$(cat "$work/no-archive").new"
STUB
chmod +x "$tree/mvnw" "$tree/drydock"
: >"$work/builds"

builds() {
  wc -l <"$work/builds" | tr -d ' '
}

"$tree/drydock" list >"$work/out" 2>"$work/err" || fail "the first start: $(cat "$work/err")"
grep -q 'first use' "$work/err" || fail "the first start says that it builds"
for page in README.md docs/install.md docs/ci.md; do
  grep -q "build.* $(sed -n 's/.*(first use, \(.*\)) .*/\1/p' "$work/err" | grep . || echo NONE)" "$home/$page" ||
    fail "$page gives the same time for the first build as the launcher"
done
grep -q 'Preparing faster starts' "$work/err" || fail "the first start says what else takes long"
grep -q 'raft/leader-crash-five-regions' "$work/out" || fail "list names the ready-made scenarios"
[ "$(builds)" = 1 ] || fail "the first start builds once"

"$tree/drydock" list >/dev/null 2>"$work/err" || fail "the second start"
[ ! -s "$work/err" ] || fail "the second start is silent, but said: $(cat "$work/err")"
[ "$(builds)" = 1 ] || fail "the second start does not build"

# Java refuses this option beside an archive of classes.
DRYDOCK_OPTS='-XX:AOTCache=none.aot' "$tree/drydock" --version >"$work/out" 2>&1 ||
  fail "with an ahead-of-time cache: $(cat "$work/out")"
for variable in DRYDOCK_OPTS JAVA_TOOL_OPTIONS; do
  env "$variable=-Xshare:off" "$tree/drydock" --version >"$work/out" 2>&1 || fail "with -Xshare:off in $variable: $(cat "$work/out")"
done
DRYDOCK_OPTS=-Xlog:class+load "$tree/drydock" --version >"$work/out" || fail "with a log of classes"
grep -q 'dev.drydock.cli.Drydock source: shared objects file' "$work/out" || fail "Java takes the classes from the archive"

cp "$tree/scenarios/library/raft/elections-lan.yaml" "$work/Äpfel.yaml"
"$tree/drydock" validate "$work/Äpfel.yaml" >"$work/out" 2>&1 || fail "a file with umlauts: $(cat "$work/out")"
grep -q 'Äpfel.yaml' "$work/out" || fail "umlauts are printed: $(cat "$work/out")"

(cd / && "$tree/drydock" list scenarios) | grep -q leader-crash || fail "from another folder"
mkdir "$work/bin"
ln -s "$tree/drydock" "$work/bin/first"
(cd "$work/bin" && ln -s first drydock)
(cd "$work" && PATH="$work/bin:$PATH" drydock list scenarios) | grep -q leader-crash || fail "through symbolic links"
(cd "$tree" && sh drydock list scenarios) | grep -q leader-crash || fail "as an argument of sh"
[ "$(builds)" = 1 ] || fail "none of these builds"

# Making an archive of classes takes seconds. Builds whose test is not about it pretend that another process is making it.
without_archive() {
  echo "$archive" >"$work/no-archive"
}
archive=$(basename "$tree"/scenarios/target/app/classes-*.sum .sum)
without_archive

# starts STATUS PATTERN [VARIABLE=VALUE ...]: drydock --version ends with this status, and prints a matching line.
starts() {
  wanted=$1 pattern=$2 status=0
  shift 2
  env "$@" "$tree/drydock" --version >"$work/out" 2>&1 || status=$?
  if [ "$status" != "$wanted" ] || ! grep -q -e "$pattern" "$work/out"; then
    fail "with '$*', a start must have status $wanted and print /$pattern/, but has $status: $(cat "$work/out")"
  fi
}
app=$tree/scenarios/target/app
starts 0 'Using G1' JAVA_TOOL_OPTIONS=-XX:+UseG1GC DRYDOCK_OPTS=-Xlog:gc
starts 3 'correct the options in DRYDOCK_OPTS' DRYDOCK_OPTS=-Xwrong
starts 3 'correct the options in _JAVA_OPTIONS' _JAVA_OPTIONS=-Xmx1k
mkdir "$app/$archive.new"
for jar in "$app"/drydock-cli-*.jar "$app"/drydock-runner-*.jar; do
  mv "$jar" "$work/jar"
  starts 3 'install Drydock again'
  mv "$work/jar" "$jar"
done

# A stand-in for Java prints its arguments, and writes them into the archive that they ask for.
mkdir -p "$work/echo/bin"
cat >"$work/echo/bin/java" <<'STUB'
#!/bin/sh
for word; do
  case $word in
    -XX:AOTCacheOutput=* | -XX:ArchiveClassesAtExit=* | -XX:AOTCache=*.new/classes) echo "$*" >"${word#*=}" ;;
    *=*/damaged) echo "$*" | grep -q '[=:]off' || exit 1 ;;
  esac
done
echo "$* ${_JAVA_OPTIONS-}"
STUB
chmod +x "$work/echo/bin/java"
cp -p "$work/echo/bin/java" "$work/echo/bin/javac"
(
  export DRYDOCK_JAVA_HOME="$work/echo" XDG_CACHE_HOME="$work/caches"
  lacks() {
    ! grep -q -e "$1" "$work/out" || fail "a start must not print /$1/: $(cat "$work/out")"
  }
  # archives MAKE USE OFF: the options with which a user makes an archive, uses one, and uses none.
  archives() {
    echo 'JAVA_VERSION="25"' >"$work/echo/release"
    rm -rf "$app"/classes-*
    mkdir -p "$app/spark"
    "$tree/drydock" run --engine spark >"$work/out" 2>&1
    lacks Preparing
    echo old >"$app/more.jar"
    starts 0 Preparing
    made=$app/$(basename "$app"/classes-*.sum .sum)
    cp "$made" "$app/classes-unused.aot"
    cp "$made.sum" "$app/classes-unused.aot.sum"
    echo mine >"$app/classes-1-2.aot"
    touch -t 200001010000 "$app/classes-unused.aot" "$app/classes-1-2.aot"
    printf X 1<>"$made"
    starts 0 Preparing
    [ -f "$app/classes-1-2.aot" ] || fail "a user's file is kept"
    [ ! -f "$app/classes-unused.aot" ] || fail "an unused archive is removed"
    : >"$made"
    starts 0 Preparing
    starts 0 "-XX:AOTCache=$made"
    lacks Preparing
    starts 0 Drydock DRYDOCK_OPTS="$1=$work/mine"
    mv "$work/mine" "$work/my own"
    starts 0 'VerifySharedSpaces$' _JAVA_OPTIONS="$2='$work/my own'"
    echo more | cat "$work/my own" - >"$work/damaged"
    starts 0 'starting without' DRYDOCK_OPTS="$2=$work/damaged"
    echo new >"$app/more.jar"
    starts 0 "$3\$" _JAVA_OPTIONS="$2='$work/my own'"
    starts 0 Preparing
  }
  archives -XX:ArchiveClassesAtExit -XX:SharedArchiveFile -Xshare:off
  archives -XX:AOTCacheOutput -XX:AOTCache -XX:AOTMode=off
  echo '-XX:+UseZGC -Xmx1g' >"$work/options"
  for variable in DRYDOCK_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    for value in '-XX:+UseG1GC -XX:MaxRAMPercentage=10' "-XX:VMOptionsFile=$work/options"; do
      starts 0 Drydock "$variable=$value"
      lacks 'UseSerialGC\|MaxRAMPercentage=50'
    done
  done
)

sleep 1
touch "$tree/raft/src/main/Source.java"
"$tree/drydock" list >/dev/null 2>"$work/err" || fail "after a change"
grep -q 'sources have changed' "$work/err" || fail "a change is noticed"
[ "$(builds)" = 2 ] || fail "a change builds"
sleep 1
rm "$tree/sim-core/engine/src/main/Source.java"
"$tree/drydock" list >/dev/null 2>&1 || fail "after a source was deleted"
[ "$(builds)" = 3 ] || fail "a deleted source builds"

rm -rf "$tree/scenarios/target"
: >"$work/slow"
"$tree/drydock" list >"$work/one" 2>/dev/null &
one=$!
"$tree/drydock" list >"$work/two" 2>/dev/null || fail "the second of two at once"
wait "$one" || fail "the first of two at once"
cmp -s "$work/one" "$work/two" || fail "two at once say the same"
[ "$(builds)" = 4 ] || fail "two at once build once"
rm "$work/slow"

[ ! -e "$tree/scenarios/spark" ] || fail "no build so far has needed Spark"
for _ in 1 2; do
  "$tree/drydock" run --engine spark --help >/dev/null 2>&1 || fail "a command for Spark"
done
[ -f "$tree/scenarios/target/app/spark/drydock-spark.jar" ] || fail "a command for Spark builds its module"
[ "$(builds)" = 5 ] || fail "two commands for Spark build once"

rm -rf "$tree/scenarios/target" "$work/no-archive"
# Without Java's own archive, none is made.
JDK_JAVA_OPTIONS=-Xshare:off "$tree/drydock" validate elections-lan --quiet >/dev/null 2>"$work/err" || :
! grep -q 'Building\|Preparing' "$work/err" || fail "--quiet into a file is silent, even about a build"
without_archive

rm -rf "$tree/scenarios/target/app"
mkdir "$tree/scenarios/target/app.lock"
echo 999999999 >"$tree/scenarios/target/app.lock/pid"
"$tree/drydock" list >/dev/null 2>&1 || fail "after a build that was killed"
[ ! -d "$tree/scenarios/target/app.lock" ] || fail "the lock of a dead build is removed"

: >"$work/broken"
sleep 1
touch "$tree/pom.xml"
status=0
"$tree/drydock" list >/dev/null 2>"$work/err" || status=$?
[ "$status" = 3 ] || fail "a failed build is status 3, not $status"
grep -q 'no such symbol' "$work/err" || fail "a failed build says why"
rm "$work/broken"
"$tree/drydock" list >/dev/null 2>&1 || fail "after a failed build"

chmod -R a-w "$tree"
"$tree/drydock" list >/dev/null 2>"$work/err" || fail "from a tree that cannot be written: $(cat "$work/err")"
chmod -R u+w "$tree"

# An installation that its user cannot write. Root can write everywhere, so then the user is nobody.
installed="$work/installiert für alle"
mkdir -p "$installed/bin" "$installed/lib" "$installed/scenarios" "$work/cache"
cp "$home/scenarios/packages/src/main/bin/drydock" "$installed/bin/"
cp "$home"/scenarios/cli/src/main/sh/*.sh "$home/.mvn/jdk.sh" "$home"/scenarios/target/app/*.jar "$installed/lib/"
cp -R "$home/scenarios/library" "$installed/scenarios/"
echo first >"$installed/lib/built"
chmod -R a-w,a+rX "$installed"
user() {
  env -i PATH="$PATH" LC_ALL=C "$@"
}
if [ "$(id -u)" = 0 ]; then
  chmod 755 "$work"
  chown 65534:65534 "$work/cache"
  user() {
    setpriv --reuid=65534 --regid=65534 --clear-groups env -i PATH="$PATH" LC_ALL=C "$@"
  }
fi
user "$installed/bin/drydock" list >"$work/one" 2>"$work/err" || fail "without a home folder: $(cat "$work/err")"
[ ! -s "$work/err" ] || fail "a start that can prepare nothing is silent, but said: $(cat "$work/err")"
user XDG_CACHE_HOME="$work/cache" "$installed/bin/drydock" list >"$work/two" 2>"$work/err" &
one=$!
user XDG_CACHE_HOME="$work/cache" "$installed/bin/drydock" list >"$work/three" 2>>"$work/err.2" || fail "the second of two first starts"
wait "$one" || fail "the first of two first starts: $(cat "$work/err")"
[ "$(cat "$work/err" "$work/err.2" | grep -c 'Preparing faster starts')" = 1 ] || fail "one of two first starts prepares faster ones"
cmp "$work/one" "$work/two" || fail "a start lists the same with an archive as without"
cmp "$work/one" "$work/three" || fail "two at once list the same"
[ "$(find "$work/cache" -type f -size +1000k | wc -l)" -eq 1 ] || fail "the user's cache has the archive: $(find "$work/cache")"
user XDG_CACHE_HOME="$work/cache" "$installed/bin/drydock" --version >"$work/out" 2>"$work/err" || fail "drydock --version"
[ ! -s "$work/err" ] || fail "later starts are silent, but one said: $(cat "$work/err")"
! grep -q '(' "$work/out" || fail "an unknown commit is left out: $(cat "$work/out")"

# Folders that look like a JRE, a JDK 17 and no Java at all.
mkdir -p "$work/jre/bin" "$work/jdk17/bin"
for file in jre/bin/java jdk17/bin/java jdk17/bin/javac; do
  : >"$work/$file"
  chmod +x "$work/$file"
done
echo 'JAVA_VERSION="17.0.9"' >"$work/jdk17/release"
for wrong in "$work/jre:is a JRE" "$work/jdk17:is a JDK 17" "$work/none:does not exist" "$work:has no bin/java"; do
  status=0
  DRYDOCK_JAVA_HOME=${wrong%:*} "$tree/drydock" list >/dev/null 2>"$work/err" || status=$?
  [ "$status" = 3 ] || fail "with DRYDOCK_JAVA_HOME=${wrong%:*} it is status 3, not $status"
  grep -q "DRYDOCK_JAVA_HOME must be .*${wrong#*:}" "$work/err" || fail "it says what is wrong: $(cat "$work/err")"
done

# Drydock runs with a newer JDK than the one with which the user builds.
mkdir "$work/project"
status=0
# shellcheck disable=SC2016 # The build expands it.
(cd "$work/project" && JAVA_HOME="$work/jdk17" XDG_CACHE_HOME="$work/caches" \
  "$tree/drydock" bench --build 'echo "$JAVA_HOME" >jdk; echo no compiler; exit 1') >/dev/null 2>"$work/err" || status=$?
[ "$status" = 3 ] || fail "benchmarks that do not build are status 3, not $status"
grep -q 'no compiler' "$work/err" || fail "it shows the output of the build: $(cat "$work/err")"
[ "$(cat "$work/project/jdk")" = "$work/jdk17" ] || fail "the user's project is built with $(cat "$work/project/jdk")"

status=0
sed -e 's|/usr/lib/jvm/\*|/nowhere/*|' -e 's|/opt/|/nowhere/|g' "$home/.mvn/jdk.sh" >"$tree/.mvn/jdk.sh"
mkdir "$work/few"
for tool in sh dirname readlink find head tr cksum sed; do
  ln -s "$(command -v "$tool")" "$work/few/$tool"
done
env -i PATH="$work/few" HOME="$work" "$tree/drydock" list >/dev/null 2>"$work/err" || status=$?
[ "$status" = 3 ] || fail "without a JDK it is status 3, not $status"
grep -q 'needs a JDK 25 or newer' "$work/err" || fail "without a JDK it says what to do"

cp "$home/.mvn/jdk.sh" "$tree/.mvn/jdk.sh"
"$tree/drydock" list >/dev/null 2>&1 || fail "with a JDK again"
"$tree/drydock" run leader-crash-five-regions --trials 100000 --out "$work/record" >"$work/out" 2>"$work/err" &
run=$!
waited=0
until grep -q 'of 100000 trials' "$work/err"; do
  [ "$waited" -lt 120 ] || fail "a run says how far it is: $(cat "$work/err")"
  sleep 1
  waited=$((waited + 1))
done
# A shell starts background commands deaf to SIGINT; SIGTERM takes the same way through the program.
kill -TERM "$run"
status=0
wait "$run" || status=$?
[ "$status" = 143 ] || fail "a run that was stopped ends with status 143, not $status"
grep -q '^Stopping: ' "$work/err" || fail "stopping is answered: $(cat "$work/err")"
grep -q '"interrupted" *: true' "$work/record/run.json" || fail "stopping keeps what was measured: $(cat "$work/err")"
grep -q '^Interrupted after .* of 100,000 trials' "$work/out" || fail "a stopped run says how far it came: $(cat "$work/out")"

echo "launcher: all is well"
