#!/bin/sh
# Runs a scenario with the old Kafka (A) and the new one (B), and compares the two runs. Options go to drydock compare.
set -eu
example=$(dirname "$0")
drydock=$example/../../../drydock

if [ ! -f "${1-}" ]; then
  echo "usage: $0 SCENARIO_FILE [OPTION ...], such as $example/fixed/pre-vote.yaml" >&2
  exit 2
elif [ ! -d "$example/target/plugin" ] || [ ! -d "$example/old/target/plugin" ]; then
  echo "The example must be built first: ./mvnw -q -Pkraft -pl :drydock-kraft,:drydock-kraft-old -am package -DskipTests" >&2
  exit 2
fi
scenario=$1
shift
out=runs/kraft-$(basename "$scenario" .yaml)

# run MODULE NAME: a failed expectation (status 1) is a result to compare.
run() {
  "$drydock" run "$scenario" --plugin "$1/target/plugin" --out "$out-$2" --restart --quiet --no-report --no-cure --story-time 0s || [ $? = 1 ] || exit 2
}

run "$example/old" old
run "$example" new
exec "$drydock" compare "$out-old" "$out-new" "$@"
