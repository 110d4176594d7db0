package dev.drydock.engine.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When servers are asked for reports, and which report counts. */
class BulletinBoardTest {
    /** What the stream draws for a period of 100. */
    private static final int PHASE = 77;

    private final TestWorld world = new TestWorld();
    private final List<String> asked = new ArrayList<>();

    private BulletinBoard board(long refreshNanos, boolean apart) {
        BulletinBoard board = new BulletinBoard(
                world, 2, refreshNanos, apart, world.stream("board"), server -> asked.add(world.now() + " s" + server));
        board.start(0);
        return board;
    }

    @Test
    void aReportThatWasOvertakenIsIgnored() {
        BulletinBoard board = board(0, false);
        board.report(1, 20, 5, 500);
        board.report(1, 10, 3, 300);
        assertThat(board.requestsAt(1)).isEqualTo(5);
        assertThat(board.workAt(1)).isEqualTo(500);
        assertThat(board.requestsAt(0)).isZero();
    }

    @Test
    void serversAreAskedTogetherAndNewOnesWithThem() {
        BulletinBoard board = board(100, false);
        world.runUntil(100);
        board.add();
        world.runUntil(250);
        board.close();
        world.runUntil(500);
        assertThat(asked)
                .containsExactly(
                        PHASE + " s0",
                        PHASE + " s1",
                        (PHASE + 100) + " s0",
                        (PHASE + 100) + " s1",
                        (PHASE + 100) + " s2");
    }

    @Test
    void serversApartAreAskedAtTimesOfTheirOwn() {
        board(1_000, true);
        world.runUntil(999);
        assertThat(asked)
                .hasSize(2)
                .extracting(line -> line.substring(0, line.indexOf(' ')))
                .doesNotHaveDuplicates();
    }

    @Test
    void latenessDoesNotAddUp() {
        world.lateness = 7;
        board(100, false);
        world.runUntil(1_010);
        assertThat(asked).hasSize(20).endsWith((PHASE + 907) + " s0", (PHASE + 907) + " s1");
    }
}
