#!/usr/bin/env bash
# Counts the verdicts of drydock bench about benchmarks with a known slowdown, for docs/regressions.md.
#
#   detection-rates.sh STEADY RARE COMPARISONS
#
# The new build does STEADY percent more work in every operation, and RARE percent more in all, in one operation of many. Needs jq and
# JAVA_HOME. DRYDOCK names another program than that of this checkout.
set -euo pipefail

home=$(cd "$(dirname "$0")/../../../.." && pwd)
usage="usage: detection-rates.sh STEADY RARE COMPARISONS"
steady=${1:?$usage} rare=${2:?$usage} comparisons=${3:?$usage}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

(cd "$home" && ./mvnw -q -B -pl benchmarks/turns dependency:copy-dependencies -DincludeScope=provided "-DoutputDirectory=$work/jmh")
version=$(sed -n 's#.*<jmh.version>\(.*\)</jmh.version>.*#\1#p' "$home/pom.xml")
(cd "$home" && ./mvnw -q -B -N dependency:copy "-Dartifact=org.openjdk.jmh:jmh-generator-annprocess:$version" "-DoutputDirectory=$work")

# build NAME STEADY RARE
build() {
  cp -r "$work/jmh" "$work/$1"
  sed "s/STEADY_PERCENT = 0/STEADY_PERCENT = $2/; s/RARE_PERCENT = 0/RARE_PERCENT = $3/" "$home/benchmarks/src/planted/Planted.java" \
    >"$work/Planted.java"
  "${JAVA_HOME:?}/bin/javac" -proc:full -cp "$work/*:$work/jmh/*" -d "$work/$1-classes" "$work/Planted.java"
  "$JAVA_HOME/bin/jar" -cf "$work/$1/planted.jar" -C "$work/$1-classes" .
}
build old 0 0
build new "$steady" "$rare"

# Each run compares two benchmarks.
for ((run = 0; 2 * run < comparisons; run++)); do
  "${DRYDOCK:-$home/drydock}" bench --jar "$work/new" --against "$work/old" --no-profile --json || [ $? = 1 ]
done | tee "$work/results"
jq -sr 'group_by(.verdict)[] | "\(length) \(.[0].verdict), \(map(.seconds) | add / length | round) s each"' "$work/results"
