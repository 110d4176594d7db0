package dev.drydock.scenario.cure;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Cures;
import dev.drydock.record.Fate;
import dev.drydock.record.Measure;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.cause.CauseKind;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.cause.TermText;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.cure.Candidate.Direction;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What to try for a variant that failed. Three sources vote for changes: the recorded causes, each by its size; the remedies for what
 * the scenario contains; and the keys in the file. The votes only decide the order.
 */
public final class Candidates {
    /** Weights of votes, where the largest cause of a failed measure has 1. */
    private static final double OTHER_MEASURE = 0.3;

    private static final double IN_GENERAL = 0.6;
    private static final double WRITTEN = 0.3;
    private static final double MAIN = 0.5;
    private static final double NEGLIGIBLE = 0.01;

    /** Factors for each further remedy of a cause, and for capacity. */
    private static final double NEXT = 0.8;

    private static final double CAPACITY = 0.6;

    /** The factor for a remedy that removes its cause. It outweighs being a later remedy, and not being in the file. */
    private static final double REMOVES = 4;

    /** The arguments of causes that say whose keys the rest is about. */
    private static final List<String> OWNERS = List.of("service", "callee", "queue");

    private record Vote(Candidate candidate, double weight) {
        /** Adds a vote for the same change. One that has a direction overrules one without, and a much weaker one. */
        Vote and(Vote other, double together) {
            Vote strong = weight >= other.weight ? this : other;
            Vote weak = weight >= other.weight ? other : this;
            Direction first = strong.candidate.direction();
            Direction second = weak.candidate.direction();
            boolean counts = second != Direction.EITHER && second != first && 2 * weak.weight > strong.weight;
            return new Vote(
                    strong.candidate.with(
                            !counts ? first : first == Direction.EITHER ? second : Direction.EITHER,
                            (strong.candidate.approach().undoes() ? strong : weak).candidate.approach()),
                    together);
        }
    }

    private record Remedy(String owner, String text) {}

    private final VariantKeys keys;
    private final Changes changes;
    private final Events events;
    private final VariantRecord failed;
    private final List<Measure> missed;
    private final Map<Remedy, List<Candidate>> resolved = new LinkedHashMap<>();

    /** @param written the file with all settings applied, including those of the variant */
    public Candidates(Protocols protocols, Scenario variant, YamlValue written, VariantRecord failed) {
        this.keys = new VariantKeys(protocols, variant, written);
        this.changes = new Changes(keys);
        this.events = new Events(keys);
        this.failed = failed;
        this.missed = failed.expectations().stream()
                .filter(each -> each.status() != Verdict.Status.HELD && each.grounds() != null)
                .flatMap(each -> protocols.measures().named(each.grounds().measure()).stream())
                .toList();
    }

    /** Returns each fault, update and spike. */
    public List<Event> events() {
        return events.all();
    }

    /** Returns the arguments for {@code --set} that remove some of the {@link #events}. */
    public List<String> without(List<Event> removed) {
        return events.without(removed);
    }

    /** Returns the changes, the most promising first. Some may make the scenario invalid. */
    public List<Candidate> changes() {
        List<Vote> ofCauses = new ArrayList<>();
        counted(ofCauses);
        timed(ofCauses);
        List<Vote> general = new ArrayList<>();
        for (String owner : keys.owners()) {
            Remedies.inGeneral().forEach(remedy -> vote(changes.of(owner, remedy), IN_GENERAL, general));
            Remedies.lastResorts().forEach(remedy -> vote(changes.of(owner, remedy), NEGLIGIBLE, general));
        }
        List<Vote> written = new ArrayList<>();
        keys.allWritten().forEach(path -> vote(changes.otherValues(path), WRITTEN, written));

        Map<Object, Vote> total = new LinkedHashMap<>();
        for (List<Vote> source : List.of(ofCauses, general, written)) {
            Map<Object, Vote> strongest = new LinkedHashMap<>();
            source.forEach(vote -> strongest.merge(
                    vote.candidate.isNumber() ? vote.candidate.key() : vote.candidate.set(),
                    vote,
                    (one, other) -> one.and(other, Math.max(one.weight, other.weight))));
            strongest.forEach((change, vote) ->
                    total.merge(change, vote, (one, other) -> one.and(other, one.weight + other.weight)));
        }
        return total.values().stream()
                .sorted(Comparator.comparingDouble(vote -> -vote.weight * (vote.candidate.isCapacity() ? CAPACITY : 1)))
                .map(Vote::candidate)
                .toList();
    }

    /** Returns what a setting of the {@link #changes} does, unless it simply changes a value. */
    Optional<Cures.Edit> edit(String setting) {
        return changes.edit(setting);
    }

    private void counted(List<Vote> votes) {
        // Of two causes that weigh the same, the later one may follow from the earlier.
        for (CauseSummary each : failed.causes().stream()
                .sorted(Comparator.comparingLong(CauseSummary::firstNanos))
                .toList()) {
            double largest = failed.causes().stream()
                    .filter(other -> other.of().equals(each.of())
                            && (each.fate().isLoss()
                                    ? other.fate().isLoss()
                                    : other.measure().equals(each.measure())))
                    .mapToDouble(CauseSummary::perTrial)
                    .max()
                    .orElseThrow();
            boolean asked = each.cause().shortage()
                    || (missed.isEmpty() && each.fate().isLoss())
                    || missed.stream()
                            .anyMatch(measure -> isCounted(measure)
                                    ? measure.name().equals(each.measure())
                                    : each.fate().isLoss() && !measure.is(Traits.Kind.LATENCY));
            double weight = each.perTrial() / largest * (asked ? 1 : OTHER_MEASURE);
            vote(each.cause(), each.of().owner(), weight, votes);
            if (weight >= MAIN && isStuck(each.cause().term())) {
                timeouts(weight, votes);
            }
        }
    }

