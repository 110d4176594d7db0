package dev.drydock.cli.explore;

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
        @Json("The random schedules, if there were any.") Optional<Random> random,

        @Json(
                "If the search chose its bounds: all worlds. The keys of a single search are then those of the world that failed, or else of the protocol's own bounds if they are complete, or else of the largest complete world; invariants and goals are those of all worlds.")
        Optional<Widening> widening,

        @Json("What the search did not try or check.") List<String> leftOut,
        @Json("The broken invariant, if there is one.") Optional<Violation> violation) {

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

            @Json("The verdict on each invariant, and on progress.")
            List<Law> laws,

            @Json("The goals of the protocol, and those of --goal.")
            List<Goal> goals,

            @Json(value = "Whether the messages from one node to another kept their order.", required = false)
            boolean ordered,

            @Json(value = "Whether only a crash could lose messages.", required = false)
            boolean lossless,

            @Json(value = "Whether what the invariants remember was part of a state.", required = false)
            boolean lawMemory,

            @Json(value = "The ways to save states.", required = false)
            List<Reduction> reductions,

            @Json(value = "The command that searches exactly these bounds.", required = false)
            String command) {}

    record Reduction(
            @Json("The name of its option.") String name,
            @Json("Whether the search used it.") boolean used,
            @Json("Why it was not used although it was on.") Optional<String> reason) {}

    record Widening(
            @Json(
                    value = "What ended it.",
                    oneOf = {"violation", "time", "memory", "interrupted"})
            String end,

            @Json("Each world that was searched, in the order in which they began.")
            List<World> worlds,

            @Json("Kinds of trouble that no complete world has together, in words; empty after a violation.")
            List<String> notMixed,

            @Json(value = "The stress schedules, for each size of the group. They count no states.", required = false)
            List<Random> stress,

            @Json(value = "Whether it passed only in part; the headline says what was not checked.", required = false)
            boolean inPart) {}

    record World(
            @Json("The command that searches exactly this world.")
            String command,

            @Json("The bounds by the names of their options; one that allows any number is left out.")
            Map<String, Integer> bounds,

            @Json("Whether each write to a disk was a step of its own.")
            boolean slowDisks,

            @Json(
                    value = "What ended its search; undecided if an invariant is broken while clocks stand still.",
                    oneOf = {"complete", "cut-off", "violation", "undecided"})
            String end,

            @Json("Number of distinct states.") long distinctStates,

            @Json("All schedules of up to this number of steps were checked.")
            int depth) {}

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

            @Json("How often each kind of fault happened.") Map<String, Long> faults,

            @Json(value = "Number of schedules after which progress was checked.", required = false)
            long fairEndings,

            @Json(value = "Number of kinds of state that were seen; many states are of one kind.", required = false)
            long kindsOfState,

            @Json(value = "Number of those first seen in the last tenth of the schedules.", required = false)
            long recentKindsOfState,

            @Json(value = "Whether new kinds of state were still turning up.", required = false)
            boolean stillFindsStates,

            @Json(value = "The command that runs exactly these schedules.", required = false)
            String command) {}

    record Violation(
            @Json("The invariant, Progress, or the exception that the protocol threw.")
            String law,

            @Json("How it was broken.") String detail,
            @Json("Number of steps after the start.") int steps,
            @Json("The lines of a script for drydock play.") List<String> script,

            @Json(
                    value = "Without progress: the requests that are no longer served.",
                    oneOf = {"writes", "reads", "retries"})
            Optional<String> stuck,

            @Json("For an invariant of clients: whether the replies alone show it, without the invariants of a log.")
            Optional<Boolean> seenByClients,

            @Json("For a random schedule: the command of the complete search that has its events.")
            Optional<String> completeSearch) {}
}
