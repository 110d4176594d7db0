# shellcheck shell=sh
# Archives of loaded classes, which make a start several times faster; without one, everything works. Sourced by start.sh (POSIX sh).
#
# Java crashes on a damaged archive, and before 25.0.4 it runs the classes of an ahead-of-time cache even if the jars have changed
# (JDK-8377932). So each of our archives has a file NAME.sum with the checksums of the jars and of itself, which every start compares.
# An empty archive with the right checksums means that this Java cannot make one.

# shellcheck disable=SC2154,SC2034 # start.sh sets and reads them.

# Java uses an ahead-of-time cache only if this option is the same as when the cache was made.
drydock_native=--enable-native-access=ALL-UNNAMED

drydock_cache=${XDG_CACHE_HOME:-${HOME:-/dev/null}/.cache}/drydock

# LoadedClasses.java computes the same for the packages.
drydock_jars=$(LC_ALL=C && cd -- "$drydock_app" && cksum -- *.jar 2>/dev/null | cksum)

# Whether archive $1 is intact, and was made from these jars.
drydock_is_valid() {
  [ -r "$1" ] && [ -r "$1.sum" ] && { read -r drydock_made_from && read -r drydock_content; } <"$1.sum" &&
    [ "$drydock_made_from" = "$drydock_jars" ] && [ "$drydock_content" = "$(cksum <"$1")" ]
}

# Runs the commands whose classes are archived, in a JVM with these options only: the archive must suit later starts with other options.
drydock_train() (
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  exec "$drydock_java" "$@" -Xlog:disable -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Ddrydock.home="$drydock_home" \
    -Ddrydock.app="$drydock_app" -cp "$drydock_classpath" dev.drydock.cli.ClassArchive "$drydock_draft/run" >/dev/null 2>&1 </dev/null
)

# Removes the archives in folder $1 that no start has read for a month. The checksum proves that a file is ours.
drydock_remove_unused() {
  for drydock_sum in "$1"/classes-*.aot.sum "$1"/classes-*.jsa.sum; do
    if [ -n "$(find "${drydock_sum%.sum}" -prune -type f -atime +30 2>/dev/null)" ] &&
      [ "$(sed -n 2p "$drydock_sum")" = "$(cksum <"${drydock_sum%.sum}")" ]; then
      rm -f "${drydock_sum%.sum}" "$drydock_sum"
    fi
  done
}

# Makes $drydock_archive, or fails; "$@" are the user's arguments. The folder beside it keeps others from making it too; one that a killed
# process left behind is ignored after ten minutes.
drydock_make_archive() {
  drydock_draft=$drydock_archive.new
  find "$drydock_draft" -prune -type d -mmin +10 -exec rm -rf {} + 2>/dev/null
  { mkdir -p "${drydock_archive%/*}" && mkdir "$drydock_draft"; } 2>/dev/null || return 1
  trap 'rm -rf "$drydock_draft"; exit 130' INT
  trap 'rm -rf "$drydock_draft"; exit 143' TERM HUP
  case " $* " in
    *' --quiet '*) ;;
    *) echo "Preparing faster starts (once, some seconds) ..." >&2 ;;
  esac
  # Without machine code, because machines with different processors may share a home folder. Without profiles, because Java would
  # be slow to optimise what these short commands hardly use.
  set -- -XX:AOTConfiguration="$drydock_draft/list" "$drydock_native" -XX:+UnlockDiagnosticVMOptions -XX:+IgnoreUnrecognizedVMOptions \
    -XX:-AOTAdapterCaching -XX:-AOTRecordTraining
  { drydock_train "$@" -XX:AOTMode=record && drydock_train "$@" -XX:AOTMode=create -XX:AOTCache="$drydock_draft/classes"; } ||
    rm -f "$drydock_draft/classes"
  drydock_remove_unused "${drydock_archive%/*}"
  {
    touch "$drydock_draft/classes"
    { echo "$drydock_jars" && cksum <"$drydock_draft/classes"; } >"$drydock_draft/sum"
    sync "$drydock_draft/classes" "$drydock_draft/sum"
    mv -f "$drydock_draft/classes" "$drydock_archive" && mv -f "$drydock_draft/sum" "$drydock_archive.sum"
  } 2>/dev/null
  rm -rf "$drydock_draft"
  trap - INT TERM HUP
  drydock_is_valid "$drydock_archive"
}

