package dev.drydock.scenario.failure;

import dev.drydock.check.schedule.Channels;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Recording;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.Reduction;
import dev.drydock.check.schedule.Rehearsal;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Checks;
import dev.drydock.record.ShortStory;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.fault.FaultTraits;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Finds the story of one failed trial. It repeats the trial's steps in a group and reduces them. While the result is long, it
 * tries the same with early snapshots, and then random schedules.
 */
final class TrialStory {
    /** A story of at most this number of steps ends the search for a shorter one. */
    private static final int SHORT = 50;

    /** More steps than these are no story. */
    private static final int LONGEST = 300;

    private static final int SCHEDULES = 3_000;

    private static final String IN_A_SCRIPT =
            " in a script, where values have other names and no client gives up on a request";

    /** A reduced failure, the groups that it needs, and its summary, with {@code %s} as a placeholder for its size. */
    private record Found(Reduction reduction, StoryGroups<?, ?, ?> groups, String summary) {
        int steps() {
            return reduction.failure().events().size();
        }
    }

    private final GroupSpec group;
    private final int members;
    private final int spares;
    private final boolean fitsRandomScripts;
    private final RecordedTrial trial;
    private final String name;
    private final BooleanSupplier stop;
    private final List<Found> found = new ArrayList<>();

    /** The law to break; until the trial's steps have shown one, the check that failed. */
    private String law;

    /** The trial's steps, in the plainest form in which they break a law. */
    private Recording recording;

    /** The last attempt to repeat the trial's steps. */
    private Rehearsal rehearsal;

    /**
     * @param shard the one to follow, from 1; 1 without shards
     * @param name such as {@code trial 3}
     * @param stop ends the work by returning true, as it must from then on
     */
    TrialStory(TrialSpec spec, long seed, int shard, String name, BooleanSupplier stop) {
        this.stop = stop;
        this.group = spec.cluster().orElseThrow().group();
        this.members = group.replicas().size();
        this.spares = group.spares().size();
        this.trial = new RecordedTrial(spec, seed, shard, stop);
        this.fitsRandomScripts = spec.cluster().orElseThrow().faults().stream()
                .flatMap(fault -> FaultTraits.of(fault).stream())
                .allMatch(FaultTraits::fitsRandomScripts);
        this.name = group.shards().isPresent() ? "shard " + shard + " of " + name : name;
    }

    /** The law that broke first, or the name of the protocol's exception; empty if neither happened. */
    Optional<String> check() {
        return trial.check();
    }

    /**
     * Returns the story, or why there is none; empty if it was stopped before it had either. Can be called once.
     *
     * @param check the law that the trial broke, {@code linearizable}, {@code progress}, or the name of an exception
     */
    Optional<ShortStory> about(String check) {
        law = check.equals(Checks.PROGRESS) ? FairEnding.LAW : check;
        StoryGroups<?, ?, ?> own = new StoryGroups<>(group.protocol());
        Optional<? extends StoryGroups<?, ?, ?>> early = own.withEarlySnapshots();
        List<String> laws = chooseRecording(own);
        if (stop.getAsBoolean()) {
            return Optional.empty();
        }
        if (!laws.isEmpty()) {
            boolean same = laws.contains(law);
            law = same ? law : laws.getFirst();
            String subject = RunOutcome.capital(name)
                    + (isOfProgress() ? " leaves the group stuck. It" : same ? "" : " first violates " + law + ". It");
            reduce(own, subject + " can be reduced to %s.");
            early.filter(groups -> !isShort() && lawsBrokenIn(rehearsal(groups)).contains(law) && !stop.getAsBoolean())
                    .ifPresent(
                            groups -> reduce(groups, subject + " can be reduced to %s, if they take snapshots early."));
        }
        String reason = laws.isEmpty()
                ? whyNotRepeated()
                : "reducing " + name + " left " + steps(found.getFirst().steps());
        // Clocks must keep the readings of the trial, or a correct lease fails too.
        boolean searches = !isShort() && !isOfProgress() && !trial.recording().readsClocks() && fitsRandomScripts;
        if (searches) {
            search(early.isPresent() ? early.get() : own, reason);
        }
        return shortest()
                .filter(best -> best.steps() <= LONGEST)
                .map(TrialStory::story)
                .or(() -> stop.getAsBoolean()
                        ? Optional.empty()
                        : Optional.of(ShortStory.none(reason
                                + (searches
                                        ? "; " + CountText.grouped(SCHEDULES, "random schedule") + " gave none either"
                                        : ""))));
    }

