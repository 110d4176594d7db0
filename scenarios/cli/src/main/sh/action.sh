#!/usr/bin/env bash
# The steps of action.yml, which GitHub runs:
#
#   action.sh java   sets the outputs "home", a JDK 25 or newer or nothing, and "libraries", a key for the cache
#   action.sh run    runs Drydock with $DRYDOCK_ARGUMENTS in $DRYDOCK_FOLDER, and ends with its exit status
set -euo pipefail

home=$(CDPATH='' cd -- "$(dirname -- "$0")/../../../../.." && pwd -P)

find_java() {
  # Runners name the installed JDKs in variables such as JAVA_HOME_21_X64.
  local version folder
  DRYDOCK_JAVA_HOME=
  while read -r version folder; do
    if [ -z "$DRYDOCK_JAVA_HOME" ] && [ "$version" -ge 25 ] && [ -x "$folder/bin/javac" ]; then
      DRYDOCK_JAVA_HOME=$folder
    fi
  done < <(env | sed -n 's/^JAVA_HOME_\([0-9][0-9]*\)_[A-Za-z0-9]*=/\1 /p' | sort -rn)
  # shellcheck source=.mvn/jdk.sh
  . "$home/.mvn/jdk.sh"
  drydock_find_jdk || JAVA_HOME=
  {
    echo "home=$JAVA_HOME"
    echo "libraries=$(cksum <"$home/pom.xml" | tr ' ' '-')"
  } >>"$GITHUB_OUTPUT"
}

# Sets "words" to the arguments, split as a shell does; nothing that they contain is run. The current word is kept twice: as text, and
# as a pattern in which only the wildcards outside quotes are special.
read_words() {
  local LC_ALL=C rest=$DRYDOCK_ARGUMENTS$'\n' letter quote='' begun='' wild='' text='' pattern=''
  words=()
  while [ -n "$rest" ]; do
    letter=${rest:0:1}
    rest=${rest:1}
    case $quote$letter in
      \' | \") quote=$letter begun=1 ;;
      \'\' | \"\") quote= ;;
      \\ | \"\\) add_escaped ;;
      [[:space:]]) end_word ;;
      '*' | '?' | '[' | ']') text+=$letter pattern+=$letter begun=1 wild=1 ;;
      *) add_letter "$letter" ;;
    esac
  done
  if [ -n "$quote" ]; then
    echo "drydock: each quote in the action's 'arguments' must be closed, but a $quote is open in: $DRYDOCK_ARGUMENTS" >&2
    return 2
  fi
  end_word
}

add_letter() {
  case $1 in
    '*' | '?' | '[' | ']' | \\) pattern+=\\ ;;
  esac
  text+=$1 pattern+=$1 begun=1
}

# Reads what follows a backslash.
add_escaped() {
  case $quote${rest:0:1} in
    $'\n' | \"$'\n') ;;
    \"[!\"\\\$\`]) add_letter \\ && return ;;
    *) add_letter "${rest:0:1}" ;;
  esac
  rest=${rest:1}
}

# Adds the files that the word matches, or else the word.
end_word() {
  local file matched=''
  if [ -n "$wild" ]; then
    while IFS= read -r file; do
      words+=("$file") matched=1
    done < <(compgen -G "$pattern" | LC_ALL=C sort)
  fi
  [ -z "$begun" ] || [ -n "$matched" ] || words+=("$text")
  begun='' wild='' text='' pattern=''
}

# Sets "file" to the JUnit file: the one that the arguments name, or else that of the input, for commands that write one.
choose_junit() {
  local i
  for ((i = 0; i < ${#words[@]}; i++)); do
    case ${words[i]} in
      --) break ;;
      --junit) file=${words[i + 1]-} && return ;;
      --junit=*) file=${words[i]#*=} && return ;;
    esac
  done
  case "${words[0]-} ${words[1]-}" in
    'live clean') ;;
    run\ * | compare\ * | live\ * | lint\ * | check\ *) file=$DRYDOCK_JUNIT ;;
  esac
  [ -z "$file" ] || words=("${words[@]:0:i}" --junit "$file" "${words[@]:i}")
}

run() {
  cd -- "$DRYDOCK_FOLDER"
  local file=''
  read_words
  choose_junit

  local output status=0
  output=$(mktemp)
  "$home/drydock" "${words[@]}" 2>&1 | tee "$output" || status=${PIPESTATUS[0]}

  {
    echo "### drydock ${words[0]-}: exit status $status"
    echo
    # GitHub shows at most 1 MiB. A fence of tildes this long is in no output.
    echo '~~~~~~~~~~~~text'
    tail -c 900000 "$output"
    echo
    echo '~~~~~~~~~~~~'
  } >>"$GITHUB_STEP_SUMMARY"
  rm -f "$output"

  echo "status=$status" >>"$GITHUB_OUTPUT"
  if [ -n "$file" ] && [ -f "$file" ]; then
    case $file in
      /*) ;;
      *) file=${DRYDOCK_FOLDER%/}/$file ;;
    esac
    echo "junit=${file#./}" >>"$GITHUB_OUTPUT"
  fi
  return "$status"
}

case ${1-} in
  java) find_java ;;
  run) run ;;
  *) echo "usage: action.sh java|run" >&2 && exit 2 ;;
esac
