package dev.drydock.scenario.cure;

import dev.drydock.record.Cures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Screens changes, and has those that pass confirmed. A number first takes a large step, because most effects only show then,
 * and is then brought back to a round value that holds in each {@link ChangedWorld}. A change that is extreme, adds capacity, needs a
 * rewrite or has side effects waits while the budget allows looking for a better one. The search also goes on after a cure without a margin.
 */
final class ChangeSearch {
    /** The share of a bound that a value should leave, if a larger step leaves that much. */
    private static final double MARGIN = 0.2;

    /** Once something passes, only moves up to this turn are tried, times the number of cures that are wanted. */
    private static final int PATIENCE = 10;

    /** Number of candidates that are tried in pairs. */
    private static final int PAIRED = 8;

    /** Number of values that finding a round one usually takes. */
    private static final int ROUNDING = 3;

    private final Screen screen;
    private final Findings findings;
    private final int wanted;
    private final int toConfirm;

    /** The best move of each key that was not enough. */
    private final Map<String, Lead> partial = new LinkedHashMap<>();

    private final List<Waiting> waiting = new ArrayList<>();

    /** The keys that have given a cure, or can only postpone. */
    private final Set<String> settled = new HashSet<>();

    private final Set<List<String>> screened = new HashSet<>();

    /** The most promising way to add capacity. */
    private Optional<Move> capacity = Optional.empty();

    /** Moves, and what the screen says about them. */
    private record Lead(List<Move> moves, Rerun rerun) {
        boolean addsCapacity() {
            return moves.stream().anyMatch(move -> move.candidate().isCapacity());
        }

        Approach approach() {
            return moves.stream()
                    .map(move -> move.candidate().approach())
                    .max(Comparator.naturalOrder())
                    .orElseThrow()
                    .with(Move.set(moves));
        }

        String key() {
            return moves.getFirst().candidate().key();
        }
    }

    /** @param larger the further steps, in case this one passed the screen by luck */
    private record Waiting(Lead lead, List<Move> larger) {}

    ChangeSearch(Screen screen, Findings findings, int wanted) {
        this.screen = screen;
        this.findings = findings;
        this.wanted = wanted;
        this.toConfirm = Confirmation.trials(screen.failure(), screen.trials())
                + screen.reruns().worlds().size() * screen.trials();
    }

    /** Returns false if it ends without a cure because the budget could not confirm another change. */
    boolean run(List<Move.Planned> plan) {
        capacity = plan.stream()
                .map(Move.Planned::move)
                .filter(move -> move.candidate().isCapacity())
                .findFirst();
        for (Move.Planned planned : plan) {
            // Enough cures that only lack a margin leave less to hope for.
            int patience = PATIENCE * wanted / (findings.cures.size() >= wanted ? 3 : 1);
            if (planned.turn() > patience || !affords(1 + ROUNDING)) {
                confirmWaiting();
                if (!findings.cures.isEmpty()) {
                    return true;
                }
            }
            if (findings.withMargin() >= wanted || !affords(0)) {
                return !findings.cures.isEmpty();
            }
            String key = planned.move().candidate().key();
            if (settled.stream().noneMatch(each -> (each + ".").startsWith(key + "."))
                    && waiting.stream().noneMatch(each -> each.lead().key().equals(key))) {
                follow(planned);
            }
        }
        confirmWaiting();
        return !findings.cures.isEmpty() || pairs();
    }

    /** Returns true if a change can still be confirmed after screening this many others. */
    private boolean affords(int changes) {
        return screen.reruns().affords(toConfirm + changes * screen.trials());
    }

