# shellcheck shell=sh
# Starts Drydock: finds Java, chooses its options and an archive of loaded classes, and looks at the terminal. Sourced (POSIX sh) as the last
# step of ./drydock in a checkout and of bin/drydock in an installation; "$@" are the user's arguments. It needs:
#
#   drydock_home  the checkout or the installation. Its folder `runtime` is used as Java if there is one.
#   drydock_app   the folder of the jars, with a file `built` whose first line differs after every build. An installation also has
#                 archive.sh and the checkout's .mvn/jdk.sh here.
#
# What users can set:
#
#   DRYDOCK_JAVA_HOME  the Java to use; otherwise JAVA_HOME, the java on PATH, or one in the usual folders
#   DRYDOCK_OPTS       more options for the JVM, such as -Xmx4g

# shellcheck disable=SC2154,SC2034 # Other scripts of the launcher set and read them.

# "bench" builds and measures the user's own projects with the user's own JDK.
drydock_user_jdk=${JAVA_HOME-}

# Reads another script. Some shells would end with status 1 if it is missing.
drydock_source() {
  [ -r "$1" ] || { echo "drydock: cannot read $1: install Drydock again" >&2 && exit 3; }
  # shellcheck source=/dev/null
  . "$1"
}

if [ -f "$drydock_home/.mvn/jdk.sh" ]; then
  drydock_source "$drydock_home/.mvn/jdk.sh"
  drydock_source "$drydock_home/scenarios/cli/src/main/sh/archive.sh"
else
  drydock_source "$drydock_app/jdk.sh"
  drydock_source "$drydock_app/archive.sh"
  drydock_needs=Java
fi
if [ -n "${DRYDOCK_JAVA_HOME-}" ] || ! drydock_take_jdk "$drydock_home/runtime"; then
  drydock_require_jdk
fi
drydock_java=$JAVA_HOME/bin/java

# Java takes the encoding of file names and arguments from the locale. In the C locale, which also stands in for one that is
# not installed, it would refuse every name that is not plain ASCII.
drydock_charmap=
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
  C | POSIX) ;;
  *) drydock_charmap=$(locale charmap 2>/dev/null) || : ;;
esac
case $drydock_charmap in
  '' | ANSI_X3* | US-ASCII | 646)
    LC_ALL=C.UTF-8
    export LC_ALL
    ;;
esac

# Our own jars first, because Java searches them in this order. Locales sort differently, and an archive is valid for one order.
drydock_classpath=$(
  LC_ALL=C
  drydock_others=
  for drydock_jar in "$drydock_app"/*.jar; do
    case ${drydock_jar##*/} in
      drydock-* | picocli-*) printf '%s:' "$drydock_jar" ;;
      *) drydock_others=$drydock_others$drydock_jar: ;;
    esac
  done
  printf '%s' "${drydock_others%:}"
)

drydock_for_spark=
case " $* " in
  *' --engine spark '* | *' --engine=spark '*) drydock_for_spark=yes ;;
esac

# The last options of the command line, which override ours.
drydock_last=${DRYDOCK_OPTS-}
drydock_read_options "$drydock_last"
drydock_choose_archive "$@"
# An archive proves that these jars have run.
drydock_has_run=${drydock_sharing:+yes}
drydock_guard_user_archive

