#!/usr/bin/env bash
# Uses Drydock's artifacts as other projects do, outside the checkout: new projects for a protocol and a policy, the former
# names, and the snippets of docs/java.md as they are. The artifacts go to a Maven repository of its own.
set -euo pipefail
cd "$(dirname "$0")/../../../../.."
top=$PWD
# shellcheck source=.mvn/jdk.sh
. .mvn/jdk.sh
drydock_find_jdk
export JAVA_HOME
# Each build here is over in seconds.
export MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS-}"

work=$(mktemp -d "${TMPDIR:-/tmp}/drydock library.XXXXXX")
trap 'rm -rf "$work"' EXIT

maven() {
  "$top/mvnw" -B -ntp -q "-Dmaven.repo.local=$work/repository" "-Dmaven.repo.local.tail=$HOME/.m2/repository" "$@" >"$work/log" 2>&1 || {
    cat "$work/log" >&2
    echo "failed in $PWD: mvn $*" >&2
    return 1
  }
}

passed() {
  printf 'ok  %s (after %d s)\n' "$1" $SECONDS
}

# A project whose dependencies come from standard input.
project() {
  mkdir -p "$work/$1/src/main/java" "$work/$1/src/test/java"
  cd "$work/$1"
  {
    cat <<POM
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>outside</groupId>
  <artifactId>$1</artifactId>
  <version>1</version>
  <properties>
    <maven.compiler.release>21</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
POM
    cat
    cat <<POM
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
      </plugin>
    </plugins>
  </build>
</project>
POM
  } >pom.xml
}

# The code blocks of a language in a page, each into a file that is named after its class; or the first one, to standard output.
blocks() {
  awk -v language="$1" -v folder="${3-}" '
    $0 == "```" && inside { inside = 0; if (folder == "") exit; else if (file != "") { printf "%s", text >file; close(file) } }
    inside { text = text $0 "\n"; if (folder == "") print; else if (match($0, /^(public )?class [A-Za-z]+/)) {
      n = split(substr($0, RSTART, RLENGTH), word, " "); file = folder "/" word[n] ".java" } }
    $0 == "```" language { inside = 1; text = ""; file = "" }' "$2"
}

# As ./drydock builds, so that what it has compiled is used again.
maven install -Dmaven.test.skip -Dskip.products=true -Pjavadoc -pl '!benchmarks,!scenarios/lab'
[ -n "$(find "$work/repository" -name 'drydock-sim-core-*-javadoc.jar')" ]
passed "installed the artifacts, with their Javadoc"

cd "$work"
"$top/drydock" new protocol chain-replication >/dev/null
"$top/drydock" new policy least-busy >/dev/null
for name in chain-replication least-busy; do
  cd "$work/$name"
  maven package
  "$top/drydock" run scenario.yaml --plugin "target/$name.jar" --trials 1 --no-report --quiet
  passed "drydock new: $name passes its tests and runs as a plug-in"
done

project former-names <<POM
  <dependencies>
    <dependency>
      <groupId>dev.drydock</groupId>
      <artifactId>raft</artifactId>
      <version>0.1.0-SNAPSHOT</version>
    </dependency>
  </dependencies>
POM
cat >src/main/java/Name.java <<JAVA
class Name {
    static final String OF_RAFT = new dev.drydock.raft.RaftProvider().name();
}
JAVA
maven compile
passed "the former names of the artifacts"

project snippets < <(blocks xml "$top/docs/java.md")
blocks java "$top/docs/java.md" src/main/java
mv src/main/java/*Test.java src/test/java
maven test
grep -q 'tests="2" errors="0" skipped="0" failures="0"' target/surefire-reports/TEST-LeaderCrashTest.xml
passed "the snippets of docs/java.md"