    /** Takes the first form of the trial's steps that breaks a law, and returns those laws; empty if none does. */
    private List<String> chooseRecording(StoryGroups<?, ?, ?> groups) {
        if (obstacle().isPresent()) {
            return List.of();
        }
        Recording plain = trial.recording();
        List<Recording> forms = new ArrayList<>(List.of(plain, plain.withValueSizes()));
        // The network of a trial is the scenario's, whatever the protocol assumes.
        if (!groups.style().channels().equals(Channels.ANY)) {
            forms.addAll(
                    List.of(plain.withAnyChannels(), plain.withAnyChannels().withValueSizes()));
        }
        forms.addAll(forms.stream().map(Recording::withSessions).toList());
        for (Recording form : forms) {
            recording = form;
            rehearsal = rehearsal(groups).onCourse();
            List<String> laws = lawsBrokenIn(rehearsal);
            if (!laws.isEmpty()) {
                return laws;
            }
        }
        return List.of();
    }

    private Rehearsal rehearsal(StoryGroups<?, ?, ?> groups) {
        return new Rehearsal(recording, groups.open(members, spares), stop);
    }

    private List<String> lawsBrokenIn(Rehearsal attempt) {
        return isOfProgress() ? attempt.lawsBrokenOrStuck() : attempt.lawsBroken();
    }

    private boolean isOfProgress() {
        return law.equals(FairEnding.LAW);
    }

    private void reduce(StoryGroups<?, ?, ?> groups, String summary) {
        found.add(new Found(new Reducer(groups, law).until(stop).reduce(members, spares, recording), groups, summary));
    }

    /** Any broken law will do for a history that is not linearizable. */
    private void search(StoryGroups<?, ?, ?> groups, String reason) {
        groups.search(members, spares, SCHEDULES, other -> other.equals(law) || Checks.isOfLinearizability(law), stop)
                .ifPresent(failure -> found.add(new Found(
                        new Reducer(groups, failure.law())
                                .until(stop)
                                .reduce(failure.members(), failure.spares(), failure.events()),
                        groups,
                        RunOutcome.capital(reason)
                                + ". A random search found this counterexample of %s, which may have another cause.")));
    }

    private Optional<Found> shortest() {
        return found.stream().min(Comparator.comparingInt(Found::steps));
    }

    private boolean isShort() {
        return shortest().filter(best -> best.steps() <= SHORT).isPresent();
    }

    private Optional<String> obstacle() {
        if (group.initialLog().stream().anyMatch(entries -> entries > 0)) {
            return Optional.of("the nodes of " + name + " begin with entries in their logs, unlike those of a script");
        }
        return group.spares().stream().anyMatch(spare -> spare.number() <= members)
                ? Optional.of("the spares of " + name + " are not the last nodes, as in a script")
                : Optional.empty();
    }

    private String whyNotRepeated() {
        if (obstacle().isPresent()) {
            return obstacle().get();
        }
        if (rehearsal.hasLeftCourse()) {
            return "the nodes of " + name + " act differently" + IN_A_SCRIPT + ": after " + steps(rehearsal.steps())
                    + " they had sent " + CountText.grouped(Rehearsal.SURPLUS, "more message")
                    + ", and broken no invariant";
        }
        String all = (trial.isCutOff() ? "the first " + steps(RecordedTrial.MOST_EVENTS) : "the steps") + " of " + name;
        if (isOfProgress()) {
            return "the group is not stuck after " + all + ": it serves a new client once all nodes run and no message"
                    + " is lost. Look for a fault that lasts, too much load, or timeouts that are too short";
        }
        return all + " break no invariant" + (trial.isCutOff() ? "" : IN_A_SCRIPT);
    }

    private static String steps(int count) {
        return CountText.grouped(count, "step");
    }

    private static ShortStory story(Found best) {
        Failure failure = best.reduction().failure();
        StoryGroups<?, ?, ?> groups = best.groups();
        String size = steps(best.steps()) + " with " + CountText.grouped(failure.members() + failure.spares(), "node");
        boolean forgets = failure.events().stream()
                .anyMatch(event -> event instanceof Event.Wipe || event instanceof Event.LyingDisk);
        boolean unassumed = failure.events().stream().anyMatch(Event.UseChannels.class::isInstance);
        return new ShortStory(
                best.summary().replace("%s", size)
                        + (forgets
                                ? " A disk in it loses writes that it had confirmed, which protocols assume never happens."
                                : "")
                        + (unassumed
                                ? " The scenario's network loses, reorders or duplicates messages in a way that the"
                                        + " protocol's channels rule out."
                                : ""),
                Telling.of(failure, groups.open(failure.members(), failure.spares())),
                failure.violation(),
                best.reduction().minimal(),
                best.reduction().claim(),
                String.join("\n", failure.script(groups.protocol().provider().name(), groups.options())) + "\n");
    }
}
