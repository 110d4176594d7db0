#!/usr/bin/env bash
# Runs real etcd and ZooKeeper from the built package, under the same file as Drydock's Raft. Needs Docker and Debian's etcd-server and
# libzookeeper-java. The machine may be busy, so what is asserted is what happened, never how long it took.
#
#   ./mvnw package -Ppackages -Dmaven.test.skip
#   scenarios/guards/src/test/sh/stores-test.sh
# shellcheck source=scenarios/guards/src/test/sh/shipped.sh
. "$(dirname "$0")/shipped.sh"

live=(drydock live killed-cut-and-paused --no-report --json --out real)

verdict() {
  echo "(.variants[0].verdicts | any(.name == \"$1\" and .status == \"$2\"))"
}

# All four faults hit, leaders were replaced, and nothing was lost. On a busy machine a fault may find no leader; then the run is repeated.
for system in etcd zookeeper; do
  # A ZooKeeper leader that wakes up may answer a stale read, even after sync.
  frozen=leader
  [ $system = etcd ] || frozen=follower
  for seed in 1 2 3; do
    ends 0,1 "${live[@]}" --system $system --seed $seed --simulated-trials 2 --set "faults[3].pause=$frozen"
    holds "$(verdict linearizable held) and $(verdict durable held)"
    [ "$(jq "$(verdict complete held)" "$work/out")" != true ] || break
  done
  holds "$(verdict complete held)"
  holds '.variants[0].measures | .throughput.min > 0 and .["leaderless.total"].min > 0 and (has("elections") | not)'
  holds ".measuredSystem | test(\"^$system [0-9]\"; \"i\")"
  holds '[.variants[0].trials[0].timeline[] | select(.kind == "LEADER") | .term] | unique | length >= 3' real/run.json
  holds '[.sampled[] | select(.kind == "DELAY_ADDED") | .quantiles[0]] | length >= 6 and all(. > 4.9e6)' real/live.json
done

# An image that has only etcd and its libraries.
image=drydock-test-etcd:$$
trap 'docker rmi --force "$image" >/dev/null 2>&1; rm -rf "$work"' EXIT
etcd=$(command -v etcd)
{ echo "$etcd"; ldd "$etcd" | grep -o '/[^ ]*'; } | tar -ch -T - 2>/dev/null | docker import - "$image" >/dev/null

# Unsafe reads are found out. Each follower hears of a write 300 ms after the others.
stale=(--no-compare --set duration=7s --set 'faults=[]' --set 'workload.timeout=5s' --set 'nodes.raft.electionTimeout=4s..8s'
  --set 'network.links=[{from: n1, to: n2, latency: 300ms}, {from: n2, to: n3, latency: 300ms}, {from: n3, to: n1, latency: 300ms}]')
ends 1 "${live[@]}" "${stale[@]}" --system etcd --image "$image" --system-option reads=serializable
holds "$(verdict linearizable broken) and (.notes | any(contains(\"from the image $image\")))"
counted='.periods[0].nodes | any(.leader) and all(.counters | .["processor.nanos"] > 0 and .["sync.count"] > 0)'
holds "$counted" real/counters.json
ends 1 "${live[@]}" "${stale[@]}" --system zookeeper --system-option reads=local
holds "$counted" real/counters.json
holds "$(verdict linearizable broken)"

ends 3 "${live[@]}" --system zookeeper --image "$image"
complains 'must have the program zookeeper'
ends 2 "${live[@]}" --system etcd --fleet local
complains 'leave out --fleet local'
ends 2 drydock live raft-leader-kill --system etcd --set 'nodes.raft={heartbeat: 500ms}'
complains 'etcd needs'
ends 2 "${live[@]}" --system etcd --system-option reads
complains "--system-option must be KEY=VALUE, not 'reads'"
ends 2 "${live[@]}" --system etcd3
complains '--system must be one of etcd, '
mkdir bin
for each in /usr/bin/*; do [ "$each" = /usr/bin/etcd ] || echo "$each"; done | xargs -d '\n' ln -s -t bin
ends 3 env PATH="$package/bin:$PWD/bin" "${live[@]}" --system etcd
complains 'apt-get install etcd-server'

# A system of a plug-in, which acknowledges writes that it does not make. Then it cannot start again, and the first trial is kept.
mkdir -p classes/META-INF/services
echo Forgetful >classes/META-INF/services/dev.drydock.live.system.StoreSystem
cat >Forgetful.java <<JAVA
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.plan.*;
import dev.drydock.live.system.*;
import java.io.*;
import java.util.Optional;

public class Forgetful implements StoreSystem, StoreSystem.Client {
    static final File USED = new File("$PWD/used");
    public String id() { return "forgetful"; }
    public RealSystem nodes(StorePlan plan) {
        if (USED.exists()) throw new FleetException("it runs only once");
        return Systems.store("etcd").nodes(plan);
    }
    public Client client(StorePlan plan, Address node) { return this; }
    public Optional<String> read(String key) { return Optional.empty(); }
    public void write(String key, String value) throws IOException { USED.createNewFile(); }
    public boolean compareAndSet(String key, String expected, String value) { return false; }
}
JAVA
"$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 --release 25 -cp "$package/lib/*" -d classes Forgetful.java
"$JAVA_HOME/bin/jar" cf forgetful.jar -C classes .
# An interrupted run does not replace a complete one.
ends 3 "${live[@]}" --plugin forgetful.jar --system forgetful --fleet local --no-compare --set duration=4s --set 'faults=[]' \
  --set network.latency=0ms --set nodes.group.count=1 --no-proof --trials 2
complains 'it runs only once'
holds "$(verdict linearizable broken)"
holds '.interrupted and .variants[0].trialsDone == 1' real-interrupted/run.json

echo "real stores: all is well"