    /** Takes larger steps while they help. */
    private void follow(Move.Planned planned) {
        Rerun before = screen.base();
        for (Move move : Stream.concat(Stream.of(planned.move()), planned.further().stream())
                .toList()) {
            Optional<Lead> found = screened.add(Move.set(List.of(move))) ? look(List.of(move)) : Optional.empty();
            if (found.isEmpty()) {
                return;
            }
            Lead lead = widened(found.get(), planned.further());
            partial.merge(
                    lead.key(),
                    lead,
                    (old, next) -> next.rerun().gainOver(old.rerun()) >= Screen.LEAST_GAIN ? next : old);
            List<Move> further = planned.further();
            List<Move> larger = further.subList(further.indexOf(lead.moves().getFirst()) + 1, further.size());
            if (!lead.rerun().passes()) {
                if (lead.rerun().gainOver(before) < Screen.LEAST_GAIN) {
                    return;
                }
                before = lead.rerun();
            } else if (rank(lead) > 0) {
                waiting.add(new Waiting(lead, larger));
                return;
            } else if (settle(lead, larger)) {
                return;
            }
        }
    }

    /** Takes the next step too if a move only just passes, and that leaves clearly more margin. */
    private Lead widened(Lead lead, List<Move> further) {
        int next = further.indexOf(lead.moves().getFirst()) + 1;
        double margin = lead.rerun().margin();
        if (!lead.rerun().passes() || margin >= MARGIN || next == further.size()) {
            return lead;
        }
        return look(List.of(further.get(next)))
                .filter(wider -> wider.rerun().passes() && wider.rerun().margin() > margin + MARGIN / 2)
                .orElse(lead);
    }

    /** Screens moves; empty if they cannot be run, or lose many requests. */
    private Optional<Lead> look(List<Move> moves) {
        List<String> set = Move.set(moves);
        Optional<Rerun> result = screen.with(set);
        if (result.isEmpty()) {
            return Optional.empty();
        }
        Rerun rerun = result.get();
        moves.forEach(move -> findings.tried.add(move.candidate().key()));
        Lead lead = new Lead(moves, rerun);
        boolean loses = SideEffects.losesMany(screen.failure(), rerun);
        if (loses == rerun.passes()) {
            findings.missed(screen, set, lead.addsCapacity(), rerun, loses ? Cures.Flaw.LOSES : Cures.Flaw.FAILS);
        }
        return loses ? Optional.empty() : Optional.of(lead);
    }

    private int rank(Lead lead) {
        return 2
                        * SideEffects.rank(
                                lead.approach(),
                                lead.addsCapacity(),
                                false,
                                SideEffects.of(screen.failure(), lead.rerun()))
                + (lead.moves().stream().anyMatch(Move::isExtreme) ? 1 : 0);
    }

    private void confirmWaiting() {
        waiting.sort(Comparator.comparingInt(each -> rank(each.lead())));
        while (!waiting.isEmpty() && findings.withMargin() < wanted) {
            Waiting first = waiting.removeFirst();
            boolean done = settle(first.lead(), first.larger());
            for (Move move : first.larger()) {
                // Leave enough to confirm the next one that waits.
                if (!done && affords(1 + ROUNDING + (waiting.isEmpty() ? 0 : toConfirm))) {
                    done = look(List.of(move))
                            .filter(next -> next.rerun().passes())
                            .map(next -> settle(next, List.of()))
                            .orElse(true);
                }
            }
        }
    }

    /** Tries pairs of those that helped most, and then of the most promising, since two may only help together.
     * A pair that adds capacity waits, because many servers can dilute a fault. */
    private boolean pairs() {
        List<Lead> best = partial.values().stream()
                .filter(lead -> !settled.contains(lead.key()))
                .sorted(Comparator.comparingLong(
                        lead -> -(long) (lead.rerun().gainOver(screen.base()) / Screen.LEAST_GAIN)))
                .limit(PAIRED)
                .toList();
        for (int second = 1; second < best.size(); second++) {
            for (int first = 0; first < second; first++) {
                if (!affords(1 + ROUNDING)) {
                    confirmWaiting();
                }
                if (!findings.cures.isEmpty() || !affords(0)) {
                    return !findings.cures.isEmpty();
                }
                // A block is set before a key within it.
                List<Move> both = Stream.of(best.get(first), best.get(second))
                        .sorted(Comparator.comparing(Lead::key))
                        .map(lead -> lead.moves().getFirst())
                        .toList();
                look(both)
                        .filter(lead -> lead.rerun().passes())
                        .ifPresent(lead -> waiting.add(new Waiting(lead, List.of())));
                if (!waiting.stream().allMatch(each -> each.lead().addsCapacity())) {
                    confirmWaiting();
                }
            }
        }
        confirmWaiting();
        return true;
    }

