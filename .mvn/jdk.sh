# shellcheck shell=sh
# Finds Java for ./mvnw, ./drydock and start.sh, which source this (POSIX sh). drydock_find_jdk sets JAVA_HOME to the JDK that
# DRYDOCK_JAVA_HOME names, or else to a JDK 25 or newer from JAVA_HOME, PATH or the usual folders. drydock_read_options finds the
# user's options for it.

# What is needed: a JDK; or "Java", which may be without a compiler.
drydock_needs='a JDK'

# Sets drydock_version to the feature version (17, 21, 25 ...) that the `release` file of JDK $1 names; to nothing when $1 is
# no JDK.
drydock_read_version() {
  drydock_version=
  [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 0
  [ "$drydock_needs" = Java ] || [ -x "$1/bin/javac" ] || return 0
  while IFS='=' read -r drydock_key drydock_value; do
    if [ "$drydock_key" = JAVA_VERSION ]; then
      drydock_value=${drydock_value#\"}
      drydock_version=${drydock_value%%[!0-9]*}
      return 0
    fi
  done <"$1/release"
}

# Prints that version.
drydock_jdk_version() {
  drydock_read_version "$1"
  printf '%s' "$drydock_version"
}

# Takes $1 as JAVA_HOME when it is a JDK 25 or newer.
drydock_take_jdk() {
  [ -n "$1" ] || return 1
  drydock_read_version "$1"
  [ -n "$drydock_version" ] && [ "$drydock_version" -ge 25 ] || return 1
  JAVA_HOME=$1
  export JAVA_HOME
}

# Why $1 cannot be used as the JDK.
drydock_jdk_problem() {
  if [ ! -e "$1" ]; then
    echo "$1 does not exist"
  elif [ ! -d "$1" ]; then
    echo "$1 is not a folder"
  elif [ ! -x "$1/bin/java" ]; then
    echo "$1 has no bin/java"
  elif [ "$drydock_needs" != Java ] && [ ! -x "$1/bin/javac" ]; then
    echo "$1 is a JRE: it has no bin/javac"
  else
    drydock_read_version "$1"
    if [ -z "$drydock_version" ]; then
      echo "$1 has no file 'release' that names its version"
    else
      echo "$1 is $drydock_needs $drydock_version"
    fi
  fi
}

# Prints the folder of the Java that the program $1 starts. A script of a version manager is outside that folder, and must be asked.
drydock_home_of() {
  drydock_found=$(readlink -f "$1" 2>/dev/null) || drydock_found=$1
  drydock_found=${drydock_found%/bin/java}
  if [ -r "$drydock_found/release" ]; then
    printf '%s' "$drydock_found"
  else
    "$1" -XshowSettings:properties -version 2>&1 </dev/null | sed -n 's/^ *java\.home = //p'
  fi
}

# Status 1: there is no suitable JDK. Status 2: DRYDOCK_JAVA_HOME is wrong, which has been reported on standard error.
drydock_find_jdk() {
  if [ -n "${DRYDOCK_JAVA_HOME-}" ]; then
    drydock_take_jdk "$DRYDOCK_JAVA_HOME" && return 0
    echo "drydock: DRYDOCK_JAVA_HOME must be the folder of $drydock_needs 25 or newer, but $(drydock_jdk_problem "$DRYDOCK_JAVA_HOME")" >&2
    return 2
  fi
  drydock_take_jdk "${JAVA_HOME-}" && return 0
  drydock_java=$(command -v java 2>/dev/null) || drydock_java=
  if [ -n "$drydock_java" ]; then
    drydock_take_jdk "$(drydock_home_of "$drydock_java")" && return 0
  fi
  for drydock_jdk in /usr/lib/jvm/* /usr/java/* /opt/java/* /opt/jdk* "${HOME-}"/.sdkman/candidates/java/* \
    "${HOME-}"/.jdks/* /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    drydock_take_jdk "$drydock_jdk" && return 0
  done
  return 1
}

# Ends the script when there is no suitable JDK.
drydock_require_jdk() {
  drydock_status=0
  drydock_find_jdk || drydock_status=$?
  [ "$drydock_status" -ne 0 ] || return 0
  [ "$drydock_status" -eq 2 ] || echo "drydock: needs $drydock_needs 25 or newer: install one, or set DRYDOCK_JAVA_HOME to its folder" >&2
  exit 3
}

drydock_newline='
'

# Sets drydock_options to the user's JVM options, one per line, in the order in which Java reads them. $1 are those for the command line.
drydock_read_options() {
  drydock_options=
  set -f
  drydock_add_options "${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} $1 ${_JAVA_OPTIONS-}" ''
  set +f
}

# Adds the words of $1, and of the files of options that they name. $2 has a dot for each enclosing file.
drydock_add_options() {
  drydock_words=$1
  case $1 in
    *[\"\']*) drydock_unquoted=$(printf '%s\n' "$1" | xargs printf '%s\n' 2>/dev/null) && drydock_words=$drydock_unquoted IFS=$drydock_newline ;;
  esac
  for drydock_word in $drydock_words; do
    unset IFS
    drydock_options=$drydock_options$drydock_word$drydock_newline
    case $drydock_word in
      @*) drydock_file=${drydock_word#@} ;;
      -XX:VMOptionsFile=* | -XX:Flags=*) drydock_file=${drydock_word#*=} ;;
      *) continue ;;
    esac
    [ "$2" = .. ] || [ ! -f "$drydock_file" ] || drydock_add_options "$(sed 's/#.*//' <"$drydock_file")" "$2."
  done
  unset IFS
}

# Whether those options choose a garbage collector. Java refuses to start with two.
drydock_user_has_collector() {
  case $drydock_options in
    *+UseSerialGC* | *+UseParallelGC* | *+UseG1GC* | *+UseZGC* | *+UseShenandoahGC* | *+UseEpsilonGC* | *+AggressiveHeap*) return 0 ;;
    *-UseSerialGC* | *-UseParallelGC*) return 0 ;;
  esac
  return 1
}

# Whether they limit the heap.
drydock_user_has_heap() {
  case $drydock_options in
    *-Xmx* | *MaxHeapSize* | *MaxRAM*) return 0 ;;
  esac
  return 1
}

# Huge pages save page faults in a fresh heap, and time in large tables. Java knows this option only on Linux, which needs it only in the
# mode "madvise".
drydock_huge_pages() {
  if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    echo -XX:+UseTransparentHugePages
  fi
}
