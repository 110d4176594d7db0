package dev.drydock.cli.explore;

import dev.drydock.check.schedule.Failure;
import dev.drydock.record.Json;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** JSON output of {@link ExploreCommand}. */
@Json(name = "exploration", value = "What a search of schedules has found.")
public record ExploreJson(
        @Json("The protocol.") String protocol,
        @Json("Its options, as they were given.") List<String> options,
        @Json("The exit status is 0, 1 or 3.") Verdict.Status verdict,
        @Json("The verdict in words.") String headline,
        @Json(inline = true) Optional<Exhaustive> exhaustive,
        @Json("With --random: what was tried.") Optional<Random> random,
        @Json("What the search did not try or check.") List<String> leftOut,
        @Json("The broken law, if there is one.") Optional<Violation> violation) {

    record Exhaustive(
            @Json("Whether all states within the bounds were searched.")
            boolean complete,

            @Json(
                    value = "What ended the search.",
                    oneOf = {"complete", "violation", "depth", "time", "memory", "interrupted"})
            String end,

            @Json("The bounds by the names of their options; one that allows any number is left out.")
            Map<String, Integer> bounds,

            @Json("Whether each write to a disk was a step of its own.")
            boolean slowDisks,

            @Json("Number of distinct states; with folding, of those that differ in more than names.")
            long distinctStates,

            @Json("Number of steps between states.") long steps,

            @Json("All schedules of up to this number of steps were checked.")
            int depth,

            @Json("Number of renamings of nodes that were folded into one; 1 without folding.")
            int renamings,

            @Json("Upper bound on the probability that a state was missed because its fingerprint was another's.")
            double collisionChance,

            @Json("The verdict on each law, and on progress.")
            List<Law> laws,

            @Json("The goals of the protocol, and those of --goal.")
            List<Goal> goals) {}

    record Law(
            @Json("Its name.") String name,
            @Json("Undecided if it was not checked.") Verdict.Status status,

            @Json("The evidence, the violation, or why it was not checked.")
            String detail) {}

    record Goal(
            @Json("What must hold.") String name,

            @Json("Whether a state was found in which it does.")
            boolean reached,

            @Json("If reached: the fewest steps.") Optional<Integer> steps,

            @Json(value = "If reached: the lines of the shortest script.", omitEmpty = true)
            List<String> script) {}

    record Random(
            @Json("The seed.") long seed,
            @Json("Number of members.") int members,
            @Json("Number of schedules.") long schedules,
            @Json("Number of events in them.") long events,

            @Json("Number of writes that were acknowledged.")
            long acknowledgedWrites,

            @Json("Number of reads that were answered.") long answeredReads,

            @Json("How often each kind of fault happened.") Map<String, Long> faults) {}

    record Violation(
            @Json("The law, Progress, or the exception that the protocol threw.")
            String law,

            @Json("How it was broken.") String detail,
            @Json("Number of steps after the start.") int steps,
            @Json("The lines of a script for drydock play.") List<String> script) {}

    static Violation violation(Subject<?, ?, ?> subject, Failure failure, int steps) {
        String detail =
                failure.violation().substring(failure.law().length() + 1).strip();
        return new Violation(failure.law(), detail, steps, subject.script(failure));
    }
}