drydock_terminal=
[ ! -t 1 ] || drydock_terminal=out
[ ! -t 2 ] || drydock_terminal=$drydock_terminal,err
drydock_columns=${COLUMNS-}
drydock_rows=${LINES-}
if [ -n "$drydock_terminal" ]; then
  drydock_size=$( (stty size </dev/tty) 2>/dev/null) || drydock_size=
  drydock_columns=${drydock_columns:-${drydock_size#* }}
  drydock_rows=${drydock_rows:-${drydock_size% *}}
fi
[ ! -t 0 ] || drydock_terminal=$drydock_terminal,in

# Short commands are over before the better compiler pays for itself, and before a collector's threads do. With its usual settings it
# would take a third of a usual run, so it gets only the hottest methods, and inlines less.
drydock_kind='-XX:TieredStopAtLevel=4 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9
  -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000'
case "$* " in
  'run '* | 'compare '*)
    # The largest methods are those that draw the figures, just before the end. The limit leaves them to the quick compiler.
    drydock_kind="$drydock_kind -XX:CompileCommand=quiet -XX:CompileCommand=MaxNodeLimit,sun.java2d.*::*,1000"
    # The loops that sum up a trial run once, and must leave the interpreter early.
    drydock_kind="$drydock_kind -XX:Tier3BackEdgeThreshold=10000 $(drydock_huge_pages)"
    # What a trial keeps until its end must fit among the young survivors, or it fills the old generation.
    drydock_kind="$drydock_kind -XX:InitialSurvivorRatio=4"
    ;;
  'replay '* | 'view '* | 'check '*--timeout*) ;;
  'explore '* | 'import '*--sampling* | 'import '*--rate*) drydock_kind="-XX:TieredStopAtLevel=4 $(drydock_huge_pages)" ;;
  # Here the better compiler costs more processor time than it saves.
  'maelstrom '*) drydock_kind="-XX:TieredStopAtLevel=1 $(drydock_huge_pages)" ;;
  'check '*)
    drydock_kind='-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5 -XX:Tier3BackEdgeThreshold=2000 -XX:-UsePerfData'
    drydock_kind="$drydock_kind $(drydock_huge_pages)"
    ;;
  *) drydock_kind='-XX:TieredStopAtLevel=1' ;;
esac
drydock_user_has_collector || case $drydock_kind in
  -XX:TieredStopAtLevel=4*) drydock_kind="$drydock_kind -XX:+UseParallelGC" ;;
  *) drydock_kind="$drydock_kind -XX:+UseSerialGC" ;;
esac

# The supervisor of programs makes system calls through a native library, of which Java 24 and newer would warn.
case " $* $drydock_sharing" in
  ' maelstrom '* | *' --allow-programs'* | *' -XX:AOTCache='*) drydock_kind="$drydock_kind $drydock_native" ;;
esac

# Spark and the protocol buffers of grpc-java use sun.misc.Unsafe, of which Java 24 and newer would warn.
drydock_kind="$drydock_kind -Dsun.misc.unsafe.memory.access=allow"

# Spark loads native libraries, of which Java 24 and newer would warn. Kryo needs the packages that
# Spark's own launcher opens (JavaModuleOptions); Spark opens them for its executors by itself.
if [ -n "$drydock_for_spark" ]; then
  drydock_kind="$drydock_kind $drydock_native"
  for drydock_package in java.lang java.lang.invoke java.lang.reflect java.io java.net java.nio java.util java.util.concurrent \
    java.util.concurrent.atomic jdk.internal.ref sun.nio.ch sun.nio.cs sun.util.calendar; do
    drydock_kind="$drydock_kind --add-opens=java.base/$drydock_package=ALL-UNNAMED"
  done
fi

# The heap may grow to half of the machine's memory, or of a container's limit. The young generation stays small, or a long run would
# take all of that without needing it. Compressed references keep the archive valid on large machines, and the heap below 32 GiB.
drydock_heap=
drydock_user_has_heap || case $drydock_options in
  *-Xmn* | *NewSize* | *NewRatio*) drydock_heap='-XX:MaxRAMPercentage=50 -XX:+UseCompressedOops' ;;
  *) drydock_heap='-XX:MaxRAMPercentage=50 -XX:MaxNewSize=170m -XX:+UseCompressedOops' ;;
esac
# Advice on the heap must name the variable that Java reads last.
case ${_JAVA_OPTIONS-} in
  *-Xmx* | *MaxHeapSize*) drydock_heap=-Ddrydock.heap.variable=_JAVA_OPTIONS ;;
esac

# Programs that Drydock starts get the user's JAVA_HOME.
JAVA_HOME=$drydock_user_jdk
[ -n "$JAVA_HOME" ] || unset JAVA_HOME

