package dev.drydock.player.homework;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.story.Lesson;
import dev.drydock.scenario.Protocols;
import java.util.List;
import org.junit.jupiter.api.Test;

class GiveawayTest {
    private static final String GROUP = "$ group 3 preVote=false\n$ start\n";

    static final String SERVICE = """
            $ scenario
            | scenario: One server
            | duration: 10s
            | services:
            |   api:
            |     traffic: { arrivals: { constant: 10/s } }
            |     work: 100ms
            |     servers: { count: 1 }
            |     balancer: { policy: random }
            $ slider load traffic.load from 10% to 90% by 10% at 10%
            $ choice work work
            $ option as it is = unchanged
            $ option 50 ms = 50ms
            $ run to end
            """;

    private static List<String> warnings(String story) {
        ChapterCheck check = ChapterCheck.of(Protocols.builtIn(), Lesson.read(story), name -> null)
                .getFirst();
        assertThat(check.problems()).isEmpty();
        return check.warnings();
    }

    @Test
    void valuesInTheTaskOrTheConditionsAreTried() {
        assertThat(warnings(SERVICE + "! Find a high load.\n! goal: load >= 50%\n"))
                .containsExactly("line 15: the goal is too easy, because its text gives the answer away: set load 50%");
        assertThat(warnings(SERVICE + "! Try 50ms, at 60 %.\n! goal: requests > 100\n"))
                .singleElement()
                .asString()
                .endsWith("set load 60%; set work 50 ms");
        assertThat(warnings(SERVICE + "! Serve 45 requests.\n! goal: requests >= 45\n! hint: 50%\n$ set load 50%\n"))
                .isEmpty();
    }

    @Test
    void commandsInTheTaskAndWaitingAreTried() {
        assertThat(warnings(GROUP + "! Crash n1, and see who takes over.\n! goal: n1 down and any leader\n"))
                .containsExactly(
                        "line 3: the goal is too easy, because its text gives the answer away: crash n1; run 2s");
        assertThat(warnings(GROUP + "! Get a leader.\n! goal: any leader\n"))
                .containsExactly("line 3: the goal is too easy, because just waiting reaches it: run 2s");
        assertThat(warnings(GROUP + "! Get a leader.\n! goal: any leader\n! forbid: run\n"))
                .isEmpty();
    }
}
