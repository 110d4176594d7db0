# shellcheck shell=sh
# Starts Drydock: finds Java, makes and uses an archive of loaded classes, and looks at the terminal. Sourced (POSIX sh) as the last
# step of ./drydock in a checkout and of bin/drydock in an installation; "$@" are the user's arguments. It needs:
#
#   drydock_home  the checkout or the installation. Its folder `runtime` is used as Java if there is one.
#   drydock_app   the folder of the jars, with a file `built` whose first line differs after every build. An installation also has
#                 the checkout's .mvn/jdk.sh here.
#
# What users can set:
#
#   DRYDOCK_JAVA_HOME  the Java to use; otherwise JAVA_HOME, the java on PATH, or one in the usual folders
#   DRYDOCK_OPTS       more options for the JVM, such as -Xmx4g

# shellcheck disable=SC2154 # They are set by the script that sources this.

# "bench" builds and measures the user's own projects with the user's own JDK.
drydock_user_jdk=${JAVA_HOME-}

if [ -f "$drydock_home/.mvn/jdk.sh" ]; then
  # shellcheck source=.mvn/jdk.sh
  . "$drydock_home/.mvn/jdk.sh"
else
  # shellcheck source=.mvn/jdk.sh
  . "$drydock_app/jdk.sh"
  drydock_needs=Java
fi
if [ -n "${DRYDOCK_JAVA_HOME-}" ] || ! drydock_take_jdk "$drydock_home/runtime"; then
  drydock_require_jdk
fi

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

# Our own jars first, because Java searches them in this order. Locales sort differently, and the archive below is valid for one order.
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

# Java uses an ahead-of-time cache only if this option is the same as when the cache was made.
drydock_native=--enable-native-access=ALL-UNNAMED

# Runs the commands whose classes are archived, in a JVM with these options.
drydock_train() {
  "$JAVA_HOME/bin/java" "$@" -Xlog:disable -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Ddrydock.home="$drydock_home" \
    -Ddrydock.app="$drydock_app" -cp "$drydock_classpath" dev.drydock.cli.ClassArchive "$drydock_draft/run" >/dev/null 2>&1 </dev/null
}

# Makes the archive of loaded classes $drydock_archive; "$@" are the user's arguments. The folder beside it keeps others from
# making it too; one that a killed process left behind is ignored after ten minutes. An archive without content says that this JVM
# cannot make one.
drydock_make_archive() {
  drydock_draft=$drydock_archive.new
  find "$drydock_draft" -prune -mmin +10 -exec rm -rf {} + 2>/dev/null
  mkdir "$drydock_draft" 2>/dev/null || return 0
  trap 'rm -rf "$drydock_draft"; exit 130' INT
  trap 'rm -rf "$drydock_draft"; exit 143' TERM HUP
  case " $* " in
    *' --quiet '*) ;;
    *) echo "Preparing faster starts (once, some seconds) ..." >&2 ;;
  esac
  case $drydock_archive in
    *.jsa) drydock_train -XX:ArchiveClassesAtExit="$drydock_draft/classes" ;;
    *)
      # Without machine code, because machines with different processors may share a home folder. Without profiles, because Java would
      # be slow to optimise what these short commands hardly use.
      set -- -XX:AOTConfiguration="$drydock_draft/list" "$drydock_native" -XX:+UnlockDiagnosticVMOptions -XX:+IgnoreUnrecognizedVMOptions \
        -XX:-AOTAdapterCaching -XX:-AOTRecordTraining
      drydock_train "$@" -XX:AOTMode=record && drydock_train "$@" -XX:AOTMode=create -XX:AOTCache="$drydock_draft/classes"
      ;;
  esac || rm -f "$drydock_draft/classes"
  [ -f "$drydock_draft/classes" ] || : >"$drydock_draft/classes"
  # Those of former versions, unless they are still in use.
  find "${drydock_archive%/*}" -name 'classes-*' -prune -atime +30 -exec rm -rf {} + 2>/dev/null
  mv "$drydock_draft/classes" "$drydock_archive"
  rm -rf "$drydock_draft"
  trap - INT TERM HUP
}

# An archive of loaded classes makes every start several times faster; without it everything works. It belongs to one build and one
# Java, and is beside the jars or, when nobody may write there, in the user's cache. From Java 25 on it is an ahead-of-time cache,
# which starts faster still. Packages cannot carry one, because it has other bytes in every build.
drydock_build=
[ ! -r "$drydock_app/built" ] || read -r drydock_build <"$drydock_app/built" || :
drydock_release=$(cksum <"$JAVA_HOME/release")
drydock_name=classes-${drydock_build:-0}-${drydock_release%% *}.jsa
[ "$drydock_version" -lt 25 ] || [ -r "$drydock_app/$drydock_name" ] || drydock_name=${drydock_name%.jsa}.aot
drydock_archive=$drydock_app/$drydock_name
if [ ! -r "$drydock_archive" ] && [ ! -w "$drydock_app" ]; then
  drydock_archive=${XDG_CACHE_HOME:-${HOME:-/dev/null}/.cache}/drydock/$drydock_name
  [ -r "$drydock_archive" ] || mkdir -p "${drydock_archive%/*}" 2>/dev/null
