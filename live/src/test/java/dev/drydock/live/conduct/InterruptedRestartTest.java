package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InterruptedRestartTest {
    @Test
    @Tag("simulation")
    void aStopDuringAKillStartsNothing() throws Exception {
        Thread controller = Thread.currentThread();
        CompletableFuture<Void> dead = new CompletableFuture<>();
        CompletableFuture<Void> restarted = new CompletableFuture<>();
        try (ControlPorts ports = new ControlPorts()) {
            ports.add(
                    new IdleProcess("n1") {
                        @Override
                        public void kill() {
                            controller.interrupt();
                            dead.join();
                        }

                        @Override
                        public void start() {
                            super.start();
                            if (ports.processes.lives("n1") > 1) {
                                restarted.complete(null);
                            }
                        }
                    },
                    List.of());

            ports.processes.inParallel(List.of("n1"), node -> ports.processes.kill(node, ""));
            ports.processes.startStopped(List.of("n1"));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(restarted).failsWithin(300, TimeUnit.MILLISECONDS);
        } finally {
            dead.complete(null);
        }
    }
}
