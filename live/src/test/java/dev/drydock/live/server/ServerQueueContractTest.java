package dev.drydock.live.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.balance.admission.AdmissionOptions;
import dev.drydock.balance.admission.CoDel;
import dev.drydock.balance.admission.ControlledDelay;
import dev.drydock.balance.limit.FixedLimit;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Discipline;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.server.ServerQueue.Diary;
import dev.drydock.live.server.ServerQueue.Kind;
import dev.drydock.protocol.balance.Admission;
import dev.drydock.protocol.balance.AdmissionFactory;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.SimulatedQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulated and live servers follow the same rules: with the same sequence of events they start, answer and reject the
 * same requests at the same times, and report the same load and waits. The live server runs in simulated time here.
 */
class ServerQueueContractTest {
    private static final long MILLI = 1_000_000;
    private static final long LOAD_WINDOW = 50 * MILLI;
    private static final int STEPS = 150;

    /** An event at a server. */
    private record Step(long at, String what, Consumer<ServerQueue> does) {}

    private interface Maker {
        ServerQueue make(Simulation simulation, Diary diary);
    }

    /** The log of a server, and after each step the time for its remaining work. */
    private record Result(List<String> diary, List<Long> backlogs) {}

    private static Result played(long seed, List<Step> story, Maker maker) {
        Simulation simulation = new Simulation(seed);
        List<String> diary = new ArrayList<>();
        List<Long> backlogs = new ArrayList<>();
        Diary noting = what -> diary.add(simulation.now() + ": " + what);
        ServerQueue queue = maker.make(simulation, noting);
        for (Step step : story) {
            simulation.runUntil(step.at());
            diary.add(simulation.now() + ": -- " + step.what());
            int before = diary.size();
            step.does().accept(queue);
            // The balancer processes notifications after the current event.
            simulation.runFor(0);
            if (step.what().contains(Trouble.Crash.class.getSimpleName())) {
                // The connections that a crash breaks have no order.
                diary.subList(before, diary.size()).sort(null);
            }
            noting.note(queue.totals());
            backlogs.add(queue.backlog());
        }
        simulation.runFor(1_000 * MILLI);
        noting.note(queue.totals());
        return new Result(diary, backlogs);
    }

    private static List<String> play(long seed, Kind kind, List<Step> story) {
        Result simulated =
                played(seed, story, (simulation, diary) -> new SimulatedQueue(simulation, kind, LOAD_WINDOW, diary));
        Result live = played(
                seed,
                story,
                (simulation, diary) -> new LiveQueue(simulation, kind, LOAD_WINDOW, SimulatedQueue.STREAMS, diary));
        int same = 0;
        int lines = Math.min(live.diary().size(), simulated.diary().size());
        while (same < lines && live.diary().get(same).equals(simulated.diary().get(same))) {
            same++;
        }
        assertThat(around(live.diary(), same)).isEqualTo(around(simulated.diary(), same));
        for (int i = 0; i < story.size(); i++) {
            // Sums of the same numbers in a different order.
            assertThat(live.backlogs().get(i)).isCloseTo(simulated.backlogs().get(i), within(1L));
        }
        return live.diary();
    }

    /** Returns the context of a difference: some lines before it, and those after it. */
    private static String around(List<String> diary, int line) {
        return String.join("\n", diary.subList(Math.max(0, line - 12), Math.min(diary.size(), line + 3)));
    }

    /**
     * Returns the outcomes of requests, which must be the same for both servers: their times, without the reported
     * load.
     */
    private static List<String> outcomes(Kind kind, Step... story) {
        return play(1, kind, List.of(story)).stream()
                .filter(line -> line.matches("[0-9]+: ([0-9]+ .*|idle)") && !line.contains(" here, "))
                .map(line -> line.replaceAll(", .*", ""))
                .toList();
    }

    private static Kind one(Discipline discipline, Optional<Integer> room) {
        return new Kind(1, 1, room, discipline, Optional.empty());
    }

    private static Step arrival(long now, int tag, long work) {
        return arrival(now, tag, work, 0, Long.MAX_VALUE);
    }

