package dev.drydock.engine.balance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Health;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The calls that the health view gets, and the resulting changes for the balancer and the timeline. */
class RosterTest {
    // The stream draws 88 for the first interval between checks, and all later ones are 100.

    private static final List<Servers.Server> ALL =
            List.of(new Servers.Server("s1", 1, 0), new Servers.Server("s2", 1, 0), new Servers.Server("s3", 1, 0));

    private final TestWorld world = new TestWorld();
    /** Checks that were sent or withdrawn, and their results as passed to the view. */
    private final List<String> checks = new ArrayList<>();

    private final List<String> used = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final View view = new View();

    /** Treats every listed server as healthy, and panics if there are few; checks every 100 ns, ticks every 1,000. */
    private final class View implements Health {
        private long timeoutNanos = 30;
        private boolean deep;
        private Servers servers = Servers.of(List.of());
        private int finished;

        @Override
        public boolean listed(List<Servers.Server> all, int[] listed, long now) {
            servers = Servers.of(all, listed);
            return true;
        }

        @Override
        public boolean finished(int server, Ended ended, long latencyNanos, long now) {
            finished++;
            return false;
        }

        @Override
        public boolean checked(int server, boolean passed, long now) {
            throw new AssertionError("only how it ended says whether there was an answer");
        }

        @Override
        public boolean checked(int server, Ended how, long now) {
            checks.add(now + " s" + server + " " + how);
            return false;
        }

        @Override
        public boolean tick(long now) {
            checks.add(now + " tick");
            return false;
        }

        @Override
        public long intervalNanos() {
            return 1_000;
        }

        @Override
        public long checkNanos() {
            return 100;
        }

        @Override
        public long checkTimeoutNanos() {
            return timeoutNanos;
        }

        @Override
        public boolean checksDeeply() {
            return deep;
        }

        @Override
        public Servers view() {
            return servers;
        }

        @Override
        public boolean isInPanic() {
            return servers.count() == 1;
        }
    }

    private Roster roster(boolean deep) {
        Roster.Owner owner = new Roster.Owner() {
            @Override
            public void servers(Servers among) {
                used.add(among.toString());
            }

            @Override
            public long sendCheck(int server, int round, long costNanos) {
                checks.add(world.now() + " to s" + server);
                return 100L * server + round;
            }

            @Override
            public void withdrawCheck(int server, long check) {
                checks.add(world.now() + " withdrawn " + check);
            }
        };
        view.deep = deep;
        Setup setup = new Setup(0, 1, 0, world.stream("balancer"));
        Roster roster = new Roster(world, owner, setup, ALL, same -> view, new TimelineNotes("api", 1, notes::add));
        roster.start();
        return roster;
    }

    @Test
    void checksBeginWhenAServerIsListedAndEndWhenItIsNot() {
        Roster roster = roster(true);
        roster.listed(new int[] {0, 2});
        world.runUntil(10);
        roster.listed(new int[] {0, 1});
        world.runUntil(20);
        assertThat(checks).containsExactly("0 to s0", "0 to s2", "10 withdrawn 201", "10 to s1");
    }

    @Test
    void aCheckFailsWhenItsTimeIsOverAndALaterAnswerIsIgnored() {
        Roster roster = roster(true);
        roster.listed(new int[] {1});
        world.runUntil(50);
        roster.checked(1, 1, Ended.OK);
        world.runUntil(140);
        roster.checked(1, 1, Ended.OK);
        roster.checked(1, 2, Ended.OK);
        world.runUntil(190);
        assertThat(checks).containsExactly("0 to s1", "30 withdrawn 101", "30 s1 TIMED_OUT", "118 to s1", "140 s1 OK");
    }

    /** Envoy 1.36.4, {@code handleSuccess} and {@code handleFailure} in {@code health_checker_base_impl.cc}; HAProxy 2.6.0, {@code check.c}. */
    @Test
    void theIntervalBeginsWhenACheckEndsHoweverLongThatTakes() {
        view.timeoutNanos = 250;
        Roster roster = roster(true);
        roster.listed(new int[] {0});
        world.runUntil(370);
        roster.checked(0, 2, Ended.OK);
        world.runUntil(480);
        assertThat(checks)
                .containsExactly(
                        "0 to s0", "250 withdrawn 1", "250 s0 TIMED_OUT", "338 to s0", "370 s0 OK", "470 to s0");
    }

    @Test
    void anyAnswerWillDoForAShallowCheck() {
        for (boolean deep : new boolean[] {true, false}) {
            Roster roster = roster(deep);
            roster.listed(new int[] {0});
            world.runUntil(world.now());
            roster.checked(0, 1, Ended.FAILED);
            roster.close();
        }
        assertThat(checks).containsExactly("0 to s0", "0 s0 FAILED", "0 to s0", "0 s0 OK");
    }

    @Test
    void theTimelineSaysWhatChangesAndHowLongThereIsPanic() {
        Roster roster = roster(true);
        roster.listed(new int[] {0, 1});
        world.runUntil(200);
        roster.listed(new int[] {2});
        world.runUntil(500);
        roster.listed(new int[] {0, 2});
        world.runUntil(600);
        assertThat(used)
                .containsExactly("Servers[] of 3", "Servers[0, 1] of 3", "Servers[2] of 3", "Servers[0, 2] of 3");
        assertThat(notes)
                .containsExactly(
                        "the balancer of api stops using s1 s2",
                        "the balancer of api starts using s3",
                        "the balancer of api enters panic mode: too few servers are healthy",
                        "the balancer of api starts using s1",
                        "the balancer of api leaves panic mode");
        assertThat(roster.panicNanos()).isEqualTo(300);
    }

    @Test
    void nothingHappensOnceItIsClosed() {
        Roster roster = roster(true);
        roster.listed(new int[] {0});
        world.runUntil(0);
        roster.finished(0, Ended.OK, 1);
        roster.close();
        roster.finished(0, Ended.OK, 1);
        world.runUntil(5_000);
        assertThat(checks).containsExactly("0 to s0", "0 withdrawn 1");
        assertThat(view.finished).isEqualTo(1);
    }

    @Test
    void notesOfManyServersAndOfManyChangesAreShort() {
        TimelineNotes several = new TimelineNotes("api", 2, notes::add);
        several.changed(1, Servers.alike(0), Servers.alike(6));
        assertThat(notes).containsExactly("balancer 2 of api starts using 6 servers");
        for (int i = 0; i < 2_000; i++) {
            several.panics(0, i % 2 == 0);
        }
        assertThat(notes).hasSize(1_000);
    }
}