# Replaces this shell with Java. A search throws the same exception often, and its story needs the stack trace.
drydock_exec() {
  # shellcheck disable=SC2086 # Words of these are options.
  exec "$drydock_java" ${drydock_sharing:+"$drydock_sharing"} -Xlog:disable -XX:-OmitStackTraceInFastThrow $drydock_heap \
    $drydock_kind -Djava.awt.headless=true -Ddrydock.home="$drydock_home" -Ddrydock.app="$drydock_app" \
    -Ddrydock.user.java.home="$drydock_user_jdk" -Ddrydock.terminal="$drydock_terminal" \
    -Ddrydock.columns="${drydock_columns:-100}" -Ddrydock.rows="${drydock_rows:-24}" $drydock_last -cp "$drydock_classpath" "$@"
}

# A Java that cannot start ends with status 1, which means a failed check. No shell stays to change that status, because signals must reach
# Java itself. So a start that is in doubt is tried first: with jars that have not run, a limit on memory, or any but the commonest options.
drydock_try=
# shellcheck disable=SC3045 # A shell without -v always tries.
[ -n "$drydock_has_run" ] && [ "$(ulimit -v 2>&1)" = unlimited ] || drydock_try=--dry-run
drydock_rest=$drydock_options
while [ -n "$drydock_rest" ]; do
  drydock_word=${drydock_rest%%"$drydock_newline"*}
  drydock_rest=${drydock_rest#*"$drydock_newline"}
  # Agents and recordings must not run twice. With -Xinternalversion, Java only parses its options.
  case $drydock_word in
    -javaagent:* | -agentpath:*)
      drydock_word=${drydock_word#*:}
      drydock_try=-Xinternalversion
      [ -r "${drydock_word%%=*}" ] || { drydock_try=--dry-run && break; }
      ;;
    -agentlib:jdwp* | -Xrunjdwp* | -XX:StartFlightRecording* | -XX:AOTCacheOutput=* | -XX:AOTConfiguration=* | -XX:ArchiveClassesAtExit=* | \
      -Xshare:dump | -XX:+AutoCreateSharedArchive) drydock_try=-Xinternalversion ;;
    -Xmx[1-9][gG] | -Xmx[1-9][0-9][0-9][mM] | -XX:TieredStopAtLevel=[0-4] | -Dfile.encoding=UTF-8 | -XX:AOTCache=*) ;;
    *) drydock_try=${drydock_try:---dry-run} ;;
  esac
done

# Whether Java starts, with these further options.
drydock_starts() {
  drydock_said=$(drydock_exec "$@" "$drydock_try" dev.drydock.cli.Drydock 2>&1 </dev/null)
}

if [ -z "$drydock_try" ] || drydock_starts; then
  [ -z "$drydock_tried" ] || [ "$drydock_try" != --dry-run ] || { mkdir -p "$drydock_cache" && touch "$drydock_tried"; } 2>/dev/null
elif [ -n "$drydock_tried" ] && drydock_starts "$drydock_to_refuse"; then
  drydock_refuse_user_archive
else
  printf '%s\n' "$drydock_said" >&2
  drydock_given=${DRYDOCK_OPTS:+, DRYDOCK_OPTS}${JAVA_TOOL_OPTIONS:+, JAVA_TOOL_OPTIONS}${JDK_JAVA_OPTIONS:+, JDK_JAVA_OPTIONS}
  drydock_given=$drydock_given${_JAVA_OPTIONS:+, _JAVA_OPTIONS}
  case $drydock_said in
    *'main class dev.drydock.'*) drydock_advice="a jar in $drydock_app is missing or damaged; install Drydock again" ;;
    *) drydock_advice=${drydock_given:+correct the options in ${drydock_given#, }} ;;
  esac
  echo "drydock: Java cannot start: ${drydock_advice:-allow it more memory, or set DRYDOCK_JAVA_HOME to another Java}" >&2
  exit 3
fi

drydock_exec dev.drydock.cli.Drydock "$@"
