package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.GroupNode;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The promises that concern a whole group over some time; each method tests one. */
final class Promises<S, M extends Message, O extends Record> {

    private static final int EVENTS = 600;

    /** A group that can work acknowledges more than these writes while it heals. */
    private static final int PROGRESS = 10;

    private static final int ENDLESS = 10_000;

    private static final int GUIDED = 2_000;

    /** Sessions of the clients here, above those of random schedules. */
    private static final long SESSIONS = 1_000_000;

    private final Subject<S, M, O> subject;
    private final Odds odds;
    private final int schedules;

    Promises(Subject<S, M, O> subject, Odds odds, int schedules) {
        this.schedules = schedules;
        this.subject = subject;
        this.odds = odds;
    }

    /** One group, and the schedule that makes things happen to it. */
    private record Play<S, M extends Message>(Group<S, M> group, RandomSchedule schedule, Dice dice) {

        /** Returns the first law that was broken. */
        Optional<String> broken() {
            return group.violations().stream().findFirst();
        }

        List<GroupNode<S, M>> nodes() {
            return IntStream.rangeClosed(1, group.size()).mapToObj(group::node).toList();
        }

        void crashAll() {
            IntStream.rangeClosed(1, group.size()).forEach(group::crash);
        }
    }

    /** A story with one group. */
    @FunctionalInterface
    private interface Story<S, M extends Message> {
        Optional<String> problem(Play<S, M> play);
    }

    private Finding eachSeed(Story<S, M> story) {
        return eachSeed(story, false);
    }

    /** These schedules cannot be reduced, so a failure comes with the script of a guided search, if that finds one. */
    private Finding eachSeed(Story<S, M> story, boolean corrupts) {
        Tried tried = new Tried();
        List<Integer> sizes = subject.sizes();
        for (int seed = 0; seed < schedules; seed++) {
            Group<S, M> group = subject.group(sizes.get(seed % sizes.size()), new EffectRules<>(subject));
            RandomSchedule schedule = new RandomSchedule(group, odds, seed);
            Play<S, M> play = new Play<>(group, schedule, new Dice(seed));
            int number = seed;
            Optional<String> problem = story.problem(play)
                    .or(play::broken)
                    .map(text -> "in a group of " + group.size() + " (seed " + number + "): " + text);
            if (problem.isPresent()) {
                return Finding.broken(problem.get()
                        + subject.searchGuided(GUIDED, corrupts)
                                .map(told -> "\nPerhaps for the same reason, a law is broken " + told)
                                .orElse(""));
            }
            tried.add(group.size(), group);
        }
        return tried.finding("");
    }

    Finding appliesOnce() {
        Odds retries = odds.withRequests(60, 60);
        return eachSeed(play -> {
            RandomSchedule schedule =
                    new RandomSchedule(play.group(), retries, play.dice().below(Long.MAX_VALUE));
            schedule.run(EVENTS);
            schedule.heal();
            for (GroupNode<S, M> node : play.nodes()) {
                HashSet<String> once = new HashSet<>();
                for (String write : node.writes("word")) {
                    if (!once.add(write)) {
                        return Optional.of(node.id() + " applied " + write + " twice");
                    }
                }
            }
            return Optional.empty();
        });
    }

    Finding durableBeforeAnswered() {
        return eachSeed(play -> {
            Group<S, M> group = play.group();
            group.slowDisks();
            play.schedule().heal();
            int before = group.acknowledged();
            group.write(group.leader().orElse(1), SESSIONS, "last");
            for (int steps = 0; group.acknowledged() == before; steps++) {
                if (steps > ENDLESS || !advance(play)) {
                    return Optional.of("without any fault a write was never acknowledged");
                }
            }
            play.crashAll();
            play.schedule().heal();
            return lacking(play, List.of("last"), "was acknowledged, then all nodes crashed and restarted");
        });
    }

