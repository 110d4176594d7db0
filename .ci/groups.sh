# shellcheck shell=bash
# Sourced by .ci/run and .ci/quick, at the top of a checkout: reads .ci/groups.

# The groups in the order of the file, and the values of each key as table[GROUP.KEY].
groups=()
declare -A table=()

read_groups() {
  local key values section
  while read -r key values; do
    case $key in
      '' | '#'*) ;;
      '['*) section=${key//[][]/} && groups+=("$section") ;;
      owns-like) table[$section.owns]+="${table[$values.owns]}" ;;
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

# owners_of PATH: prints the groups that own it. A class of tests also belongs to the group that runs it.
owners_of() {
  local group owned=
  [[ $1 != */src/test/java/*Test.java ]] || group_of "$1"
  for group in "${groups[@]}"; do
    ! matches "$1" "$group.owns" || { echo "$group"; owned=1; }
  done
  for group in "${groups[@]}"; do
    [[ -n $owned || -z ${table[$group.unowned]-} ]] || echo "$group"
  done
}
