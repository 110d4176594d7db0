package dev.drydock.regression.turns;

import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Round;
import dev.drydock.regression.RoundState;
import dev.drydock.regression.RoundWatch;
import dev.drydock.turns.Connection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Runs one process of each side, from its start until all have ended or the watch ends them. */
final class ProcessRound {
    private static final Duration DEATH = Duration.ofSeconds(30);
    private static final long WATCH_NANOS = 250_000_000;

    private final List<SideState> states = new ArrayList<>();
    private final BlockingQueue<Event> events;
    private final HangLimits limits;
    private final RoundWatch watch;
    private final List<ProcessTurn> turns = new ArrayList<>();
    private final long began = System.nanoTime();

    ProcessRound(
            List<? extends Participant> participants,
            BlockingQueue<Event> events,
            HangLimits limits,
            RoundWatch watch) {
        for (Participant participant : participants) {
            states.add(new SideState(participant));
        }
        this.events = events;
        this.limits = limits;
        this.watch = watch;
    }

    /** Thrown when the watch ends the round. */
    private static final class Cut extends Exception {
        private static final long serialVersionUID = 1;

        private final transient RoundState state;

        Cut(RoundState state) {
            this.state = state;
        }
    }

    /** State of the process of one side. */
    private static final class SideState {
        final Participant participant;
        CompletableFuture<Optional<String>> end = CompletableFuture.completedFuture(Optional.empty());
        Connection connection;
        boolean ready;
        boolean working;
        boolean ended;

        /** True if it was given its next turn ahead of time. */
        boolean ahead;

        final TurnTimes times = new TurnTimes();
        Duration limit = Duration.ZERO;

        SideState(Participant participant) {
            this.participant = participant;
        }

        /** Returns true if more turns are possible. */
        boolean takesPart() {
            return connection != null;
        }

        boolean isGone() {
            return ended && connection == null;
        }
    }

    Round run(RandomGenerator random) {
        List<SideState> order = new ArrayList<>(states);
        Collections.shuffle(order, java.util.Random.from(random));
        try {
            for (SideState state : order) {
                int side = states.indexOf(state);
                state.end = state.participant
                        .start()
                        .whenComplete((failure, broken) -> events.add(new Event.Ended(side, failure)));
            }
            for (SideState state : order) {
                await(state, () -> state.ready || state.isGone(), limits.start(), "did not start to measure");
            }
            while (order.stream().anyMatch(SideState::takesPart)) {
                for (SideState state : order) {
                    if (state.takesPart()) {
                        take(state);
                    }
                }
            }
            for (SideState state : order) {
                await(state, state::isGone, limits.pause(), "did not end after its last turn");
                if (state.times.turns() == 0) {
                    throw broken(state, "ended without a measurement");
                }
            }
        } catch (Cut cut) {
            boolean complete = cut.state.sides().stream().allMatch(side -> side.turns() > 0 && side.turnsLeft() == 0);
            return new Round(turns, complete ? Optional.empty() : Optional.of(cut.state));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BrokenBenchmark("the measurement was interrupted");
        } finally {
            end();
        }
        return new Round(turns, Optional.empty());
    }

    /**
     * Lets one process work until it asks for another turn or leaves. JMH's work between iterations is part of the
     * turn.
     */
    private void take(SideState state) throws InterruptedException, Cut {
        if (!state.ahead) {
            grant(state);
        }
        state.ahead = false;
        await(state, () -> !state.working, state.limit, "took too long for one iteration");
        await(state, () -> state.ready || !state.takesPart(), limits.pause(), "neither continued nor ended");
        // Processes that have had their last turn are left to end by themselves.
        if (states.stream().anyMatch(SideState::takesPart)) {
            askWatch();
        }
    }

    private static void grant(SideState state) {
        state.ready = false;
        state.working = true;
        state.times.begin(System.nanoTime());
        try {
            state.connection.send("go");
        } catch (IOException e) {
            // The process has ended; its event follows.
        }
    }

    private void askWatch() throws Cut {
        long now = System.nanoTime();
        RoundState round = new RoundState(
                (double) (now - began) / 1e9,
                turns,
                states.stream()
                        .map(each -> each.times.progress(each.participant.name(), each.working, each.isGone(), now))
                        .toList());
        RoundWatch.Step step = watch.next(round);
        if (step == RoundWatch.Step.END) {
            throw new Cut(round);
        }
        if (step == RoundWatch.Step.START_OTHERS) {
            startOthers();
        }
    }

    private void startOthers() {
        int current = states.stream()
                .filter(state -> state.working)
                .mapToInt(state -> state.times.turns())
                .max()
                .orElse(-1);
        for (SideState state : states) {
            if (state.ready && !state.ahead && state.times.turns() <= current) {
                state.ahead = true;
                grant(state);
            }
        }
    }

    /** Handles events of all processes until this one fulfils the condition. */
    private void await(SideState state, BooleanSupplier condition, Duration limit, String problem)
            throws InterruptedException, Cut {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            Event event = poll(Math.min(WATCH_NANOS, deadline - System.nanoTime()));
            if (event != null) {
                handle(states.get(event.side()), event);
            } else if (deadline - System.nanoTime() <= 0) {
                throw broken(state, problem + " (limit: " + limit.toSeconds() + " s)");
            } else {
                askWatch();
            }
        }
    }

    /** Returns the next event; null if there is none in time. */
    private Event poll(long nanos) throws InterruptedException {
        long before = System.nanoTime();
        Event event = events.poll(nanos, TimeUnit.NANOSECONDS);
        long frozen = System.nanoTime() - before - 2 * WATCH_NANOS;
        if (frozen > 0) {
            states.forEach(state -> state.times.skip(frozen));
        }
        return event;
    }

    private void handle(SideState state, Event event) {
        switch (event) {
            case Event.Message message -> {
                state.connection = message.connection();
                handle(state, message.side(), message.words());
            }
            case Event.Disconnected left -> {
                if (state.connection == left.connection()) {
                    state.connection = null;
                    state.ready = false;
                    state.working = false;
                }
            }
            case Event.Ended ended -> {
                state.ended = true;
                if (ended.failure().isPresent()) {
                    throw broken(state, ended.failure().get());
                }
            }
        }
    }

    private void handle(SideState state, int side, List<String> words) {
        try {
            if (words.get(0).equals("ready")) {
                state.limit = Duration.ofMillis(Long.parseLong(words.get(1)));
                state.times.plan(Long.parseLong(words.get(2)) / 1e3, Integer.parseInt(words.get(3)));
                state.ready = true;
                return;
            }
            if (words.get(0).equals("done") && state.working) {
                turns.add(TurnReports.turn(side, words));
                state.times.finish(turns.getLast(), System.nanoTime());
                state.working = false;
                return;
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            // Not a valid report.
        }
        throw broken(state, "sent something that is not a report of a turn: " + words);
    }

    private static BrokenBenchmark broken(SideState state, String problem) {
        List<String> last = state.participant.lastLines().stream()
                .filter(line -> !line.equals(problem))
                .toList();
        String message = state.participant.name() + ": " + problem;
        return new BrokenBenchmark(last.isEmpty() ? message : message + "\n  " + String.join("\n  ", last));
    }

    /** Ends the remaining processes and waits for their end. */
    private void end() {
        for (SideState state : states) {
            if (!state.end.isDone()) {
                state.participant.kill();
            }
        }
        for (SideState state : states) {
            try {
                state.end.get(DEATH.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException e) {
                // Nothing else can be done.
            }
        }
    }
}
