package dev.drydock.scenario.failure;

import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Recording;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.Reduction;
import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.ShortStory;
import dev.drydock.report.wording.Words;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.keys.ProtocolOptions;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the story of a failed trial: records the trial as a schedule, repeats that in a group, and reduces it. */
public final class ShortStories {
    /** Nobody reads more steps than these. */
    private static final int LONGEST = 300;

    private final GroupSpec group;
    private final StoryGroups<?, ?, ?> groups;
    private final RecordedTrial trial;
    private final String name;

    private ShortStories(TrialSpec spec, long seed, String name) {
        this.group = spec.cluster().orElseThrow().group();
        this.groups = new StoryGroups<>(group.protocol());
        this.trial = new RecordedTrial(spec, seed);
        this.name = name;
    }

    /**
     * Returns a record with the story of its first failed check of a group of nodes; the same record if there is none.
     *
     * @param begins called before the work begins, which can take seconds
     */
    public static RunRecord added(RunRecord record, ScenarioRun run, Runnable begins) {
        Optional<ShortStory> story = Optional.empty();
        for (var failed : dev.drydock.report.wording.Failure.of(record)) {
            if (failed.first().isEmpty()) {
                continue;
            }
            TrialSpec spec = spec(run, failed.variant());
            if (spec.cluster().isPresent() && (failed.isOfHistory() || isLaw(spec, failed.what()))) {
                begins.run();
                var first = failed.first().orElseThrow();
                String name = name(run, failed.variant(), first.number());
                story = Optional.of(new ShortStories(spec, first.seed(), name).about(failed.what()));
                break;
            }
            if (spec.cluster().isPresent() && failed.what().equals(Checks.PROGRESS)) {
                story = Optional.of(
                        ShortStory.none("a script can show what happens, but not that progress never does"));
            }
        }
        List<Section> sections = new ArrayList<>(record.sections());
        story.map(ShortStory::section).ifPresent(sections::add);
        return story.isEmpty() ? record : record.withSections(sections);
    }

    /**
     * Returns the story of a trial that ended with an exception; empty unless the protocol of a group threw it.
     *
     * @param variant from 0
     * @param number of the trial, from 1
     */
    public static Optional<ShortStory> ofException(ScenarioRun run, int variant, int number) {
        TrialSpec spec = spec(run, variant);
        if (spec.cluster().isEmpty()) {
            return Optional.empty();
        }
        long seed =
                TrialSeeds.of(run.loaded().variants().get(variant).scenario().seed(), number);
        ShortStories stories = new ShortStories(spec, seed, name(run, variant, number));
        return stories.trial.check().map(stories::about);
    }

    private static TrialSpec spec(ScenarioRun run, int variant) {
        Variant chosen = run.loaded().variants().get(variant);
        return chosen.scenario().trial(run.protocols());
    }

    private static boolean isLaw(TrialSpec spec, String check) {
        return spec.cluster().orElseThrow().group().protocol().provider().invariants().stream()
                .anyMatch(law -> law.name().equals(check));
    }

    private static String name(ScenarioRun run, int variant, int number) {
        return "rial " + number + (run.loaded().variants().size() > 1 ? " of variant " + (variant + 1) : "");
    }

    /** @param check the law that the trial broke, {@code linearizable}, or the name of an exception */
    private ShortStory about(String check) {
        int members = group.members().size();
        int spares = group.spares().size();
        Recording recording = trial.recording();
        List<String> laws =
                obstacle().isPresent() ? List.of() : Reducer.lawsBrokenBy(recording, groups.open(members, spares));
        if (laws.isEmpty()) {
            return ShortStory.none(obstacle().orElseGet(this::whyNotRepeated));
        }
        String law = laws.contains(check) ? check : laws.getFirst();
        Reduction reduction = new Reducer(groups, law).reduce(members, spares, recording);
        if (reduction.failure().events().size() > LONGEST) {
            return ShortStory.none("reducing t" + name + " left "
                    + Words.counted(reduction.failure().events().size(), "step"));
        }
        boolean same = law.equals(check);
        return told(reduction, "T" + name + (same ? "" : " first breaks " + law + ". It") + " comes down to %s.");
    }

    private Optional<String> obstacle() {
        if (group.initialLog().stream().anyMatch(entries -> entries > 0)) {
            return Optional.of("the nodes of t" + name + " begin with entries in their logs");
        }
        return group.spares().stream()
                        .anyMatch(spare -> spare.number() <= group.members().size())
                ? Optional.of("a script needs its spares to be the last nodes")
                : Optional.empty();
    }

    private String whyNotRepeated() {
        return trial.isCutOff()
                ? "the first " + Words.counted(RecordedTrial.MOST_EVENTS, "step") + " of t" + name + " break no law"
                : "the steps of t" + name + " break no law in a script, where each request has a client of its own"
                        + " and values are short";
    }

    private ShortStory told(Reduction reduction, String summary) {
        Failure failure = reduction.failure();
        ProtocolSpec<?, ?, ?> protocol = group.protocol();
        String size = Words.counted(failure.events().size(), "step") + " with "
                + Words.counted(failure.members() + failure.spares(), "node");
        return new ShortStory(
                summary.replace("%s", size),
                Telling.of(failure, groups.open(failure.members(), failure.spares())),
                failure.violation(),
                reduction.minimal(),
                reduction.claim(),
                String.join("\n", failure.script(protocol.provider().name(), options(protocol))) + "\n");
    }

    private static <O extends Record> List<String> options(ProtocolSpec<?, ?, O> protocol) {
        return ProtocolOptions.changed(protocol.provider(), protocol.options());
    }
}
