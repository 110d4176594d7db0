package dev.drydock.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.live.fleet.RunOwner;
import dev.drydock.live.fleet.docker.DockerEngine;
import dev.drydock.live.fleet.docker.WithDocker;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LiveCleanCommandTest {
    private Done done;
    private final String run = "clean-test-" + UUID.randomUUID().toString().substring(0, 8);

    private int clean(String... more) {
        List<Object> arguments = new ArrayList<>(List.of("live", "clean"));
        arguments.addAll(List.of(more));
        done = Done.drydock(arguments.toArray());
        return done.status();
    }

    private void leave(RunOwner owner) {
        try (DockerEngine engine = DockerEngine.connect()) {
            engine.call(
                    "make a volume",
                    () -> engine.client()
                            .createVolumeCmd()
                            .withName("drydock-" + run)
                            .withLabels(owner.labels(run))
                            .exec());
        }
    }

    @Test
    void aRunAndEverythingContradictEachOther() {
        assertThat(clean("d-1", "--all")).isEqualTo(2);
        assertThat(done.err()).contains("name a run or use --all, not both");
    }

    @Test
    @WithDocker
    void whatAKilledRunLeftIsRemovedAndListed() {
        RunOwner dead = new RunOwner(RunOwner.self().process(), RunOwner.self().startedMillis() - 60_000, 1);
        leave(dead);
        assertThat(clean(run)).isZero();
        assertThat(done.out()).isEqualTo("removed volume drydock-" + run + " of run " + run + "\n");
        assertThat(clean(run)).isEqualTo(2);
        assertThat(done.err()).contains("there are no leftovers of run " + run);
    }

    @Test
    @WithDocker
    void aRunInUseIsLeftAloneUnlessForced() {
        leave(RunOwner.self());
        assertThat(clean(run)).isEqualTo(1);
        assertThat(done.out())
                .startsWith("skipped: run " + run + ", which is in use by process "
                        + RunOwner.self().process());
        assertThat(clean(run, "--force")).isZero();
        assertThat(done.out()).contains("removed volume drydock-" + run);
    }
}
