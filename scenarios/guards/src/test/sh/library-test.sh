#!/usr/bin/env bash
# Uses Drydock's artifacts as other projects do: from the Maven repository of an unpacked package, and then from this clone. Maven
# gets a local repository without dev.drydock, which shares all other libraries with the user's.
#
#   ./mvnw package -Ppackages -Dmaven.test.skip
#   scenarios/guards/src/test/sh/library-test.sh [GIT-URL]
#
# With a URL, such as "file://$PWD", a fresh clone of it takes the place of this one. That costs a whole build.
usual_java=${JAVA_HOME-}
# shellcheck source=scenarios/guards/src/test/sh/shipped.sh
. "$(dirname "$0")/shipped.sh"
export JAVA_HOME LC_ALL=C.UTF-8

mv "$package" "$work/größer & 100% gedacht"
package="$work/größer & 100% gedacht"
PATH=$package/bin:$PATH
version=$(basename "$package"/repository/dev/drydock/drydock-bom/*)
url=file://$work/größer%20%26%20100%25%20gedacht/repository

kept=$work/local/dev/drydock
mkdir -p "$work/local/dev"
for each in "$HOME"/.m2/repository/* "$HOME"/.m2/repository/dev/*; do
  [[ $each == */dev || $each == */dev/drydock || ! -e $each ]] || ln -s "$each" "$work/local/${each#"$HOME"/.m2/repository/}"
done
# Each build here is over in seconds, and so are its tests.
export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -DargLine=-XX:TieredStopAtLevel=1 ${MAVEN_OPTS-} -Dmaven.repo.local=$work/local"

maven() {
  "$top/mvnw" -B -ntp --strict-checksums "$@"
}

