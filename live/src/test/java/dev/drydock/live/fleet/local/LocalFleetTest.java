package dev.drydock.live.fleet.local;

import static dev.drydock.live.fleet.EchoProcesses.answers;
import static dev.drydock.live.fleet.EchoProcesses.eventually;
import static dev.drydock.live.fleet.EchoProcesses.isSilent;
import static dev.drydock.live.fleet.EchoProcesses.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.fleet.Capabilities;
import dev.drydock.live.fleet.Capabilities.Kind;
import dev.drydock.live.fleet.Echo;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.ProcessFleet.Port;
import dev.drydock.live.service.HangGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("process")
class LocalFleetTest {

    private static final String RUN = "local-test";

    private static LocalFleet fleet() {
        Path echoes = Path.of(
                Echo.class.getProtectionDomain().getCodeSource().getLocation().getPath());
        return new LocalFleet(List.of(echoes), note -> {}, Echo.class.getName());
    }

    @Test
    void aProcessLivesDiesAndKeepsItsFiles() {
        List<String> lines = new CopyOnWriteArrayList<>();
        Path folder;
        try (LocalFleet fleet = fleet()) {
            fleet.open(RUN);
            folder = Path.of(fleet.folder(0));
            FleetProcess process = fleet.create(spec(fleet, RUN, 0, HangGuard.NANOS));
            process.follow(lines::add);
            assertThat(process.isRunning()).isFalse();

            process.start();
            assertThat(eventually(() -> lines.stream().anyMatch(line -> line.contains("life 1"))))
                    .isTrue();
            long before = process.sample().processorNanos();
            process.kill();
            assertThat(process.isRunning()).isFalse();
            assertThat(process.exitCode()).hasValue(137);

            process.start();
            assertThat(eventually(() -> lines.stream().anyMatch(line -> line.contains("life 2"))))
                    .isTrue();
            assertThat(process.sample().processorNanos()).isGreaterThan(before);

            process.pause();
            // The signal takes effect when the process is next scheduled.
            assertThat(eventually(() -> isSilent(fleet, 0))).isTrue();
            process.unpause();
            assertThat(eventually(() -> answers(fleet, 0, "/control/heartbeat")))
                    .isTrue();

            process.kill();
            process.awaitLines();
            assertThat(lines.stream().filter(line -> line.contains("READY"))).hasSize(2);
            assertThat(process.lastErrors()).isEmpty();
        }
        assertThat(Files.exists(folder)).isFalse();
    }

    /** A terminal sends Ctrl-C to the whole process group. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aProcessLeadsItsOwnGroup() throws IOException {
        try (LocalFleet fleet = fleet()) {
            fleet.open(RUN);
            fleet.create(spec(fleet, RUN, 0, HangGuard.NANOS)).start();
            assertThat(eventually(() -> answers(fleet, 0, "/control/heartbeat")))
                    .isTrue();
            Files.createFile(Path.of(fleet.folder(0)).resolveSibling("mark"));

            long pid = ProcessHandle.current()
                    .children()
                    .filter(child -> Files.exists(Path.of("/proc/" + child.pid() + "/cwd/mark")))
                    .findFirst()
                    .orElseThrow()
                    .pid();

            assertThat(Files.readString(Path.of("/proc/" + pid + "/stat")).split(" ", -1)[4])
                    .isEqualTo(String.valueOf(pid));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void thePortsOfAProcessAreReservedWhileItIsDown() throws IOException {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (LocalFleet fleet = fleet()) {
            fleet.open(RUN);
            FleetProcess process = fleet.create(spec(fleet, RUN, 0, HangGuard.NANOS));
            process.follow(lines::add);
            ReservedPortsTest.assertHeldAndRefusing(fleet.address(0, Port.CONTROL));

            process.start();
            assertThat(eventually(() -> lines.stream().anyMatch(line -> line.contains("life 1"))))
                    .isTrue();
            process.kill();

            ReservedPortsTest.assertHeldAndRefusing(fleet.address(0, Port.CONTROL));
        }
    }

    @Test
    void everyPortIsItsOwnAndStays() {
        try (LocalFleet fleet = fleet()) {
            fleet.open(RUN);
            assertThat(fleet.address(3, Port.PEER)).isEqualTo(fleet.address(3, Port.PEER));
            assertThat(List.of(
                            fleet.address(0, Port.PEER),
                            fleet.address(0, Port.CLIENT),
                            fleet.address(0, Port.CONTROL),
                            fleet.address(1, Port.PEER)))
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void whatAPlainProcessCannotDoIsSaidAndRefused() {
        try (LocalFleet fleet = fleet()) {
            assertThat(fleet.capabilities().features())
                    .filteredOn(Capabilities.Feature::works)
                    .extracting(Capabilities.Feature::kind)
                    .doesNotContain(Kind.PROCESSOR_LIMIT, Kind.DISCONNECT);
            fleet.open(RUN);
            FleetProcess process = fleet.create(spec(fleet, RUN, 0, HangGuard.NANOS));
            assertThatThrownBy(() -> process.limitProcessors(1)).isInstanceOf(FleetException.class);
            assertThatThrownBy(process::pause)
                    .isInstanceOf(FleetException.class)
                    .hasMessage("cannot pause n1: it is not running or refuses signals");
        }
    }
}
