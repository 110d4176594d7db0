package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.system.SystemProcess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SupervisedProgramsTest {
    private final ControlPorts ports = new ControlPorts();
    private final Processes processes = ports.processes;
    private final List<String> ofContainer = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        IdleProcess container = new IdleProcess("n1") {
            @Override
            public void start() {
                ofContainer.add("start");
                super.start();
            }

            @Override
            public void kill() {
                ofContainer.add("kill");
            }
        };
        ports.add(container, List.of(SystemProcess.KILL, SystemProcess.START));
        processes.programs().add("n1");
    }

    @AfterEach
    void end() {
        ports.close();
    }

    @Test
    void aRunningProgramIsKilledAndStartedWithoutItsContainer() {
        processes.kill("n1", "");
        assertThat(processes.isUp("n1")).isFalse();
        assertThat(ports.lastBody("n1", SystemProcess.KILL)).isNotNull();

        processes.start("n1");
        assertThat(ports.lastBody("n1", SystemProcess.START)).isNotNull();
        assertThat(ofContainer).containsExactly("start");
    }

    @Test
    @Tag("simulation")
    void aPausedSupervisorCannotAnswerSoItsContainerIsKilled() {
        processes.pause("n1");
        processes.kill("n1", "");
        processes.start("n1");

        assertThat(ofContainer).containsExactly("start", "kill", "start");
        assertThat(ports.lastBody("n1", SystemProcess.START)).isNull();
    }
}
