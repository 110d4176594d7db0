# shellcheck shell=bash
# Sourced by .ci/run, .ci/quick and .ci/lint, at the top of a checkout: tells what has changed, and what checks it.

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

# test_classes REGEX [PATHSPEC]: prints the files of the classes of tests that contain it.
test_classes() {
  git grep --untracked -lE "$1" -- "${2:-*/src/test/java/*Test.java}" || [ $? = 1 ]
}

# slow_classes [PATHSPEC]
slow_classes() {
  test_classes 'Tag\("(simulation|process|browser|docker)"\)|@WithDocker' "${1-}"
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

# owners_of PATH: prints the groups that own it. A class of tests also belongs to the group that runs it, and any other source file to the
# groups that run the slow tests of its package.
owners_of() {
  local group owned='' file tests=${1/\/src\/main\/java\///src/test/java/}
  if [[ $tests == */src/test/java/* && $1 != *Test.java && -d ${tests%/*} ]]; then
    slow_classes ":(glob)${tests%/*}/*Test.java" | while read -r file; do group_of "$file"; done
  fi
  [[ $1 != */src/test/java/*Test.java ]] || group_of "$1"
  for group in "${groups[@]}"; do
    ! matches "$1" "$group.owns" || { echo "$group"; owned=1; }
  done
  for group in "${groups[@]}"; do
    [[ -n $owned || -z ${table[$group.unowned]-} ]] || echo "$group"
  done
}

# changed_paths COMMIT: prints the paths that differ from it, and the untracked ones. A moved file counts at both places.
changed_paths() {
  { git diff -z --name-only --no-renames "$1" -- && git ls-files -z --others --exclude-standard; } | tr '\0' '\n'
}

# Prints the folders of the modules.
all_modules() {
  sed -n '/\.xml</d; s#.*<module>\(.*\)</module>.*#\1#p' pom.xml
}

# also_tested_in PATH: prints the modules that .ci/tested-in lists for it.
also_tested_in() {
  local pattern modules
  while read -r pattern modules; do
    # shellcheck disable=SC2053 # It is a pattern.
    [[ $pattern == '#'* || $1 != $pattern ]] || echo "${modules// /$'\n'}"
  done <.ci/tested-in
}
