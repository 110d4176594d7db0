# shellcheck shell=bash
# Sourced by .ci/run and .ci/quick, at the top of a checkout: reads .ci/groups, and remembers which groups have passed in this clone.

# The groups in the order of the file, and the values of each key as table[GROUP.KEY].
groups=()
declare -A table=()

read_groups() {
  local key values section
  while read -r key values; do
    case $key in
      '' | '#'*) ;;
      '[budget]' | '[builds]') section=${key//[][]/} ;;
      '['*) section=${key//[][]/} && groups+=("$section") ;;
      owns-like) table[$section.owns]+="${table[$values.owns]}" ;;
      seconds | verify | page | packages) table[$section.$key]=$values ;;
      owns | checks | tests | needs | unowned) table[$section.$key]+=" $values" ;;
      *)
        echo ".ci/groups: a line must begin with one of the keys that the file lists at its top, not with '$key'" >&2
        exit 2
        ;;
    esac
  done <.ci/groups
}
read_groups

# Prints a text in lines of at most 80 columns.
say() {
  echo "$1" | fold -s -w 80 | sed 's/ $//'
}

# Prints the comment at the top of the running script.
print_help() {
  sed -n '2,/^[^#]/{/^# shellcheck/d; s/^# \?//p}' ".ci/${0##*/}"
}

# is_among WORD WORDS
is_among() {
  [[ " $2 " == *" $1 "* ]]
}

# matches PATH GROUP.KEY: one of the key's patterns matches the path.
matches() {
  local - pattern
  set -f
  for pattern in ${table[$2]-}; do
    # shellcheck disable=SC2053 # It is a pattern.
    [[ $1 != $pattern ]] || return 0
  done
  return 1
}

# test_classes REGEX: prints the files of the classes of tests that contain it.
test_classes() {
  git grep --untracked -lE "$1" -- '*/src/test/java/*Test.java' || [ $? = 1 ]
}

slow_classes() {
  test_classes 'Tag\("(simulation|process|browser|docker)"\)|@WithDocker'
}

long_classes() {
  test_classes 'Tag\("long"\)'
}

# group_of CLASS: prints the group that runs this file's slow tests, if there is one.
group_of() {
  local group
  for group in "${groups[@]}"; do
    ! matches "$1" "$group.tests" || { echo "$group"; return; }
  done
}

# Lines of a commit and what passed on it, oldest first: a group, or "all".
passes_file() {
  git rev-parse --git-path drydock-passes
}

# record_pass COMMIT NAME...
record_pass() {
  local name
  for name in "${@:2}"; do
    echo "$1 $name"
  done >>"$(passes_file)"
}

# last_pass NAME: prints the number of the line and the commit of its last pass, or "0".
last_pass() {
  awk -v name="$1" '$2 == name { last = NR " " $1 } END { print last ? last : 0 }' "$(passes_file)" 2>/dev/null || echo 0
}
