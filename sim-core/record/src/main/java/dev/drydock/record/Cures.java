package dev.drydock.record;

import java.util.List;

/**
 * What reruns of a failed variant have shown.
 *
 * @param variant the first that failed, from 0
 * @param expectation its first failed expectation as written, or else the name of its failed check
 * @param selection arguments for {@code --set} that reduce a sweep to this variant; empty without a sweep
 * @param blamed the events that the failure is due to
 * @param harmless the events that made no difference; an event in neither list was not tried, or its effect is unclear
 * @param cures the confirmed ones, best first
 * @param closest the change that helped most without being a cure; null if nothing helped, or a cure needs no more capacity
 * @param tried the keys that were changed, in that order
 * @param reruns number of changed scenarios that were simulated
 * @param events what they took of the budget
 * @param thorough true if it had the large budget, so that asking for more would not help
 * @param spellings of the keys and settings, if the user wrote other files than a scenario
 * @param edits of the settings in the cures and the closest miss that do not simply change a value
 */
public record Cures(
        int variant,
        String expectation,
        List<String> selection,
        List<Event> blamed,
        List<Event> harmless,
        List<Cure> cures,
        Miss closest,
        List<String> tried,
        int reruns,
        long events,
        End end,
        boolean thorough,
        List<Spelling> spellings,
        List<Edit> edits) {
    public Cures {
        selection = List.copyOf(selection);
        blamed = List.copyOf(blamed);
        harmless = List.copyOf(harmless);
        cures = List.copyOf(cures);
        tried = List.copyOf(tried);
        spellings = List.copyOf(spellings);
        edits = List.copyOf(edits);
    }

    /** Returns true if the cure is a variant of the run's own sweep, so that nothing was rerun. */
    public boolean curedBySweep() {
        return reruns == 0 && !cures.isEmpty();
    }

    /** What an argument for {@code --set} does to a key, which is given by its whole path. */
    public record Edit(String setting, Action action, String key) {}

    /** What a setting does. */
    public enum Action {
        /** It repeats a block without the key. */
        REMOVES,
        /** It adds the queue. */
        ADDS_QUEUE,
        /** It repeats a manifest's value, which a change in the same block would reset. */
        KEEPS
    }

    /** What a user must know before relying on a cure. */
    public enum Caveat {
        /** It needs a change to the program. */
        NEEDS_CODE,
        /** It replaces a policy that hashes keys. */
        ENDS_AFFINITY,
        /** It fails, or only just passes, with a fifth more load. */
        NO_LOAD_MARGIN,
        /** Likewise, if work and starts take a fifth longer. */
        NO_WORK_MARGIN,
        /** Likewise, if faults, updates and spikes come later and last a fifth longer. */
        NO_TIMING_MARGIN
    }

    /**
     * A key or a setting as a manifest or a Compose file has it.
     *
     * @param inFiles empty for a setting that only repeats what they say
     */
    public record Spelling(String inScenario, String inFiles) {}

    /** Why the search ended. */
    public enum End {
        /** It found as many cures as it looked for, or had nothing left to try. */
        DONE,
        /** The budget was used up. */
        BUDGET,
        /** The budget could not confirm a single cure, so nothing was tried. */
        TOO_LARGE,
        /** The user stopped it. */
        STOPPED
    }

    /** The mean of a measure in the scenario as written, and with a change; in the unit of the measure. */
    public record Shift(Measure measure, double before, double after) {}

    /**
     * A fault, update or spike.
     *
     * @param key where it is written, such as {@code services.pay.servers.faults[0]}
     * @param kind the word for it in the file, such as {@code pause}
     * @param target what follows that word, such as {@code s1}; empty if that is a block
     * @param at its time as written; empty if it has none
     * @param set arguments for {@code --set} that remove it
     * @param passes true if the variant passes when this event alone is removed
     * @param shift of the failed measure when this event alone is removed; null if there is no such value
     */
    public record Event(
            String key, String kind, String target, String at, List<String> set, boolean passes, Shift shift) {
        public Event {
            set = List.copyOf(set);
        }
    }

    /**
     * A change with which the variant passes, on the run's seeds and on fresh ones.
     *
     * @param set arguments for {@code --set}, to follow those of the run; they begin with the selection
     * @param capacity true if it adds capacity
     * @param shift of the failed measure; null for a check, or if there is no such value
     * @param worse the other main measures that it makes clearly worse, the most important first
     * @param proxyLines the change for the services that name their proxy
     */
    public record Cure(
            List<String> set,
            boolean capacity,
            Shift shift,
            List<Shift> worse,
            List<ProxyLines> proxyLines,
            List<Caveat> caveats) {
        public Cure {
            set = List.copyOf(set);
            worse = List.copyOf(worse);
            proxyLines = List.copyOf(proxyLines);
            caveats = List.copyOf(caveats);
        }

        /** Returns true if it failed, or only just passed, in a slightly different world. */
        public boolean lacksMargin() {
            return caveats.stream().anyMatch(each -> each != Caveat.NEEDS_CODE && each != Caveat.ENDS_AFFINITY);
        }
    }

    /**
     * A change that helps, but is no cure.
     *
     * @param set as in a cure
     * @param shift as in a cure
     */
    public record Miss(List<String> set, Shift shift, Flaw flaw) {
        public Miss {
            set = List.copyOf(set);
        }
    }

    /** Why a change is no cure. */
    public enum Flaw {
        /** An expectation or a check still fails. */
        FAILS,
        /** It passed in the first trials, but failed or was close in further ones. */
        UNCONFIRMED,
        /** It passes, but fails in a longer run. */
        POSTPONES,
        /** It passes, but loses many more requests. */
        LOSES
    }
}
