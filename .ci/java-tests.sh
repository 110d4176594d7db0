# shellcheck shell=bash
# Sourced by .ci/run: the README's test command, and the tests in Java that it leaves out.
# shellcheck disable=SC2154,SC2317 # .ci/run sets the variables, and functions are called by name.

# These tests must not run beside the scripts' live runs, and some need the lab page.
outside_tags='process | browser | docker'

# maven_tests SUFFIX OPTION...: the suffix keeps the reports and temporary files of builds apart, which run beside each other.
# The page is the one that was built before. Tests that stop a program need signals, which a caller may have turned off.
# Other lanes keep the second core busy, so a second JVM for a module would only warm up a second time.
maven_tests() {
  env --default-signal MAVEN_OPTS="$short_lived" ./mvnw -B -ntp verify -fae -Pall -Dskip.products=true "$compiled" "${@:2}" \
    "-Dsurefire.reportNameSuffix=$1" "-DtempDir=surefire-$1" -Dtest.forks=1
}

# In a whole run, the tests tagged "simulation" share the warm JVMs of the quick ones.
readme_command() {
  if [ "$whole" = 1 ]; then
    maven_tests first "-Dexcluded.test.groups=long | timed | $outside_tags"
  else
    ./mvnw -B -ntp verify "$compiled"
  fi
}

# tests_of SUFFIX OPTION... <FILES: only these classes, in their modules.
tests_of() {
  local files
  files=$(cat)
  # shellcheck disable=SC2001
  maven_tests "$@" -pl "$(sed 's#/src/test/java/.*##' <<<"$files" | sort -u | paste -sd,)" -am -Dsurefire.failIfNoSpecifiedTests=false \
    "-Dtest=$(sed 's#.*/src/test/java/##' <<<"$files" | paste -sd,)"
}

# Prints the slow classes of the chosen groups.
classes_of_groups() {
  local file
  slow_classes | while read -r file; do
    ! is_among "$(group_of "$file")" "${given_groups[*]}" || echo "$file"
  done
}

tests_of_groups() {
  classes_of_groups | tests_of slow "-Dgroups=simulation | $outside_tags"
}

# Prints the classes that this run leaves out.
left_out_classes() {
  ! is_among browser "$left_out" || test_classes 'Tag\("browser"\)' '*/src/test/java/*BrowserTest.java'
}

# Naming the classes saves a JVM for each module without such tests, and the loading of all other classes.
outside_tests() {
  test_classes "Tag\(\"(${outside_tags// /})\"\)|@WithDocker" | grep -vxFf <(left_out_classes) |
    tests_of slow "-Dgroups=$outside_tags" -Dforbiddenapis.skip
}

# No tag is left out, but the seeds stay fixed, as they would not with -Plong.
given_classes() {
  printf '%s\n' "${given_tests[@]}" | tests_of given -Dexcluded.test.groups=none
}

# One class of long searches, because all of them would take longer than the rest of CI. The same files always choose the same class.
long_class() {
  local classes
  mapfile -t classes < <(long_classes)
  echo "${classes[$(by_files ${#classes[@]})]}"
}

# With 2 % of its tries, each class takes at most a minute.
long_tests() {
  long_class | tests_of long -Dgroups=long -Dexcluded.test.groups=none -Dforbiddenapis.skip \
    "-Dsurefire.jvm.args=@$PWD/.mvn/jvm.config -Xmx1g -Ddrydock.long.percent=2"
}

one_long_class() {
  [ "$whole" = 0 ] || part "the long searches of $(long_class | sed 's#/src/.*/# #; s#\.java$##')" long_tests
}

java_tests() {
  if [ "$whole" = 1 ]; then
    part "tests with processes, browsers or Docker" outside_tests
    [ -z "$(left_out_classes)" ] || leave_out "tests of the pages in a browser [browser]"
    return
  fi
  [ -z "$(classes_of_groups)" ] || part "tests with many trials, processes, browsers or Docker" tests_of_groups
  [ ${#given_tests[@]} = 0 ] || part "all tests of the given classes" given_classes
}

require_tests_ran() {
  local files=()
  [ "$whole" = 1 ] || mapfile -t files < <(classes_of_groups)
  files+=("${given_tests[@]}")
  [[ $whole == 0 && ${#files[@]} == 0 ]] || part "no other test was left out" env LEFT_OUT="$(left_out_classes | xargs)" .ci/tests-ran "${files[@]}"
}