    @Test
    void whatFindsNoRoomIsRejectedAtOnce() {
        assertThat(outcomes(
                        one(Discipline.FIFO, Optional.of(1)),
                        arrival(10, 1, 100),
                        arrival(20, 2, 50),
                        arrival(30, 3, 5)))
                .containsExactly(
                        "10: 1 begun after 0",
                        "30: 3 REJECTED",
                        "110: 2 begun after 90",
                        "110: 1 OK",
                        "160: idle",
                        "160: 2 OK");
    }

    @Test
    void theLowestPriorityIsServedFirstAndNothingIsInterrupted() {
        assertThat(outcomes(
                        one(Discipline.PRIORITY, Optional.empty()),
                        arrival(10, 1, 100, 2, Long.MAX_VALUE),
                        arrival(20, 2, 50, 1, Long.MAX_VALUE),
                        arrival(30, 3, 50, 0, Long.MAX_VALUE)))
                .containsSubsequence("10: 1 begun after 0", "110: 3 begun after 80", "160: 2 begun after 140");
    }

    @Test
    void aRequestThatIsCancelledMakesRoomForTheNext() {
        assertThat(outcomes(
                        one(Discipline.LIFO, Optional.empty()),
                        arrival(10, 1, 100),
                        arrival(20, 2, 50),
                        arrival(30, 3, 50),
                        new Step(40, "cancel 1", queue -> queue.cancel(1)),
                        new Step(50, "cancel 2", queue -> queue.cancel(2))))
                .containsExactly("10: 1 begun after 0", "40: 3 begun after 10", "90: idle", "90: 3 OK");
    }

    @Test
    void aSlowerServerTakesLongerOverWhatIsLeft() {
        assertThat(outcomes(
                        one(Discipline.FIFO, Optional.empty()),
                        arrival(10, 1, 100),
                        condition(60, List.of(new Trouble.Slow(4)))))
                .contains("260: 1 OK");
    }

    @Test
    void aPausedServerKeepsWhatItHasAndGoesOnAfterwards() {
        assertThat(outcomes(
                        one(Discipline.FIFO, Optional.empty()),
                        arrival(10, 1, 100),
                        condition(60, List.of(new Trouble.Pause())),
                        arrival(70, 2, 10),
                        condition(200, List.of())))
                .containsExactly(
                        "10: 1 begun after 0", "250: 2 begun after 180", "250: 1 OK", "260: idle", "260: 2 OK");
    }

    @Test
    void aBlackHoleForgetsWhatItTookAndServesWhatCameBefore() {
        assertThat(outcomes(
                        one(Discipline.FIFO, Optional.empty()),
                        arrival(10, 1, 100),
                        condition(20, List.of(new Trouble.BlackHole())),
                        arrival(30, 2, 10),
                        condition(200, List.of()),
                        arrival(210, 3, 10)))
                .containsExactly(
                        "10: 1 begun after 0",
                        "110: 1 OK",
                        "200: idle",
                        "210: 3 begun after 0",
                        "220: idle",
                        "220: 3 OK");
    }

    @Property(tries = 1_000)
    @Tag("simulation")
    void bothTellTheSameStory(@ForAll long seed) {
        RandomStream random = new RandomStream(seed);
        Kind kind = kind(random);
        play(seed, kind, story(kind, random));
    }

