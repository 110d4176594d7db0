# shellcheck shell=bash
# Sourced after shipped.sh: makes `drydock` run its commands in one JVM with the package's jars, because each start costs seconds.
# That JVM keeps its first folder and environment, has no standard input, and ends with the script. `env drydock` starts a real process.
# shellcheck disable=SC2154 # shipped.sh sets the variables.

"$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -proc:none -cp "$package/lib/*" -d "$work/one-jvm" \
  "$top/scenarios/cli/src/test/java/dev/drydock/cli/CommandLoop.java"
coproc one_jvm {
  LC_ALL=C.UTF-8 exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.awt.headless=true \
    -Ddrydock.home="$package" -Ddrydock.app="$package/lib" -Ddrydock.columns="$COLUMNS" -cp "$work/one-jvm:$package/lib/*" \
    dev.drydock.cli.CommandLoop "$work/one-jvm.out" "$work/one-jvm.err"
}

drydock() {
  local IFS=$'\t' status
  if ! { [ -n "${one_jvm[1]-}" ] && printf '%s\n' "$*" >&"${one_jvm[1]}" && read -r status <&"${one_jvm[0]}"; }; then
    echo "the JVM that runs the commands has ended" >&2
    # No command has this status.
    status=99
  fi
  cat "$work/one-jvm.out"
  cat "$work/one-jvm.err" >&2
  return "$status"
}