    /**
     * Confirms the smallest value that holds in all changed worlds, or else the one that holds in most. Returns false if one larger still
     * may be a cure.
     */
    private boolean settle(Lead lead, List<Move> larger) {
        List<List<Move>> values = smallestFirst(lead);
        larger.stream().limit(1).filter(move -> !move.isExtreme()).forEach(move -> values.add(List.of(move)));
        Map<List<String>, List<ChangedWorld>> tight = new LinkedHashMap<>();
        for (List<Move> moves : values) {
            if ((!tight.isEmpty() && !affords(ROUNDING))
                    || look(moves).filter(each -> each.rerun().passes()).isEmpty()) {
                break;
            }
            List<String> set = Move.set(moves);
            List<ChangedWorld> defeats = screen.reruns().worlds().stream()
                    .filter(world -> world.defeats(screen, set))
                    .toList();
            if (!defeats.isEmpty()) {
                tight.put(set, defeats);
            } else if (confirm(lead, set, defeats)) {
                return true;
            }
        }
        if (!tight.isEmpty() && findings.cures.size() >= (lead.addsCapacity() ? 1 : wanted)) {
            settled.add(lead.key());
            return true;
        }
        List<List<String>> best = new ArrayList<>(tight.keySet());
        best.sort(Comparator.comparingInt(set -> tight.get(set).size()));
        return best.stream().anyMatch(set -> confirm(lead, set, tight.get(set)));
    }

    /** Returns true if no other value is worth trying. */
    private boolean confirm(Lead lead, List<String> set, List<ChangedWorld> defeats) {
        Approach approach = lead.approach();
        List<Cures.Caveat> caveats =
                new ArrayList<>(defeats.stream().map(ChangedWorld::lack).toList());
        caveats.addAll(new Changes(screen.reruns().keys()).caveats(set));
        Confirmation result = Confirmation.of(screen, set);
        Rerun rerun = result.rerun();
        result.flaw()
                .ifPresentOrElse(
                        flaw -> findings.missed(screen, set, lead.addsCapacity(), rerun, flaw),
                        () -> findings.cured(
                                new Cures.Cure(
                                        screen.reruns().selected(set),
                                        lead.addsCapacity(),
                                        screen.failure().shiftTo(rerun),
                                        SideEffects.of(screen.failure(), rerun),
                                        screen.reruns().proxyLines(set),
                                        caveats),
                                approach));
        if (result.flaw().isEmpty() && !defeats.isEmpty() && !lead.addsCapacity()) {
            // No setting gives a margin to a system that is nearly full.
            Move kept = new Move(Candidate.fixed(lead.key(), false, set), "");
            capacity.flatMap(more -> look(List.of(kept, more)))
                    .filter(both -> both.rerun().passes())
                    .ifPresent(both -> waiting.add(new Waiting(both, List.of())));
        }
        // A larger value would postpone the failure beyond the longer trial too.
        if (result.flaw().isEmpty() || result.flaw().get() == Cures.Flaw.POSTPONES) {
            settled.add(lead.key());
            return true;
        }
        return false;
    }

    private List<List<Move>> smallestFirst(Lead lead) {
        double margin = Math.min(MARGIN, 0.8 * lead.rerun().margin());
        List<List<Move>> all = new ArrayList<>(List.of(lead.moves()));
        for (Move move : lead.moves()) {
            if (move.candidate().isNumber()) {
                List<Move> smallest = all.removeFirst();
                Function<String, List<Move>> at = value -> smallest.stream()
                        .map(each -> each.equals(move) ? new Move(move.candidate(), value) : each)
                        .toList();
                List<String> values = Move.values(move.candidate())
                        .nearest(
                                move.value(),
                                value -> look(at.apply(value))
                                        .filter(each -> each.rerun().passes()
                                                && each.rerun().margin() >= margin)
                                        .isPresent());
                all.addAll(0, values.stream().map(at).toList());
            }
        }
        return all;
    }
}