    private static Kind kind(RandomStream random) {
        Discipline discipline = List.of(Discipline.FIFO, Discipline.FIFO, Discipline.LIFO, Discipline.PRIORITY)
                .get(random.nextInt(4));
        Optional<Integer> room = random.nextInt(2) == 0 ? Optional.empty() : Optional.of(random.nextInt(6));
        Optional<AdmissionFactory> rules = switch (random.nextInt(4)) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of(new RandomRejection(0.2));
            default -> Optional.of(options(discipline, random));
        };
        double speed = random.nextInt(2) == 0 ? 1 : 0.3 + random.nextDouble();
        return new Kind(1 + random.nextInt(3), speed, room, discipline, rules);
    }

    private static AdmissionOptions options(Discipline discipline, RandomStream random) {
        Optional<ControlledDelay.Options> delay = some(random, new ControlledDelay.Options(MILLI, 3 * MILLI));
        Optional<CoDel.Options> codel =
                delay.isPresent() ? Optional.empty() : some(random, new CoDel.Options(MILLI, 3 * MILLI));
        return new AdmissionOptions(
                some(random, new FixedLimit.Options(1 + random.nextInt(8))),
                inOrder(discipline, some(random, random.nextLong(2 * MILLI))),
                inOrder(discipline, codel),
                inOrder(discipline, delay),
                inOrder(discipline, some(random, random.nextInt(4))));
    }

    /** Rejects a share of arriving requests, and of those that are about to be served, even if a core is free. */
    private record RandomRejection(double share) implements AdmissionFactory {
        @Override
        public boolean looksAtQueue() {
            return false;
        }

        @Override
        public Admission create(Randomness random) {
            return new Admission() {
                @Override
                public boolean admits(int waiting, int inService, long deadlineNanos, long now) {
                    return !random.nextBoolean(share);
                }

                @Override
                public boolean serves(long waitedNanos, int waiting, long deadlineNanos, long now) {
                    return !random.nextBoolean(share);
                }

                @Override
                public boolean newestFirst(int waiting, long now) {
                    return false;
                }
            };
        }
    }

    private static <T> Optional<T> some(RandomStream random, T value) {
        return random.nextInt(2) == 0 ? Optional.empty() : Optional.of(value);
    }

    /** These rules require the discipline fifo. */
    private static <T> Optional<T> inOrder(Discipline discipline, Optional<T> rule) {
        return discipline == Discipline.FIFO ? rule : Optional.empty();
    }

    private static List<Step> story(Kind kind, RandomStream random) {
        List<Step> story = new ArrayList<>();
        List<Trouble> troubles = new ArrayList<>();
        long now = 0;
        for (int i = 0; i < STEPS; i++) {
            now += 1 + (long) (random.nextExponential() * MILLI / kind.cores());
            story.add(step(now, i, troubles, random));
        }
        story.add(condition(now + 1, List.of()));
        return story;
    }

    private static Step step(long now, int tag, List<Trouble> troubles, RandomStream random) {
        // A frozen process hears of no cancellation and no probe.
        int what = troubles.contains(new Trouble.Pause()) ? (17 + random.nextInt(5)) % 20 : random.nextInt(20);
        if (what < 13) {
            long work = 1 + (long) (random.nextExponential() * MILLI);
            int priority = random.nextInt(3);
            long deadline = random.nextInt(3) == 0 ? Long.MAX_VALUE : now + random.nextLong(6 * MILLI);
            return arrival(now, tag, work, priority, deadline);
        } else if (what < 16) {
            int which = Math.max(0, tag - random.nextInt(10));
            return new Step(now, "cancel " + which, queue -> queue.cancel(which));
        } else if (what == 16) {
            long work = 1 + random.nextLong(MILLI);
            return new Step(now, "burden " + work, queue -> queue.addWork(work));
        } else if (what == 17) {
            double share = 0.2 + random.nextDouble();
            return new Step(now, "speed " + share, queue -> queue.pace(share));
        } else if (troubles.isEmpty() || random.nextInt(3) == 0) {
            Trouble trouble = List.of(
                            new Trouble.Slow(1 + 3 * random.nextDouble()),
                            new Trouble.Pause(),
                            new Trouble.Errors(0.4),
                            new Trouble.Sinkhole(),
                            new Trouble.BlackHole(),
                            new Trouble.Closing(),
                            new Trouble.Leak(0.4),
                            new Trouble.Crash(false),
                            new Trouble.Crash(true))
                    .get(random.nextInt(9));
            troubles.add(trouble);
        } else {
            troubles.remove(random.nextInt(troubles.size()));
        }
        return condition(now, troubles);
    }

    private static Step condition(long now, List<Trouble> troubles) {
        Condition sum = Condition.of(troubles);
        return new Step(now, troubles.toString(), queue -> queue.condition(sum));
    }

    private static Step arrival(long now, int tag, long work, int priority, long deadline) {
        return new Step(
                now,
                tag + " arrives with " + work + ", priority " + priority + ", deadline " + deadline,
                queue -> queue.arrive(tag, work, priority, deadline));
    }
}