    /** Delivers a message or finishes a write, at random, or fires the next timer. Returns whether there was any. */
    private static boolean advance(Play<?, ?> play) {
        Group<?, ?> group = play.group();
        List<Integer> writing = IntStream.rangeClosed(1, group.size())
                .filter(number -> group.node(number).awaitsSync())
                .boxed()
                .toList();
        int choices = writing.size() + group.waiting();
        if (choices == 0) {
            return group.fireNext();
        }
        int choice = play.dice().below(choices);
        if (choice < writing.size()) {
            group.sync(writing.get(choice));
        } else {
            group.deliver(choice - writing.size());
        }
        return true;
    }

    Finding recovers() {
        return eachSeed(play -> {
            play.schedule().run(EVENTS);
            play.schedule().heal();
            List<String> known = play.group().node(1).writes("word");
            for (int number = 1; number <= play.group().size(); number++) {
                play.group().crash(number);
                play.group().start(number);
            }
            play.crashAll();
            play.schedule().heal();
            return lacking(play, known, "was applied by all, then all nodes restarted");
        });
    }

    Finding makesProgress() {
        return eachSeed(play -> {
            play.schedule().run(EVENTS);
            int before = play.group().acknowledged();
            play.schedule().heal();
            int more = play.group().acknowledged() - before;
            if (more <= PROGRESS) {
                return Optional.of("after all faults ended, only " + more + " writes were acknowledged");
            }
            return lacking(play, play.group().node(1).writes("word"), "was applied by n1");
        });
    }

    /** Returns a write that some node lacks. */
    private static Optional<String> lacking(Play<?, ?> play, List<String> writes, String story) {
        for (GroupNode<?, ?> node : play.nodes()) {
            HashSet<String> held = new HashSet<>(node.writes("word"));
            for (String write : writes) {
                if (!held.contains(write)) {
                    return Optional.of(write + " " + story + "; " + node.id() + " lacks it");
                }
            }
        }
        return Optional.empty();
    }

    Finding answersEveryone() {
        return eachSeed(play -> {
            Group<S, M> group = play.group();
            play.schedule().heal();
            for (int number = 1; number <= group.size(); number++) {
                long session = SESSIONS + 10L * number;
                group.write(number, session, "w" + session);
                group.read(number, session + 1);
                group.administer(
                        number,
                        session + 2,
                        new Administration.AddMember(group.node(1).id()));
                // Some protocols wait a little before they send.
                for (int timers = 0; timers < 3 * group.size(); timers++) {
                    group.settleAll();
                    group.fireNext();
                }
                List<String> answers = play.nodes().stream()
                        .flatMap(node -> node.answers().stream())
                        .toList();
                boolean serves = subject.provider().servesAnywhere();
                Optional<String> problem = unanswered(answers, "write " + session, serves, "done")
                        .or(() -> unanswered(answers, "read " + (session + 1), serves, "read after"))
                        .or(() -> unanswered(answers, "write " + (session + 2), false, ""));
                if (problem.isPresent()) {
                    return problem;
                }
            }
            return Optional.empty();
        });
    }

    private static Optional<String> unanswered(List<String> answers, String request, boolean serves, String result) {
        List<String> own = answers.stream()
                .filter(answer -> answer.startsWith(request + ".1: "))
                .toList();
        if (own.isEmpty()) {
            return Optional.of("there was no answer to " + request);
        }
        return serves && own.stream().noneMatch(answer -> answer.contains(": " + result))
                ? Optional.of("every node serves requests, but one answered " + own.get(0))
                : Optional.empty();
    }

    Finding haltsSafely() {
        return eachSeed(
                play -> {
                    Group<S, M> group = play.group();
                    play.schedule().run(EVENTS);
                    play.schedule().heal();
                    int ruined = 1 + play.dice().below(group.size());
                    group.crash(ruined);
                    group.corrupt(ruined, group.node(ruined).journal().size() / 2);
                    play.schedule().heal();
                    return Optional.empty();
                },
                true);
    }
}
