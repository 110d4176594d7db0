package dev.drydock.live.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Info;
import dev.drydock.live.fleet.Capabilities.Feature;
import dev.drydock.live.fleet.Capabilities.Kind;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcessSpec;
import dev.drydock.live.fleet.docker.EngineProbes.Findings;
import dev.drydock.live.load.HttpDouble;
import dev.drydock.live.load.HttpDouble.Answer;
import dev.drydock.live.load.HttpDouble.Call;
import dev.drydock.live.plan.Plans;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Engines that lack features, played by a test double. No container is started or contacted. */
class EngineProbesTest {

    /** An engine and its containers. The identifier of a container is its address. */
    private static final class Engine {
        private final List<String> refused;
        private final Map<String, JsonNode> settings = new ConcurrentHashMap<>();
        private final Set<String> paused = ConcurrentHashMap.newKeySet();
        private final Set<String> disconnected = ConcurrentHashMap.newKeySet();

        /** Creates an engine that refuses these commands, and does not start containers with these settings. */
        Engine(String... refused) {
            this.refused = List.of(refused);
        }

        Findings probe() {
            try (HttpDouble docker = new HttpDouble(this::answer);
                    DockerEngine engine = DockerEngine.connect("tcp://" + docker.address())) {
                Info info = engine.client().infoCmd().exec();
                return EngineProbes.probe(
                        engine, new LiveImage("image", "java", ""), info, Optional.of("disk"), this::ask);
            }
        }

        private Answer answer(Call call) {
            List<String> path = List.of(call.path().replaceFirst("\\?.*", "").split("/", -1));
            String command = path.getLast();
            JsonNode body = Plans.json().readTree(call.body());
            if (refused.contains(command)) {
                return refusal(404, command);
            }
            switch (command) {
                case "json", "networks" -> {
                    return Answer.of(200, "[]");
                }
                case "info" -> {
                    return Answer.of(200, "{\"Swarm\":{\"LocalNodeState\":\"inactive\"}}");
                }
                case "create" -> {
                    String address = body.findPath("IPv4Address").asString("");
                    settings.put(address, body.path("HostConfig"));
                    return Answer.of(201, "{\"Id\":\"" + address + "\"}");
                }
                case "start" -> {
                    return refused.stream()
                            .filter(settings.get(path.get(2))::hasNonNull)
                            .findFirst()
                            .map(setting -> refusal(500, setting))
                            .orElse(Answer.of(200, ""));
                }
                case "pause" -> paused.add(path.get(2));
                case "unpause" -> paused.remove(path.get(2));
                case "disconnect" -> disconnected.add(body.path("Container").asString());
                case "connect" -> disconnected.remove(body.path("Container").asString());
                default -> {}
            }
            return Answer.of(200, "{}");
        }

        private static Answer refusal(int status, String what) {
            return Answer.of(status, "{\"message\":\"no " + what + "\"}");
        }

        private String ask(String address, String line, int patienceMillis) {
            if (paused.contains(address) || disconnected.contains(address)) {
                return "";
            }
            return line.equals("limits")
                    ? "50000/100000 " + settings.get(address).path("Memory").asLong(0)
                    : "250000000";
        }
    }

    private static Map<Kind, String> missing(Findings findings) {
        assertThat(findings.capabilities().features())
                .extracting(Feature::kind)
                .containsExactlyInAnyOrder(Kind.values());
        return findings.capabilities().features().stream()
                .filter(feature -> !feature.works())
                .collect(Collectors.toMap(Feature::kind, Feature::detail));
    }

    @Test
    void anEngineThatRefusesNothingHasEveryFeature() {
        Findings findings = new Engine().probe();
        assertThat(missing(findings)).isEmpty();
        assertThat(findings.refused()).isEmpty();
    }

    /** Podman 4.3 has no update. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"update,PROCESSOR_LIMIT", "pause,PAUSE", "unpause,PAUSE", "disconnect,DISCONNECT", "connect,DISCONNECT"
    })
    void aRefusedCommandCostsOnlyItsFeature(String command, Kind feature) {
        Findings findings = new Engine(command).probe();
        assertThat(missing(findings)).containsOnlyKeys(feature);
        assertThat(missing(findings).get(feature)).endsWith(": no " + command);
        assertThat(findings.refused()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Memory,MEMORY_LIMIT", "CpuQuota,PROCESSOR_LIMIT", "BlkioDeviceWriteBps,DISK_THROTTLE"})
    void aRefusedLimitCostsOnlyItsFeature(String setting, Kind feature) {
        Findings findings = new Engine(setting).probe();
        assertThat(missing(findings)).isEqualTo(Map.of(feature, "Docker could not start probe: no " + setting));
        assertThat(findings.refused()).containsExactly(feature);
    }

    @Test
    void eachRefusedLimitHasItsOwnReason() {
        assertThat(missing(new Engine("Memory", "CpuQuota", "BlkioDeviceWriteBps").probe()))
                .isEqualTo(Map.of(
                        Kind.MEMORY_LIMIT, "Docker could not start probe: no Memory",
                        Kind.PROCESSOR_LIMIT, "Docker could not start probe: no CpuQuota",
                        Kind.DISK_THROTTLE, "Docker could not start probe: no BlkioDeviceWriteBps"));
    }

    @Test
    void anEngineThatStartsNoContainerCannotBeUsed() {
        assertThatThrownBy(new Engine("start")::probe)
                .isInstanceOf(FleetException.class)
                .hasMessage("Docker could not start probe: no start");
    }

    @Test
    void containersOfARunGoWithoutTheRefusedLimits() {
        FleetProcessSpec spec =
                new FleetProcessSpec(0, null, 0.5, 256L << 20, 64L << 20, Optional.empty(), Optional.empty());
        HostConfig withoutMemory = DockerFleet.limits(spec, "network", "volume", Set.of(Kind.MEMORY_LIMIT));
        assertThat(withoutMemory.getMemory()).isNull();
        assertThat(withoutMemory.getCpuQuota()).isEqualTo(50_000);
        HostConfig withoutProcessors = DockerFleet.limits(spec, "network", "volume", Set.of(Kind.PROCESSOR_LIMIT));
        assertThat(withoutProcessors.getMemory()).isEqualTo(256L << 20);
        assertThat(withoutProcessors.getCpuQuota()).isNull();
    }

    @Test
    void anEngineThatNamesNoFolderHasNoKnownDisk() {
        assertThat(EngineDisk.of(new Info())).isEmpty();
    }
}
