package dev.drydock.report.cure;

import dev.drydock.record.Cures;
import dev.drydock.record.Json;
import dev.drydock.record.RunRecord;
import dev.drydock.report.cure.CureWords.Advice;
import dev.drydock.report.proxy.ProxyAdvice;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A cure as JSON. */
@Json(name = "cure", value = "A change with which the failed run passes, on its own seeds and on fresh ones.")
public record CureJson(
        @Json("Arguments for --set, to follow those of the run. In a sweep, the first ones select the variant.")
        List<String> set,

        @Json("Runs the scenario with this change.") String command,
        @Json("The change and its effect, in words.") String text,
        @Json("Whether it adds capacity.") boolean capacity,

        @Json("Its effect on the measure that failed; absent if that has no value.")
        Optional<Shift> effect,

        @Json("Other main measures that it makes clearly worse.")
        List<Shift> worse,

        @Json(value = "The change for the services that name their proxy.", omitEmpty = true)
        List<ProxyAdvice> proxyLines,

        @Json(
                value = "The margins that it lacks, and whether the program must change or affinity ends.",
                omitEmpty = true)
        List<Cures.Caveat> caveats) {

    @Json(name = "shift", value = "The mean of a measure in the scenario as written, and with a change.")
    record Shift(String measure, double before, double after) {
        static Optional<Shift> of(Cures.Shift shift) {
            return Optional.ofNullable(shift)
                    .map(any -> new Shift(shift.measure().name(), shift.before(), shift.after()));
        }
    }

    record Event(
            @Json("Where it is written in the scenario.") String key,
            @Json("The word for it there, such as pause.") String kind,
            @Json("Arguments for --set that remove it.") List<String> set,

            @Json("Whether the run passes without this event alone.")
            boolean passes,

            @Json("The effect of removing it on the measure that failed.")
            Optional<Shift> effect) {}

    record Miss(
            @Json("Arguments for --set.") List<String> set,
            @Json("Its effect on the measure that failed.") Optional<Shift> effect,
            @Json("Why it is no cure.") Cures.Flaw flaw) {}

    /** The search as JSON, without its cures. */
    public record Search(
            @Json("The variant that was rerun, as its number for --variant.")
            int variant,

            @Json("The expectation or check that failed there.")
            String what,

            @Json("What is to blame, and the best cure or why there is none, in words.")
            String text,

            @Json(value = "Searches further; absent if there is a cure, or nothing more to try.", omitEmpty = true)
            String command,

            @Json("The faults, updates and spikes that the failure is due to.")
            List<Event> blamed,

            @Json("The change that helped most, if there is no cure, or none without more capacity.")
            Optional<Miss> closest,

            @Json("The keys that were changed.") List<String> tried,

            @Json("Number of changed scenarios that were simulated.")
            int reruns,

            @Json("Why the search ended.") Cures.End end) {

        /** Returns that of a run; empty if there was none. */
        public static Optional<Search> of(RunRecord run) {
            return CureWords.of(run).map(words -> of(run.cures(), words));
        }

        private static Search of(Cures found, CureWords words) {
            Advice first = words.advice().getFirst();
            return new Search(
                    found.variant() + 1,
                    found.expectation(),
                    CureWords.joined(words.blame(), first.text()),
                    found.cures().isEmpty() ? first.command() : "",
                    found.blamed().stream()
                            .map(event -> new Event(
                                    event.key(), event.kind(), event.set(), event.passes(), Shift.of(event.shift())))
                            .toList(),
                    Optional.ofNullable(found.closest())
                            .map(miss -> new Miss(miss.set(), Shift.of(miss.shift()), miss.flaw())),
                    found.tried(),
                    found.reruns(),
                    found.end());
        }
    }

    /** Returns the cures of a run, best first; empty if there was no search. */
    public static Optional<List<CureJson>> of(RunRecord run) {
        return CureWords.of(run)
                .map(CureWords::advice)
                .map(advice -> IntStream.range(0, run.cures().cures().size())
                        .mapToObj(i -> of(run.cures().cures().get(i), advice.get(i)))
                        .toList());
    }

    private static CureJson of(Cures.Cure cure, Advice advice) {
        return new CureJson(
                cure.set(),
                advice.command(),
                advice.text(),
                cure.capacity(),
                Shift.of(cure.shift()),
                cure.worse().stream().flatMap(shift -> Shift.of(shift).stream()).toList(),
                advice.proxyLines(),
                cure.caveats());
    }
}