# The machine's own Maven with the machine's own Java, which may be too old for the project.
usual_maven() {
  if command -v mvn >/dev/null; then
    JAVA_HOME=$usual_java mvn -B -ntp --strict-checksums "$@"
  else
    maven "$@"
  fi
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
    <maven.compiler.release>25</maven.compiler.release>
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
        <version>3.7.0</version>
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

# The start of the pom in docs/java.md, with this package's repository.
as_in_the_manual() {
  blocks xml "$top/docs/java.md" | sed "s|<url>.*</url>|<url>$url</url>|"
}

# Writes the jars of a scope into the file class-path.
class_path() {
  ends 0 maven org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath -Dmdep.outputFile=class-path -DincludeScope="$1" "${@:2}"
}

echo "a new protocol, after Maven has looked for the package in vain"
ends 0 drydock new protocol chain-replication
! grep -q 'delete\|install' "$work/out" || fail "a package needs no further step"
cd chain-replication
mv "$package" "$work/moved"
ends 1 usual_maven validate
prints 'Could not find artifact dev.drydock:drydock-bom.* in drydock .file:'
# Maven makes the folder that it misses.
rm -rf "$package"
mv "$work/moved" "$package"
ends 0 usual_maven package
prints 'Tests run: [1-9][0-9]+, Failures: 0, Errors: 0, Skipped: 0$'
ends 0 drydock run scenario.yaml --plugin target/chain-replication.jar --trials 1 --no-report --quiet
printf '%s\n' 'write n1 x=1' deliver 'entry 1' >"$work/play"
ends 0 drydock play chain-replication --plugin target/chain-replication.jar <"$work/play"
prints 'Copy after=0 commands=1 committed=0' 'n1 commits up to entry 1: it is durable on a majority' 'n1 applies x=1'
sed -i 's/\[25,)/[999,)/' pom.xml
ends 1 usual_maven validate
prints 'ERROR.*This project needs a JDK 25 or newer'

echo "a new policy, and the libraries of its tests"
cd ..
ends 0 drydock new policy least-busy
! grep -q delete "$work/out" || fail "the local repository has the same build"
cd least-busy
class_path test package
prints 'Tests run: [1-9][0-9]*, Failures: 0, Errors: 0, Skipped: 0$'
ends 0 drydock run scenario.yaml --plugin target/least-busy.jar --trials 1 --no-report --quiet
tr : '\n' <class-path >"$work/out"
prints drydock-junit drydock-scenarios-core
# Jackson 3 uses the annotations of Jackson 2.
! grep -v jackson-annotations "$work/out" | grep -E 'netty|docker-java|guava|bouncycastle|picocli|com/fasterxml' ||
  fail "drydock-junit must not bring these"
echo "       drydock-junit with all its libraries and JUnit: $(tr '\n' '\0' <"$work/out" | xargs -0 cat | wc -c | awk '{ printf "%.1f", $1 / 1e6 }') MB"
for kind in sources:java javadoc:html; do
  ends 0 unzip -l "$package/repository/dev/drydock/drydock-contract/$version/drydock-contract-$version-${kind%:*}.jar"
  prints "dev/drydock/protocol/Effects.${kind#*:}"
done

echo "the programs of docs/java.md"
project snippets < <(as_in_the_manual)
blocks java "$top/docs/java.md" src/main/java
mv src/main/java/*Test.java src/test/java
ends 0 maven test
prints 'Tests run: 2, Failures: 0, Errors: 0, Skipped: 0$'

echo "a project that was written for 0.3.0"
project released < <(as_in_the_manual | sed 's/drydock-scenarios-core/drydock-scenarios/')
cp "$top"/scenarios/guards/src/test/resources/manual-0.3.0/*.java src/main/java
class_path runtime compile
java=("$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "target/classes:$(cat class-path)")
program() {
  "${java[@]}" "$@"
}
scenario=$package/scenarios/library/raft/leader-partition.yaml
for each in 'Simulate:seed 3: .*HELD' Check:BROKEN 'Search:^# Election Safety: n' 'Compare:two-choices +p99' 'Scenarios:[0-9] ms$' Trace:n1; do
  ends 0 program "${each%%:*}" "$scenario"
  prints "${each#*:}"
done
ends 0 program dev.drydock.cli.Drydock run "$scenario" --trials 1 --no-report
prints linearizable

echo "the former names of the artifacts"
project former-names < <(
  as_in_the_manual | sed '/<.repositories>/q'
  echo '<dependencies>'
  for each in "$top"/scenarios/packages/former-names/*.xml; do
    echo "<dependency><groupId>dev.drydock</groupId><artifactId>$(basename "$each" .xml)</artifactId><version>0.1.0-SNAPSHOT</version></dependency>"
  done
  echo '</dependencies>'
)
echo 'class Names { Object raft = new dev.drydock.raft.RaftProvider(); Class<?> main = dev.drydock.cli.Drydock.class; }' >src/main/java/Names.java
ends 0 maven compile

echo "another build in the local repository"
cd "$work"
echo other >>"$kept/drydock-sim-core/$version/drydock-sim-core-$version.jar"
ends 0 drydock new policy after-another
prints "First delete the folder $kept:"

echo "a new policy from ${1:-this clone}, by the commands that it prints, with the README's example as its test"
rm -r "$kept"
clone=$top
if [ $# -gt 0 ]; then
  clone=$work/clone
  ends 0 git clone -q --depth 1 "$1" "$clone"
fi
ends 0 "$clone/drydock" new policy from-clone
install=$(grep -m 1 '^  ' "$work/out")
grep -qF -- "./mvnw -q ${install#* -q }" "$top/docs/java.md" || fail "docs/java.md must have the same command"
# The libraries have other paths in this local repository, for which Maven would compile this clone again while other tests use it.
compiled=
[ "$clone" != "$top" ] || compiled=-Dmaven.main.skip=true
MAVEN_OPTS="$MAVEN_OPTS $compiled" ends 0 sh -c "$install"
cd from-clone
# The generated tests have run above, in least-busy.
rm -r src/test/java/*
blocks yaml "$clone/README.md" >crash.yaml
outage=$(sed -n 's/^The longest outage for users was \([0-9.]*\) s .*/\1/p' "$clone/README.md")
[ -n "$outage" ] || fail "the README's answer must give the outage in seconds"
cat >src/test/java/ReadmeTest.java <<JAVA
class ReadmeTest {
    @dev.drydock.junit.Scenario("crash.yaml")
    void givesTheAnswer(dev.drydock.junit.ScenarioResult result) {
        org.junit.jupiter.api.Assertions.assertEquals($outage, result.time("outage.requests").toNanos() / 1e9, 0.005);
    }
}
JAVA
ends 0 maven package
prints 'Tests run: 1, Failures: 0, Errors: 0, Skipped: 0$'
ends 0 "$clone/drydock" run scenario.yaml --plugin target/from-clone.jar --trials 1 --no-report
prints from-clone

echo "the profile that adds Javadoc for a public repository, in the smallest module"
cd "$top"
rm -f benchmarks/turns/target/*-javadoc.jar
ends 0 maven package -Dmaven.test.skip -Dmaven.main.skip -Pjavadoc -pl benchmarks/turns
[ -s "benchmarks/turns/target/drydock-turns-$version-javadoc.jar" ] || fail "it must write a jar"

echo "library: all is well"