    /** Requests whose answers never come, however few, hold on to what the others wait for. Only a timeout frees it. */
    private void timeouts(double weight, List<Vote> votes) {
        failed.causes().stream()
                .filter(each ->
                        each.fate() == Fate.UNANSWERED && !isStuck(each.cause().term()))
                .flatMap(each -> changes.of(each.of().owner(), Remedies.TIMEOUT).stream())
                .filter(Candidate::isOff)
                .forEach(each -> votes.add(new Vote(each.with(Direction.DOWN, Approach.REMOVES), REMOVES * weight)));
    }

    private static boolean isStuck(Term term) {
        return term != null
                && term.hasRow()
                && (CauseKind.named(term.kind()) == RequestKind.STUCK
                        || term.arguments().stream().anyMatch(Candidates::isStuck));
    }

    private boolean isCounted(Measure measure) {
        return failed.causes().stream().anyMatch(each -> each.measure().equals(measure.name()));
    }

    private void timed(List<Vote> votes) {
        for (Measure measure : missed) {
            TimeSpent.Band band = TimeSpent.Band.of(measure);

            double weight = measure.is(Traits.Kind.LATENCY) || !isCounted(measure) ? 1 : OTHER_MEASURE;
            for (TimeSpent time : failed.times()) {
                List<TimeSpent.Part> waits = time.parts().stream()
                        .filter(part -> !part.cause().is(CauseTrait.WORK))
                        .toList();
                double longest = waits.stream()
                        .mapToDouble(part -> part.nanos(band))
                        .max()
                        .orElse(0);
                waits.forEach(
                        part -> vote(part.cause(), time.of().owner(), weight * part.nanos(band) / longest, votes));
            }
        }
    }

    /** Returns the changes that one cause suggests. */
    List<Candidate> against(Cause cause, String owner) {
        List<Vote> votes = new ArrayList<>();
        vote(cause, owner, 1, votes);
        return votes.stream().map(Vote::candidate).toList();
    }

    private void vote(Cause cause, String owner, double weight, List<Vote> votes) {
        if (!(weight >= NEGLIGIBLE)) {
            return;
        }
        List<Remedy> remedies = new ArrayList<>();
        if (cause.term() != null) {
            collect(cause.term(), owner, remedies);
        } else if (cause.key().matches("[\\w.-]+")) {
            remedies.add(new Remedy(cause.keyOwner().isEmpty() ? owner : cause.keyOwner(), cause.key()));
        }
        // First come those that say where the cause's own key should move.
        remedies.sort(Comparator.comparing(remedy -> !remedy.text.startsWith(cause.key() + " ")));
        double next = weight;
        for (Remedy remedy : remedies.stream().distinct().toList()) {
            List<Candidate> found = resolved.computeIfAbsent(remedy, any -> changes.of(remedy.owner, remedy.text));
            boolean removes = remedy.text.startsWith("!");
            vote(
                    found.stream()
                            .map(each -> each.with(
                                    each.direction(),
                                    weight < MAIN
                                            ? Approach.TUNES
                                            : removes ? Approach.REMOVES : approach(cause, each)))
                            .toList(),
                    removes ? REMOVES * next : next,
                    votes);
            next *= found.isEmpty() ? 1 : NEXT;
        }
    }

    /** Of capacities, only a limit can be a mere misconfiguration. */
    private static Approach approach(Cause cause, Candidate candidate) {
        return ("." + candidate.key() + ".").contains("." + cause.key() + ".")
                        && (!candidate.isCapacity() || candidate.key().matches(".*(Limit|\\.max)"))
                ? Approach.CORRECTS
                : Approach.TUNES;
    }

    /** Alternatives are alike, so if the first is no cure, the next is less likely to be one. */
    private static void vote(List<Candidate> alternatives, double weight, List<Vote> votes) {
        for (int i = 0; i < alternatives.size(); i++) {
            votes.add(new Vote(alternatives.get(i), weight / (i + 1)));
        }
    }

    /**
     * Collects the remedies of all kinds in a cause. Later details are more specific, so they come first.
     *
     * @return the owner that the cause has come to speak of
     */
    private String collect(Term term, String outer, List<Remedy> remedies) {
        if (!term.hasRow()) {
            return outer;
        }
        CauseKind kind = CauseKind.named(term.kind());
        String owner = kind instanceof GroupKind ? "" : outer;
        for (int i = 0; i < term.arguments().size(); i++) {
            String name = term.arguments().get(i).text();
            owner = OWNERS.contains(kind.row().parameters().get(i)) && !name.isEmpty() ? name : owner;
        }
        String own = owner;
        List<Remedy> declared =
                Remedies.of(kind).stream().map(text -> new Remedy(own, text)).toList();
        remedies.addAll(0, declared);
        int before = remedies.size();
        for (Term argument : term.arguments()) {
            owner = collect(argument, owner, remedies);
        }
        if (!kind.row().key().isEmpty()) {
            TermText.Setting named = TermText.setting(term);
            remedies.add(
                    remedies.size() == before ? declared.size() : 0,
                    new Remedy(named.owner().isEmpty() ? owner : named.owner(), named.key()));
        }
        return owner;
    }
}
