package dev.drydock.live.fleet.docker;

import static dev.drydock.live.fleet.EchoProcesses.answers;
import static dev.drydock.live.fleet.EchoProcesses.connects;
import static dev.drydock.live.fleet.EchoProcesses.eventually;
import static dev.drydock.live.fleet.EchoProcesses.isSilent;
import static dev.drydock.live.fleet.EchoProcesses.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.model.Info;
import dev.drydock.live.fleet.Capabilities;
import dev.drydock.live.fleet.Capabilities.Kind;
import dev.drydock.live.fleet.Echo;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.HostCores;
import dev.drydock.live.fleet.ResourceSample;
import dev.drydock.live.plan.CpuAllowance;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class DockerFleetTest {

    private final String run = "fleet-test-" + UUID.randomUUID().toString().substring(0, 8);

    private static DockerFleet fleet() {
        return DockerFleet.running(DockerEngine.connect(), Echo.class.getName(), List.of(echoes()));
    }

    /** Returns the folder with the classes of these tests. */
    private static Path echoes() {
        return Path.of(
                Echo.class.getProtectionDomain().getCodeSource().getLocation().getPath());
    }

    private static long count(List<String> lines, String what) {
        return lines.stream().filter(line -> line.contains(what)).count();
    }

    @Test
    @WithDocker
    void aContainerLivesDiesAndKeepsItsFiles() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (DockerFleet fleet = fleet()) {
            fleet.open(run);
            FleetProcess container = fleet.create(spec(fleet, run, 0, HangGuard.NANOS));
            container.follow(lines::add);
            assertThat(container.isRunning()).isFalse();
            assertThat(container.exitCode()).isEmpty();

            container.start();
            assertThat(eventually(() -> count(lines, "life 1") == 1)).isTrue();
            assertThat(answers(fleet, 0, "/control/heartbeat")).isTrue();

            long before = container.sample().processorNanos();
            assertThat(answers(fleet, 0, "/control/burn")).isTrue();
            assertThat(container.sample().processorNanos()).isGreaterThan(before);

            container.kill();
            assertThat(container.isRunning()).isFalse();
            assertThat(container.exitCode()).hasValue(137);
            container.start();
            assertThat(eventually(() -> count(lines, "life 2") == 1)).isTrue();
            assertThat(container.sample().processorNanos()).isGreaterThan(before);

            container.kill();
            container.awaitLines();
            assertThat(count(lines, "READY")).isEqualTo(2);
        }
        assertThat(leftOf(run)).isEmpty();
    }

    @Test
    @WithDocker
    void aContainerGetsItsLimitSharesAndCoresAndIsThrottled() {
        try (DockerFleet fleet = fleet();
                DockerEngine engine = DockerEngine.connect()) {
            fleet.open(run);
            FleetProcess container = fleet.create(spec(fleet, run, 0, HangGuard.NANOS));
            container.start();
            assertThat(eventually(() -> answers(fleet, 0, "/control/burn"))).isTrue();
            assertThat(container.sample().periods()).as("without a limit").isZero();

            int core = HostCores.allowed().getLast();
            container.allow(new CpuAllowance(0.05, 40_000_000, 300, List.of(core)));
            String name = RunResources.all(engine).stream()
                    .filter(each -> each.run().equals(run))
                    .findFirst()
                    .orElseThrow()
                    .containers()
                    .getFirst();
            JsonNode set = engine.get("/containers/" + name + "/json").path("HostConfig");
            assertThat(Stream.of("CpuQuota", "CpuPeriod", "CpuShares", "CpusetCpus")
                            .map(key -> set.path(key).asString()))
                    .containsExactly("2000", "40000", "300", String.valueOf(core));
            assertThat(eventually(() -> answers(fleet, 0, "/control/burn")
                            && container.sample().throttledPeriods() > 0))
                    .isTrue();
            ResourceSample used = container.sample();
            assertThat(used.periods()).isGreaterThanOrEqualTo(used.throttledPeriods());
        }
    }

    @Test
    @WithDocker
    void aContainerIsFrozenAndTakenOffItsNetwork() {
        try (DockerFleet fleet = fleet()) {
            fleet.open(run);
            FleetProcess container = fleet.create(spec(fleet, run, 0, HangGuard.NANOS));
            container.start();
            assertThat(eventually(() -> answers(fleet, 0, "/control/heartbeat")))
                    .isTrue();

            container.pause();
            assertThat(container.isRunning()).isTrue();
            assertThat(isSilent(fleet, 0)).isTrue();
            container.unpause();
            assertThat(eventually(() -> answers(fleet, 0, "/control/heartbeat")))
                    .isTrue();

            ((DockerProcess) container).disconnect();
            assertThat(connects(fleet, 0)).isFalse();
            ((DockerProcess) container).connect();
            assertThat(eventually(() -> answers(fleet, 0, "/control/heartbeat")))
                    .isTrue();

            container.limitProcessors(0.1);
            container.limitProcessors(0);
            container.pause();
        }
        assertThat(leftOf(run)).as("although it was frozen").isEmpty();
    }

    @Test
    @WithDocker
    void whoeverUsesTooMuchMemoryIsKilledAndSaysSo() {
        try (DockerFleet fleet = fleet()) {
            fleet.open(run);
            FleetProcess container = fleet.create(spec(fleet, run, 0, HangGuard.NANOS));
            container.start();
            assertThat(eventually(() -> answers(fleet, 0, "/control/heartbeat")))
                    .isTrue();
            assertThat(answers(fleet, 0, "/control/eat")).isFalse();
            assertThat(eventually(() -> !container.isRunning())).isTrue();
            assertThat(container.exitCode()).hasValue(3);
            assertThat(container.isKilledForMemory()).as("it was its heap").isFalse();
            assertThat(container.lastErrors()).anyMatch(line -> line.contains("OutOfMemoryError"));
        }
    }

    @Test
    @WithDocker
    void aContainerHasNothingItDoesNotNeed() {
        try (DockerFleet fleet = fleet();
                DockerEngine engine = DockerEngine.connect()) {
            fleet.open(run);
            fleet.create(spec(fleet, run, 0, HangGuard.NANOS));
            var inspected = engine.client()
                    .inspectContainerCmd("drydock-" + run + "-n1")
                    .exec();
            assertThat(inspected.getHostConfig().getReadonlyRootfs()).isTrue();
            assertThat(inspected.getHostConfig().getCapDrop()).hasSize(1);
            assertThat(inspected.getHostConfig().getSecurityOpts()).contains("no-new-privileges");
            assertThat(inspected.getHostConfig().getMemory()).isEqualTo(256L << 20);
            assertThat(inspected.getConfig().getUser()).isEqualTo("65532:65532");
            assertThat(inspected.getConfig().getExposedPorts()).isNullOrEmpty();
            assertThat(inspected.toString())
                    .as("no secret in commands, environment or labels")
                    .doesNotContain("sixteen characters");
            assertThat(engine.client()
                            .inspectNetworkCmd()
                            .withNetworkId("drydock-" + run)
                            .exec()
                            .getInternal())
                    .isTrue();
        }
    }

    @Test
    @WithDocker
    void whatTheEngineCanDoIsTried() {
        try (DockerFleet fleet = DockerFleet.connect(DockerFleet.Options.defaults(note -> {}))) {
            Capabilities can = fleet.capabilities();
            assertThat(can.engine()).startsWith("Docker ");
            assertThat(can.features()).extracting(Capabilities.Feature::kind).containsExactlyInAnyOrder(Kind.values());
            assertThat(can.features())
                    .filteredOn(Capabilities.Feature::works)
                    .extracting(Capabilities.Feature::kind)
                    .contains(Kind.PAUSE, Kind.INTERNAL_NETWORK, Kind.DISCONNECT);
        }
    }

    @Test
    @WithDocker
    void whyTheProcessThatTriesAnEngineEndedIsSaid() {
        try (DockerEngine engine = DockerEngine.connect()) {
            LiveImage whole = LiveImage.of(engine, DockerFleet.Options.defaults(note -> {}));
            LiveImage empty = new LiveImage(whole.reference(), whole.java(), "/nothing.jar");
            Info info = engine.client().infoCmd().exec();
            assertThatThrownBy(() -> EngineProbes.probe(engine, empty, info))
                    .isInstanceOf(FleetException.class)
                    .hasMessageStartingWith("the container that tests the engine exited with status 1: ")
                    .hasMessageContaining("ProbeProcess");
        }
    }

    @Test
    @WithDocker
    void aRunWhoseProgramWasKilledIsRemovedByTheNextAndItsContainersEndByThemselves() throws Exception {
        Process owner = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Abandoning.class.getName(),
                        run,
                        echoes().toString())
                .redirectErrorStream(true)
                .start();
        try (var said = owner.inputReader()) {
            assertThat(said.lines().anyMatch("up"::equals)).isTrue();
        } finally {
            owner.destroyForcibly().waitFor();
        }
        assertThat(leftOf(run)).as("killed with -9, it could remove nothing").isNotEmpty();
        try (DockerEngine engine = DockerEngine.connect()) {
            assertThat(eventually(() -> !engine.client()
                            .inspectContainerCmd("drydock-" + run + "-n1")
                            .exec()
                            .getState()
                            .getRunning()))
                    .as("the watchdog ends it")
                    .isTrue();
            List<String> notes = new CopyOnWriteArrayList<>();
            DockerRuns.removeLeftovers(engine, notes::add);
            assertThat(notes).contains("removed the leftovers of run " + run);
        }
        assertThat(leftOf(run)).isEmpty();
    }

    private static List<String> leftOf(String run) {
        try (DockerRuns runs = DockerRuns.connect()) {
            return runs.all().stream()
                    .filter(each -> each.name().equals(run))
                    .flatMap(each -> each.resources().stream())
                    .toList();
        }
    }

    @Test
    void whatIsMissingIsSaidInOneSentence(@TempDir Path folder) throws IOException {
        Path socket = folder.resolve("docker.sock");
        assertThatThrownBy(() -> DockerEngine.connect("unix://" + socket))
                .isInstanceOf(FleetException.class)
                .hasMessage("Docker is not running: install docker.io and start dockerd, or set DOCKER_HOST (" + socket
                        + " does not exist)");
        Files.createFile(socket);
        assertThatThrownBy(() -> DockerEngine.connect("unix://" + socket))
                .isInstanceOf(FleetException.class)
                .hasMessageStartingWith("Docker is not running: ")
                .hasMessageContaining("no answer from");
    }
}
