package dev.drydock.scenario.cure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.KeyRole;
import dev.drydock.record.Cures;
import dev.drydock.record.cause.CauseKind;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CandidatesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
    private static final String EVERYTHING = """
            machines: { count: 3, faults: [ { at: 1s, crash: m1 } ] }
            nodes:
              group: { protocol: raft }
              raft: { reads: read-index, electionTimeout: 1s..2s }
              disk: { sync: 1ms }
              orchestrator: kubernetes
              containers: { web: { replicas: 2 } }
              changes: [ { at: 1s, update: web } ]
            services:
              api:
                traffic: { arrivals: { spike: { rate: 5/s, peak: 9/s, at: 1s, for: 1s } } }
                servers: { containers: web }
                balancer: { policy: random-subsetting }
              db:
                servers: { count: 3, faults: [ { at: 1s, crash: s1 }, { slow: 2 of all, factor: 1.5 } ] }
                balancer: { policy: zone-aware, discovery: { ttl: 3s } }
            queues:
              mail.v1: { rabbitmq: { autoAck: false, durable: true, max-length: 9 }, publish: { poisson: 5/s }, consumers: { work: 1ms } }
              log: { kafka: { ignoreKeys: false }, publish: { poisson: 5/s }, consumers: {} }
            """;

    private static ScenarioText text(String body) {
        return new ScenarioText("x.yaml", "scenario: x\nduration: 5s\nmeasure: { trials: 1 }\n" + body);
    }

    private static Scenario load(ScenarioText text, List<String> settings) {
        return LOADER.load(text, settings.stream().map(Setting::parse).toList()).scenario();
    }

    private static VariantKeys keys(ScenarioText text) {
        return new VariantKeys(
                PROTOCOLS, load(text, List.of()), text.document(List.of()).root());
    }

    private static List<String> remedies() {
        return Stream.concat(
                        Stream.concat(Remedies.inGeneral().stream(), Remedies.lastResorts().stream()),
                        Stream.of(CauseKind.class.getPermittedSubclasses())
                                .flatMap(table -> Stream.of(table.getEnumConstants()))
                                .flatMap(kind -> Remedies.of((CauseKind) kind).stream()))
                .flatMap(remedy ->
                        Stream.of(remedy.replaceAll("!|=\\S+(?=\\?)", "").split("\\? | & ", -1)))
                .distinct()
                .toList();
    }

    private static Stream<String> paths(VariantKeys keys, String remedy) {
        return keys.owners().stream().flatMap(owner -> keys.path(owner, remedy.split("[ =]", 2)[0]).stream());
    }

    @Test
    void remediesNameKeysThatExistAndOnlyStrengthenGuarantees() {
        List<VariantKeys> scenarios = Stream.concat(
                        Stream.of(EVERYTHING, EVERYTHING.replace("ttl: 3s", "consul: {}")),
                        Stream.of("multi-paxos", "fast-paxos", "epaxos")
                                .map(protocol -> "nodes: { group: { protocol: " + protocol + " } }"))
                .map(body -> keys(text(body)))
                .toList();
        Set<String> noSettings = new TreeSet<>();

        for (String remedy : remedies()) {
            List<KeyRole> roles = scenarios.stream()
                    .flatMap(keys -> paths(keys, remedy).map(keys::role))
                    .toList();
            assertThat(roles).as(remedy).isNotEmpty();
            boolean forced = remedy.contains(" ") || remedy.contains("=");
            if (forced
                    && !roles.stream()
                            .allMatch(role ->
                                    role == KeyRole.SETTING || (role == KeyRole.CAPACITY && remedy.contains(" up")))) {
                noSettings.add(remedy);
            }
        }

        assertThat(noSettings)
                .containsExactlyInAnyOrder(
                        "autoAck=false",
                        "durable=true",
                        "requeue=true",
                        "type=quorum",
                        "enableAutoCommit=false",
                        "budget={ maxUnavailable: 1 }",
                        "message-ttl up",
                        "expiration up",
                        "max-length up",
                        "maxAttempts up",
                        "retry.maxAttempts up",
                        "delivery-limit up 20",
                        "deliveryTimeout up",
                        "workload.resend=false",
                        // Together, these keep a poison message in a queue of its own.
                        "maxAttempts=3",
                        "deadLetterTopic=parked",
                        "queues.parked.kafka={}",
                        "delivery-limit=3",
                        "dead-letter-exchange=parked",
                        "queues.parked.rabbitmq={}");
    }

    @Test
    void ofTheWrittenKeysOnlySettingsChangeAndCapacityGrows() {
        VariantKeys keys = keys(text(EVERYTHING));

        assertThat(keys.allWritten().stream()
                        .flatMap(path -> new Changes(keys).otherValues(path).stream())
                        .map(each -> each.key() + " " + each.direction())
                        .distinct())
                .containsExactly(
                        "machines.count UP",
                        "nodes.raft.electionTimeout EITHER",
                        "nodes.containers.web.replicas UP",
                        "services.api.balancer.policy EITHER",
                        "services.db.servers.count UP",
                        "services.db.balancer.policy EITHER",
                        "services.db.balancer.discovery.ttl EITHER");
    }

    @Test
    void notesRemovalsAndNewQueues() {
        Changes changes = new Changes(keys(text(EVERYTHING)));

        assertThat(Stream.of(
                                changes.of("db", "discovery off"),
                                changes.of("log", "maxAttempts=3 & queues.parked.kafka={}"))
                        .flatMap(found -> found.getFirst().set().stream())
                        .flatMap(setting -> changes.edit(setting).stream())
                        .map(edit -> edit.action() + " " + edit.key()))
                .containsExactly("REMOVES services.db.balancer.discovery", "ADDS_QUEUE queues.parked");
    }

    @Test
    void aLeaderDoesNotMoveAwayFromAFault() {
        String group = """
                network: { regions: { roundTrip: { a b: 4ms } } }
                nodes: { group: { protocol: raft, count: 3, place: [a, b, b], leader: n1 } }
                """;

        assertThat(new Changes(keys(text(group))).of("", "leader")).hasSize(1);
        assertThat(new Changes(keys(text(group + "faults: [ { at: 1s, crash: n1 } ]"))).of("", "leader"))
                .isEmpty();
    }

    @Test
    void aLimitedQueueDoesNotHideItsBacklogInTheConsumers() {
        String limited = EVERYTHING.replace("autoAck: false", "prefetch: 10");

        assertThat(Stream.of(limited, limited.replace(", max-length: 9", ""))
                        .flatMap(body -> new Changes(keys(text(body))).of("mail.v1", "prefetch").stream())
                        .map(Candidate::direction))
                .containsExactly(Candidate.Direction.DOWN, Candidate.Direction.EITHER);
    }

    @Test
    void aRangeMovesAsAWhole() {
        assertThat(new Changes(keys(text(EVERYTHING)))
                        .of("", "electionTimeout down")
                        .getFirst()
                        .at("300ms"))
                .containsExactly("nodes.raft.electionTimeout=300ms..600ms");
    }

    @Test
    void anUnwrittenOptionOfAPolicyMovesFromItsDefault() {
        Candidate option = new Changes(keys(text(EVERYTHING)))
                .of("db", "minimumServers down")
                .getFirst();

        assertThat(option.from()).isEqualTo("6");
        assertThat(load(text(EVERYTHING), option.at("2")))
                .isEqualTo(load(
                        text(EVERYTHING.replace("zone-aware", "{ zone-aware: { minimumServers: 2 } }")), List.of()));
    }

    @Test
    void aLaterSettingLeavesAnEarlierOneAsItWas() {
        Setting caller = Setting.parse("services.db.caller={ timeout: 1s }");

        text(EVERYTHING).document(List.of(caller, Setting.parse("services.db.caller.timeout=2s")));

        assertThat(caller.value().inline()).isEqualTo("{timeout: 1s}");
    }

    @Test
    void removingEventsIsTheSameAsNotWritingThem() {
        Events events = new Events(keys(text(EVERYTHING)));
        List<Event> removed = events.all().stream()
                .filter(event -> !event.key().endsWith("[1]"))
                .toList();
        String rest = EVERYTHING
                .replaceAll("\\{ at: 1s, (crash|update): \\w+ },?", "")
                .replaceAll("spike: \\{.*?}", "poisson: 5/s");

        assertThat(events.all()).hasSize(5);
        assertThat(load(text(EVERYTHING), events.without(removed))).isEqualTo(load(text(rest), List.of()));
    }

    @Test
    void theKeyOfACauseInACalledServiceComesFirst() {
        ScenarioText text = text("""
                services:
                  web: { traffic: {}, work: 1ms, calls: [ { service: db } ], balancer: { policy: random, maxconn: 900 } }
                  db: { work: 9ms, servers: { cores: 8 }, balancer: { policy: random, maxconn: 1 } }
                expect: [ web.sojourn.mean < 15ms ]
                """);

        Candidate first = new Candidates(
                        PROTOCOLS,
                        load(text, List.of()),
                        text.document(List.of()).root(),
                        ScenarioRun.of(text).run().variants().getFirst())
                .changes()
                .getFirst();

        assertThat(first.key() + " " + first.direction()).isEqualTo("services.db.balancer.maxconn UP");
    }

    @Test
    void valuesOfAManifestMoveAndTheRestOfTheirBlockStays(@TempDir Path folder) throws IOException {
        Path manifest = Files.writeString(folder.resolve("web.yaml"), """
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: web }
                spec:
                  selector: { matchLabels: { app: web } }
                  template:
                    metadata: { labels: { app: web } }
                    spec: { containers: [ { name: web, image: "web:1", resources: { limits: { cpu: 200m } } } ] }
                ---
                apiVersion: autoscaling/v1
                kind: HorizontalPodAutoscaler
                metadata: { name: web }
                spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, minReplicas: 2, maxReplicas: 4, targetCPUUtilizationPercentage: 60 }
                """);
        Changes changes = new Changes(
                keys(text("machines: {}\nnodes: { orchestrator: kubernetes, kubernetes: '" + manifest + "' }")));

        assertThat(changes.of("web", "cpuLimit").getFirst().from()).isEqualTo("0.2");
        assertThat(changes.of("web", "autoscale.max").getFirst().at("8"))
                .map(setting -> setting.replace("nodes.containers.web.autoscale.", ""))
                .containsExactly("min=2", "cpu=60%", "max=8");
        List<String> pair = Move.set(List.of(
                new Move(changes.of("web", "autoscale.max").getFirst(), "8"),
                new Move(changes.of("web", "autoscale.min").getFirst(), "6")));
        assertThat(pair)
                .map(setting -> setting.replace("nodes.containers.web.autoscale.", ""))
                .containsExactly("cpu=60%", "max=8", "min=6");
        assertThat(changes.edit(pair.getFirst()).map(Cures.Edit::action)).contains(Cures.Action.KEEPS);
    }
}
