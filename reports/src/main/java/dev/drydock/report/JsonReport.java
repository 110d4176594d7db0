package dev.drydock.report;

import dev.drydock.record.Circumstance;
import dev.drydock.record.ExactNumbers;
import dev.drydock.record.Json;
import dev.drydock.record.LatencyCheck;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.ModelLimit;
import dev.drydock.record.Reuse;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.answer.FailureAnswer;
import dev.drydock.report.answer.UpdateAnswer;
import dev.drydock.report.block.SectionJson;
import dev.drydock.report.comparison.ComparisonJson;
import dev.drydock.report.cure.CureJson;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.wording.EndingWords;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Places;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.UpdateVerdict;
import dev.drydock.verdict.Variants;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Results of a run as JSON. */
@Json(
        name = "results",
        value = "Results of a run. Times are in nanoseconds, sizes in bytes, rates per second, shares between 0 and 1.")
public record JsonReport(
        @Json(value = "Version of this format.", oneOf = "1")
        int format,

        @Json("Version of Drydock.") String version,
        @Json("The scenario file.") String file,
        @Json("Title of the scenario.") String scenario,

        @Json("SHA-256 of the scenario with all defaults filled in.")
        String digest,

        @Json("Random seed of the run.") long seed,

        @Json("The seed as text, if it is too large for programs that read numbers as doubles.")
        Optional<String> seedText,

        @Json("Command that repeats the run.") String command,

        @Json("Initial part of each trial that is excluded from the measures.")
        long warmup,

        @Json("Planned trials of each variant; with a precision, the most that a variant took.")
        int trialsPlanned,

        @Json("Whether the run was stopped early.") boolean interrupted,
        @Json("Trials of all variants.") AllTrials allTrials,

        @Json(value = "Decisions and remarks, in sentences.", omitEmpty = true)
        List<String> notes,

        @Json("The result in a few sentences. If the machine was too busy for a live run, a sentence about that"
                + " comes first.")
        Optional<String> answer,

        @Json("How the system is left, in a sentence; absent if it is whole. The check complete has the details.")
        Optional<String> ending,

        @Json(
                value = "What the run ignores of the scenario, which could change the answer; also in notes."
                        + " Absent if nothing.",
                omitEmpty = true)
        List<String> warnings,

        @Json(value = "Limits of the model that could change the answer, the most important first.", omitEmpty = true)
        List<ModelLimit> limits,

        @Json(value = "The version of each real system that the model follows, by name.", omitEmpty = true)
        Map<String, String> systems,

        @Json(
                value = "Services with the key measured, each beside a separate simulation of the file at that load.",
                omitEmpty = true)
        List<MeasuredLatency> measured,

        @Json("The real store, registry or proxy that a live run measured, with its version, such as nginx 1.22.1.")
        Optional<String> measuredSystem,

        @Json(
                value = "Present and true if the times of a live run include delays of an overloaded machine.",
                omitEmpty = true)
        boolean machineTooBusy,

        @Json(
                value = "Checks that failed and expectations that were not met, the most important first.",
                required = false)
        List<Failed> failures,

        @Json(
                "Changes that make the failed run pass, best first. Empty if none was found; absent if there was no search.")
        Optional<List<CureJson>> cures,

        @Json("What else the search for a cure has found.") Optional<CureJson.Search> cureSearch,

        @Json("The first failed trial of a group of nodes, reduced to a few steps.")
        Optional<StoryJson> story,

        @Json("Whether every expectation was met and no check failed: the exit status is 0.")
        boolean asExpected,

        @Json("Whether the scenario has no expectations.") boolean nothingExpected,

        @Json(name = "record", value = "Folder of the stored run.")
        Optional<String> folder,

        @Json("Absent if every trial was simulated for this run.")
        Optional<Reuse> reused,

        @Json("Rankings, one for each combination of the other swept settings.")
        Optional<List<ComparisonJson>> comparisons,

        @Json("Present for a run with --find.") Optional<SearchJson> search,
        List<VariantJson> variants,

        @Json(
                value = "Sections of the report that are made of tables and figures, including those of plug-ins.",
                omitEmpty = true)
        List<SectionJson> sections) {

    record AllTrials(long done, long planned) {
        static AllTrials of(RunRecord record) {
            return new AllTrials(Variants.trialsDone(record), Variants.trialsPlanned(record));
        }
    }

    record MeasuredLatency(
            @Json("Name of the service.") String service,
            @Json("mean, p50 or p99.") String figure,
            @Json("The real latency.") double measured,

            @Json("The simulated latency; 0 if no request succeeded.")
            double simulated,

            @Json("Share of the simulated requests that did not succeed.")
            double lost,

            @Json("Whether the two are within 20 %, and at most 5 % were lost.")
            boolean agrees) {
        static Stream<MeasuredLatency> of(LatencyCheck check) {
            return check.figures().stream()
                    .map(each -> new MeasuredLatency(
                            check.service(),
                            each.name(),
                            each.measuredNanos(),
                            each.simulatedNanos(),
                            check.lost(),
                            each.agrees() && !check.losesMany()));
        }
    }

    record Failed(
            @Json("The name of the check, or the expectation as written.")
            String what,

            @Json("Its number for --variant.") int variant,

            @Json("What failed, and how often or by how much.")
            String sentence,

            @Json("What broke the check in the first trial that failed, or the measured result.")
            String cause,

            @Json("The first trial that failed.") Optional<Integer> trial,

            @Json(value = "Repeats that trial.", omitEmpty = true)
            String command) {
        static Failed of(RunRecord record, Failure failure) {
            return new Failed(
                    failure.what(),
                    failure.variant() + 1,
                    FailureAnswer.sentence(record, failure),
                    failure.cause(),
                    failure.first().map(TrialRecord::number),
                    failure.command());
        }
    }

    /**
     * Returns the results of a record as text.
     *
     * @param folder of the record; null if it was not saved
     */
    public static String of(RunRecord record, Path folder) {
        return of(record, Optional.empty(), folder);
    }

    /** Like the other method, for a live run with its comparison. */
    public static String of(RunRecord record, Optional<LiveComparison> beside, Path folder) {
        return of(record, beside, folder, Optional.empty());
    }

    /** Like the other methods, for a run that may have taken stored trials. */
    public static String of(RunRecord record, Optional<LiveComparison> beside, Path folder, Optional<Reuse> reused) {
        return JsonTree.text(results(record, beside, folder, reused));
    }

    /** Returns the results of a run, to be included in a larger document. The folder is null if it was not saved. */
    public static JsonReport results(RunRecord record, Path folder) {
        return results(record, Optional.empty(), folder, Optional.empty());
    }

    /** Returns the results of a run of {@code drydock rollout}, whose answer is about the updates of these workloads. */
    public static JsonReport ofUpdates(RunRecord record, List<String> workloads) {
        return results(
                Places.in(record),
                null,
                Optional.empty(),
                Optional.of(UpdateAnswer.of(record, workloads)),
                UpdateVerdict.status(record, workloads) == Verdict.Status.HELD);
    }

    private static JsonReport results(
            RunRecord recorded, Optional<LiveComparison> beside, Path folder, Optional<Reuse> reused) {
        RunRecord record = Places.in(recorded);
        return results(record, folder, reused, Answer.of(record, beside), RunVerdict.isAsExpected(record));
    }

    private static JsonReport results(
            RunRecord record, Path folder, Optional<Reuse> reused, Optional<String> answer, boolean asExpected) {
        Optional<String> busy = Circumstance.BUSY.of(record);
        return new JsonReport(
                1,
                record.version(),
                record.file(),
                record.title(),
                record.digest(),
                record.seed(),
                ExactNumbers.text(record.seed()),
                record.command(),
                record.warmupNanos(),
                record.trialsPlanned(),
                record.interrupted(),
                AllTrials.of(record),
                record.notes(),
                Stream.concat(busy.stream(), answer.stream()).reduce((first, second) -> first + " " + second),
                EndingWords.sentence(record),
                record.warnings(),
                record.limits(),
                record.systems(),
                record.measured().stream().flatMap(MeasuredLatency::of).toList(),
                Circumstance.realSystemOf(record),
                busy.isPresent(),
                Failure.of(record).stream().map(each -> Failed.of(record, each)).toList(),
                CureJson.of(record),
                CureJson.Search.of(record),
                ShortStory.of(record).map(story -> StoryJson.of(story, PlayerCommand.ofStory(record, folder))),
                asExpected,
                record.variants().stream().allMatch(each -> each.expectations().isEmpty()),
                Optional.ofNullable(folder).map(Path::toString),
                reused,
                Optional.ofNullable(record.comparing()).map(any -> ComparisonJson.of(record)),
                Optional.ofNullable(record.search()).map(SearchJson::of),
                record.variants().stream()
                        .map(each -> VariantJson.of(each, record.comparing() != null))
                        .toList(),
                Sections.ofJson(Variants.begun(record)));
    }
}