# Sets drydock_archive to a valid archive; or fails, and sets it to the file to make. That is beside the jars or, if their folder is
# read-only, in the user's cache. It is an ahead-of-time cache, which starts faster than a .jsa file. Packages cannot carry one,
# because it has other bytes in every build.
drydock_find_archive() {
  drydock_build=
  [ ! -r "$drydock_app/built" ] || read -r drydock_build <"$drydock_app/built" || :
  drydock_release=$(cksum <"${drydock_java%/bin/java}/release")
  drydock_archive=$drydock_app/classes-${drydock_build:-0}-${drydock_release%% *}.jsa
  drydock_is_valid "$drydock_archive" && return
  drydock_archive=${drydock_archive%.jsa}.aot
  drydock_is_valid "$drydock_archive" && return
  [ ! -w "$drydock_app" ] || return 1
  drydock_archive=$drydock_cache/${drydock_archive##*/}
  drydock_is_valid "$drydock_archive"
}

# Sets drydock_sharing to the option for our archive, which is made if necessary, or to nothing; "$@" are the user's arguments. Java cannot
# use an ahead-of-time cache with Spark, and refuses to start with one beside any other option for sharing classes.
drydock_choose_archive() {
  drydock_sharing=
  case "$drydock_options${drydock_for_spark:+ --engine=spark}" in
    *-XX:AOTCache* | *-XX:AOTMode* | *-XX:AOTConfiguration* | *SharedArchive* | *ArchiveClassesAtExit* | *-Xshare:dump*) return ;;
    *-Xshare* | *ClassList* | *--engine=spark) drydock_find_archive && [ "${drydock_archive##*.}" = jsa ] || return ;;
    *) drydock_find_archive || drydock_make_archive "$@" || return ;;
  esac
  [ -s "$drydock_archive" ] || return
  case $drydock_archive in
    *.jsa) drydock_sharing=-XX:SharedArchiveFile=$drydock_archive ;;
    *) drydock_sharing=-XX:AOTCache=$drydock_archive ;;
  esac
}

# Adds option $2 for this JVM, and to each variable that contains $1, since the JVMs that Drydock starts read those too.
drydock_add_beside() {
  drydock_last="$drydock_last $2"
  case ${JAVA_TOOL_OPTIONS-} in *"$1"*) JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS $2" ;; esac
  case ${JDK_JAVA_OPTIONS-} in *"$1"*) JDK_JAVA_OPTIONS="$JDK_JAVA_OPTIONS $2" ;; esac
  case ${_JAVA_OPTIONS-} in *"$1"*) _JAVA_OPTIONS="$_JAVA_OPTIONS $2" ;; esac
}

# Guards an archive that the user's options name. Java writes it after this script has ended, so it can have no file of checksums. But an
# archive stores its class path, which therefore gets a last entry that does not exist and is named after the jars' checksum. Java itself
# finds damage, but may then refuse to start. So the first start with these bytes is tried, and recorded in the empty file $drydock_tried.
drydock_guard_user_archive() {
  drydock_tried=
  drydock_mark=/made-from-${drydock_jars%% *}-jars
  case $drydock_options in
    *-XX:AOTCacheOutput=* | *-XX:AOTMode=record* | *-XX:AOTMode=create* | *-XX:ArchiveClassesAtExit=* | *-Xshare:dump* | *+AutoCreateShared*)
      drydock_classpath=$drydock_classpath:$drydock_app$drydock_mark
      return
      ;;
    *-XX:AOTCache=*) set -- -XX:AOTCache= -XX:AOTMode=off -XX:AOTCacheOutput ;;
    *-XX:SharedArchiveFile=*) set -- -XX:SharedArchiveFile= -Xshare:off -XX:ArchiveClassesAtExit ;;
    *) return ;;
  esac
  drydock_named=${drydock_options##*"$1"}
  drydock_named=${drydock_named%%"$drydock_newline"*}
  # Of BASE:TOP, the second has our classes.
  [ -e "$drydock_named" ] || drydock_named=${drydock_named##*:}
  drydock_to_use=$1 drydock_to_refuse=$2 drydock_to_make=$3
  if LC_ALL=C grep -qsF -e "$drydock_mark" -- "$drydock_named"; then
    drydock_add_beside "$drydock_to_use" -XX:+VerifySharedSpaces
    drydock_content=$(cksum <"$drydock_named")
    drydock_tried=$drydock_cache/tried-${drydock_content%% *}
    [ ! -f "$drydock_tried" ] || drydock_has_run=yes
  else
    drydock_refuse_user_archive
  fi
}

drydock_refuse_user_archive() {
  echo "drydock: starting without $drydock_named, which is missing, damaged or made from other jars; make it again with $drydock_to_make" >&2
  drydock_add_beside "$drydock_to_use" "$drydock_to_refuse"
}
