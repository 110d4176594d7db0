# shellcheck shell=bash
# Sourced by .ci/quick: decides which groups a change calls for, and which of them fit the budget. It reads no clock and no date, so the
# same commits and the same passes give the same choice.
# shellcheck disable=SC2034,SC2154 # groups.sh sets the variables that it reads, and .ci/quick reads those that it sets.

# The lines that have changed in each group's paths, since the commit that count_changes was given.
declare -A changed_lines=()

# The result of select_groups: what runs, the classes that run whatever their tags, and what was called for but does not fit.
chosen=()
changed_tests=()
left_out=()
# The chosen group that the change does not call for, if time was left.
oldest=

is_ancestor() {
  git merge-base --is-ancestor "$1" HEAD 2>/dev/null
}

# changes COMMIT: prints the number of changed lines and the path, each ended by a zero byte. A moved file counts at both places.
changes() {
  git diff -z --numstat --no-renames "$1" HEAD | sed -zE 's/^-\t-/1\t0/'
}

# owners PATH: sets the array "owning".
owners() {
  local group
  owning=()
  case $1 in
    */src/*) ;;
    pom.xml | */pom.xml | scenarios/packages/*.xml | mvnw | .mvn/* | .ci/*)
      # Its own owners come twice, and so are chosen first.
      [[ $1 == *.md ]] || owning=("${groups[@]}")
      ;;
  esac
  for group in "${groups[@]}"; do
    ! matches "$1" "$group.owns" || owning+=("$group")
  done
  [ ${#owning[@]} = 0 ] || return 0
  for group in "${groups[@]}"; do
    [ -z "${table[$group.unowned]-}" ] || owning+=("$group")
  done
}

count_changes() {
  local added removed path group owning
  changed_lines=()
  while IFS=$'\t' read -r -d '' added removed path; do
    owners "$path"
    for group in "${owning[@]}"; do
      # A change of the mode has no lines.
      changed_lines[$group]=$((${changed_lines[$group]-0} + (added + removed > 0 ? added + removed : 1)))
    done
  done < <(changes "$1")
}

# passed_since GROUP: it has passed on an ancestor of HEAD, and nothing that it owns has changed since.
passed_since() {
  local commit
  read -r _ commit < <(last_pass "$1")
  [ -n "$commit" ] && is_ancestor "$commit" && (
    count_changes "$commit"
    [ -z "${changed_lines[$1]-}" ]
  )
}

# cost GROUP...: prints their seconds, with the builds that they share.
cost() {
  local group needed='' sum=0
  for group in "$@"; do
    sum=$((sum + ${table[$group.seconds]-0}))
    needed+=${table[$group.needs]-}
  done
  if is_among packages "$needed"; then
    sum=$((sum + ${table[builds.packages]}))
  elif is_among page "$needed"; then
    sum=$((sum + ${table[builds.page]}))
  fi
  echo "$sum"
}

fits() {
  [ "$(cost "${chosen[@]}" "$1")" -le "${table[budget.seconds]}" ]
}

# called_for BASE: prints the groups that own a changed path and have not passed since, most changed lines first.
called_for() {
  local group
  [ -z "$1" ] || count_changes "$1"
  for group in "${groups[@]:1}"; do
    if [[ -z $1 || -n ${changed_lines[$group]-} ]]; then
      # Without a base, no earlier pass is trusted.
      [ -n "$1" ] && passed_since "$group" || echo "${changed_lines[$group]-0} $group"
    fi
  done | sort -s -k1,1nr | cut -d' ' -f2
}

# Adds the group whose last pass is oldest, of those that fit.
add_oldest() {
  local group
  while read -r _ group; do
    if ! is_among "$group" "${chosen[*]}" && fits "$group"; then
      chosen+=("$group")
      oldest=$group
      return
    fi
  done < <(for group in "${groups[@]:1}"; do
    echo "$(last_pass "$group" | cut -d' ' -f1) $group"
  done | sort -s -k1,1n)
}

is_only_markdown() {
  [ -n "$(git diff --name-only "$1" HEAD -- '*.md')" ] && git diff --quiet --no-renames "$1" HEAD -- ':!*.md'
}

# select_groups BASE: with an empty base, every group is called for.
select_groups() {
  local group
  if [ -n "$1" ] && is_only_markdown "$1"; then
    mapfile -t changed_tests < <(test_classes '\.md"|Page\.DOCS')
    # Scripts read some pages too.
    mapfile -t left_out < <(called_for "$1" | while read -r group; do [ -z "${table[$group.checks]-}" ] || echo "$group"; done)
    return
  fi
  chosen=(always)
  while read -r group; do
    if fits "$group"; then
      chosen+=("$group")
    else
      left_out+=("$group")
    fi
  done < <(called_for "$1")
  [ ${#left_out[@]} -gt 0 ] || add_oldest
  # The quick tests of a class run in any case, and a class that was only moved has not changed.
  [ -z "$1" ] || mapfile -t changed_tests < <(git diff --name-only -M100% --diff-filter=AM "$1" HEAD -- '*/src/test/java/*Test.java' |
    grep -Fxf <(slow_classes && long_classes))
}