fi

# Java refuses to start with an ahead-of-time cache beside any other option for sharing classes, so the user's own options win.
drydock_sharing=
case "${DRYDOCK_OPTS-} ${JDK_JAVA_OPTIONS-} ${JAVA_TOOL_OPTIONS-} ${_JAVA_OPTIONS-} ${drydock_archive##*.}" in
  *-XX:AOTCache* | *-XX:AOTMode* | *-XX:AOTConfiguration*) ;;
  *-Xshare*aot | *SharedArchive*aot | *ClassList*aot | *ArchiveClassesAtExit*aot) ;;
  *)
    if [ ! -r "$drydock_archive" ] && [ -w "${drydock_archive%/*}" ]; then
      drydock_make_archive "$@"
    fi
    if [ -s "$drydock_archive" ]; then
      case $drydock_archive in
        *.jsa) drydock_sharing=-XX:SharedArchiveFile=$drydock_archive ;;
        *) drydock_sharing=-XX:AOTCache=$drydock_archive ;;
      esac
    fi
    ;;
esac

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

# Huge pages save page faults in a fresh heap, and time in large tables. Java knows this option only on Linux, which needs it only in the
# mode "madvise".
drydock_huge_pages() {
  if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    echo -XX:+UseTransparentHugePages
  fi
}

# Short commands are over before the better compiler pays for itself, and before a collector's threads do. With its usual settings it
# would take a third of a usual run, so it gets only the hottest methods, and inlines less.
drydock_kind='-XX:TieredStopAtLevel=4 -XX:+UseParallelGC -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9
  -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000'
case "$* " in
  'run '* | 'compare '* | 'maelstrom '* | 'replay '* | 'view '* | 'check '*--timeout*) ;;
  'explore '*) drydock_kind="-XX:TieredStopAtLevel=4 -XX:+UseParallelGC $(drydock_huge_pages)" ;;
  'check '*)
    drydock_kind='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:CompileThresholdScaling=5 -XX:Tier3BackEdgeThreshold=2000 -XX:-UsePerfData'
    drydock_kind="$drydock_kind $(drydock_huge_pages)"
    ;;
  *) drydock_kind='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' ;;
esac

# The supervisor of programs makes system calls through a native library, of which Java 24 and newer would warn.
case " $* $drydock_sharing" in
  ' maelstrom '* | *' --allow-programs'* | *' -XX:AOTCache='*) drydock_kind="$drydock_kind $drydock_native" ;;
esac

# Spark and the protocol buffers of grpc-java use sun.misc.Unsafe, of which Java 24 and newer would warn.
drydock_kind="$drydock_kind -Dsun.misc.unsafe.memory.access=allow"

# Spark loads native libraries, of which Java 24 and newer would warn. Kryo needs the packages that
# Spark's own launcher opens (JavaModuleOptions); Spark opens them for its executors by itself. With them, Java cannot use an
# ahead-of-time cache.
case " $* " in
  *' --engine spark '* | *' --engine=spark '*)
    drydock_kind="$drydock_kind $drydock_native"
    [ "${drydock_sharing%%=*}" != -XX:AOTCache ] || drydock_sharing=
    for drydock_package in java.lang java.lang.invoke java.lang.reflect java.io java.net java.nio java.util java.util.concurrent \
      java.util.concurrent.atomic jdk.internal.ref sun.nio.ch sun.nio.cs sun.util.calendar; do
      drydock_kind="$drydock_kind --add-opens=java.base/$drydock_package=ALL-UNNAMED"
    done
    ;;
esac

# The heap may grow to half of the machine's memory, or of a container's limit. The young generation stays small, or a long run would
# take all of that without needing it. Compressed references keep the archive valid on large machines, and the heap below 32 GiB.
case ${DRYDOCK_OPTS-} in
  *-Xmx* | *MaxHeapSize* | *MaxRAM*) drydock_heap= ;;
  *) drydock_heap='-XX:MaxRAMPercentage=50 -XX:MaxNewSize=170m -XX:+UseCompressedOops' ;;
esac

# Programs that Drydock starts get the user's JAVA_HOME.
drydock_java=$JAVA_HOME/bin/java
JAVA_HOME=$drydock_user_jdk
[ -n "$JAVA_HOME" ] || unset JAVA_HOME

# Words of these are options. A search throws the same exception often, and its story needs the stack trace.
# shellcheck disable=SC2086
exec "$drydock_java" ${drydock_sharing:+"$drydock_sharing"} -Xlog:disable -XX:-OmitStackTraceInFastThrow $drydock_heap \
  $drydock_kind -Djava.awt.headless=true -Ddrydock.home="$drydock_home" -Ddrydock.app="$drydock_app" \
  -Ddrydock.user.java.home="$drydock_user_jdk" -Ddrydock.terminal="$drydock_terminal" \
  -Ddrydock.columns="${drydock_columns:-100}" -Ddrydock.rows="${drydock_rows:-24}" ${DRYDOCK_OPTS-} \
  -cp "$drydock_classpath" dev.drydock.cli.Drydock "$@"
