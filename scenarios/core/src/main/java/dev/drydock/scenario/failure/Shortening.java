package dev.drydock.scenario.failure;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Checks;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reduces a plot within a fixed number of runs, keeping each change after which the same check still fails. A run of programs
 * takes seconds, so it begins with the boldest guess, and makes runs short before it makes many.
 */
final class Shortening {
    private static final long SECOND = 1_000 * Plot.MILLI;

    /** The longest gaps to try: for a message, for a retry, and for an election. */
    private static final List<Long> GAPS = List.of(Plot.PAUSE, SECOND, 5 * SECOND);

    /** With more runs left than this, there is time for changes that only make a story tidier. */
    private static final int PLENTY = 100;

    /** How many other draws of the latencies the requests of a race get. */
    private static final int DRAWS_OF_RACE = 24;

    /** A plot that fails the check, with its file and its trial. */
    record Failing(
            Plot plot, String text, WatchedTrial trial, TrialRecord record, Verdict verdict, Suspects suspects) {}

    private final StoryFile file;
    private final String check;
    private final int mostRuns;
    private final BooleanSupplier stop;

    /** The texts of the plots that do not fail the check. */
    private final Set<String> inVain = new HashSet<>();

    /** The symptom to keep, once a plot has shown it; empty if any will do. */
    private final String wanted;

    /** The texts of the plots that were passed over, because they fail the check with another symptom. */
    private final Set<String> otherwise = new HashSet<>();

    private Failing best;
    private int runs;

    Shortening(StoryFile file, String check, String wanted, int mostRuns, BooleanSupplier stop) {
        this.wanted = wanted;
        this.file = file;
        this.check = check;
        this.mostRuns = mostRuns;
        this.stop = stop;
    }

    /** Returns the smallest plot found; empty if not even the whole one fails, or it was stopped before. */
    Optional<Failing> of(Plot whole, Suspects suspects) {
        for (Plot guess : guesses(whole, suspects)) {
            if ((best != null && isWanted(best)) || 4 * runs > 3 * mostRuns) {
                break;
            }
            Failing before = best;
            if (adopts(guess) && before != null && !isWanted(best)) {
                best = before;
            }
        }
        // A few requests with another symptom are worth more than the whole trial.
        if (best == null && !adopts(whole)) {
            return Optional.empty();
        }
        makePlain();
        drop(this::bystanders);
        tighten();
        shrink();
        dropAll();
        dropFaultsByChance();
        tidy();
        dropAll();
        return Optional.of(best);
    }

    int runs() {
        return runs;
    }

    /** Returns true if the best plot was run without each of its requests and faults, and never failed in the same way. */
    boolean isMinimal() {
        return parts(best).stream()
                .map(part -> file.text(best.plot().without(List.of(part))))
                .allMatch(text -> inVain.contains(text) || otherwise.contains(text));
    }

    /** Returns true if the best plot fails with another symptom when one of its requests or faults is left out. */
    boolean hasSmallerFailure() {
        return parts(best).stream()
                .anyMatch(part -> otherwise.contains(file.text(best.plot().without(List.of(part)))));
    }

    private boolean isWanted(Failing failing) {
        return wanted.isEmpty() || wanted.equals(failing.verdict().violation().symptom());
    }

    private List<Plot> guesses(Plot whole, Suspects suspects) {
        List<Plot> guesses = new ArrayList<>();
        if (!suspects.times().isEmpty()) {
            Plot few = whole.onlyRequests(suspects::include);
            Plot near = few.onlyFaults(suspects::meet);
            Plot bold = unconditional(near, suspects).numbered().tightened(GAPS.getLast());
            guesses.add(bold);
            guesses.add(near.rounded(Plot.MILLI));
            Set<String> keys = few.requests().stream()
                    .flatMap(request -> request.keys().stream())
                    .collect(Collectors.toSet());
            Plot onKeys = whole.onlyRequests(request -> request.keys().stream().anyMatch(keys::contains));
            // A check of logs or transactions may not point to the writes that its requests have read.
            if (!wanted.isEmpty()) {
                guesses.add(onKeys);
            }
            // What was left out may only have decided which nodes lead. Other names or seeds can make up for that.
            for (int by = 1; by < whole.nodes() && !near.faults().isEmpty(); by++) {
                guesses.add(bold.rotated(by));
            }
            // A race needs its exact timing, and luck with the latencies, which are drawn anew without the other
            // requests.
            boolean race = near.hasCloseRequests() && !check.equals(Checks.LINEARIZABLE);
            for (int seed = 1; race && seed <= DRAWS_OF_RACE; seed++) {
                guesses.add(near.numbered().capped(GAPS.getLast()).seeded(seed));
            }
            for (int seed = 1; seed <= seeds() && !(race && near.faults().isEmpty()); seed++) {
                guesses.add((seed % 2 == 1 && whole.nodes() > 3 ? bold.shrunk(3) : bold).seeded(seed));
            }
            guesses.add(few);
            guesses.add(onKeys);
        }
        return guesses;
    }

    private static Plot unconditional(Plot plot, Suspects suspects) {
        return plot.changing(request -> request.at() == suspects.culprit() ? request : request.unconditional());
    }

    /** Where latencies are constant, leaving out one request no longer changes those of all later messages. */
    private void makePlain() {
        List<String> keys = file.settings();
        if (!adopts(best.plot().plainIn(keys))) {
            keys.forEach(key -> adopts(best.plot().plainIn(List.of(key))));
        }
    }

    private void tighten() {
        for (long gap : GAPS) {
            if (adopts(best.plot().tightened(gap))) {
                return;
            }
        }
    }

    private void shrink() {
        int nodes = best.plot().nodes();
        for (int count = 1; count < nodes; count = count == 3 ? Math.max(4, nodes - 1) : count + 1) {
            Plot fewer = best.plot().shrunk(count);
            boolean whole = fewer.requests().size() == best.plot().requests().size()
                    && fewer.faults().isEmpty() == best.plot().faults().isEmpty();
            if (whole && adopts(fewer)) {
                return;
            }
            for (int by = 1; whole && by < count && hasPlenty(); by++) {
                if (adopts(fewer.rotated(by))) {
                    return;
                }
            }
        }
    }

    /** A fault may only decide which node leads, which another seed does too. */
    private void dropFaultsByChance() {
        for (PlotFault fault : best.plot().faults()) {
            Plot without = best.plot().without(List.of(fault));
            int seed = 1;
            while (!without.faults().isEmpty() && seed <= seeds() / 3 && hasPlenty() && !adopts(without.seeded(seed))) {
                seed++;
            }
        }
    }

    /** Shortens transactions, while enough runs are left to try each request and fault once more. */
    private void dropSteps() {
        for (int i = 0; i < best.plot().requests().size(); i++) {
            for (int step = best.plot().requests().get(i).steps() - 1; step >= 0; step--) {
                PlotRequest request = best.plot().requests().get(i);
                if (request.steps() > 1 && mostRuns - runs > parts(best).size() + 2) {
                    PlotRequest shorter = request.withoutStep(step);
                    adopts(best.plot().changing(each -> each.equals(request) ? shorter : each));
                }
            }
        }
    }

    private void tidy() {
        dropSteps();
        adopts(unconditional(best.plot(), best.suspects()));
        adopts(best.plot().numbered());
        for (int gap = 0; gap < best.plot().times().size() && hasPlenty(); gap++) {
            adopts(best.plot().tightenedBefore(gap));
        }
        adopts(best.plot().rounded(Plot.MILLI));
        // A file whose first trial fails needs no other trials.
        for (int seed = 1; best.plot().trial() > 1 && seed <= seeds(); seed++) {
            adopts(best.plot().seeded(seed));
        }
    }

    private void dropAll() {
        Plot before;
        do {
            before = best.plot();
            drop(Shortening::parts);
        } while (!before.equals(best.plot()));
    }

    private static List<Object> parts(Failing failing) {
        return Stream.<Object>concat(failing.plot().faults().stream(), failing.plot().requests().stream())
                .toList();
    }

    private List<Object> bystanders(Failing failing) {
        Suspects suspects = failing.suspects();
        return parts(failing).stream()
                .filter(part ->
                        part instanceof PlotFault fault ? !suspects.meet(fault) : !suspects.include((PlotRequest) part))
                .toList();
    }

    /** Leaves out ever smaller stretches of a list, from its end: what comes before a stretch then happens as before. */
    private void drop(Function<Failing, List<Object>> list) {
        int count = list.apply(best).size();
        // Of a few, most are needed.
        for (int size = count <= 4 ? 1 : count; size > 0 && goesOn(); size = size == 1 ? 0 : (size + 1) / 2) {
            for (int end = list.apply(best).size(); end > 0 && goesOn(); end -= size) {
                List<Object> parts = list.apply(best);
                end = Math.min(end, parts.size());
                adopts(best.plot().without(parts.subList(Math.max(0, end - size), end)));
            }
        }
    }

    /** Returns how many other seeds one change may try. */
    private int seeds() {
        return mostRuns / 10;
    }

    private boolean hasPlenty() {
        return mostRuns - runs > PLENTY && goesOn();
    }

    private boolean goesOn() {
        return runs < mostRuns && !stop.getAsBoolean();
    }

    /** Runs a plot unless its result is known, and returns true if it is now the best: it fails, and loses no wanted symptom. */
    private boolean adopts(Plot plot) {
        String text = file.text(plot);
        if (best != null && text.equals(best.text())) {
            return true;
        } else if (inVain.contains(text) || otherwise.contains(text) || !goesOn()) {
            return false;
        }
        Optional<Failing> failing = run(plot, text);
        if (failing.isPresent() && best != null && isWanted(best) && !isWanted(failing.get())) {
            otherwise.add(text);
            return false;
        } else if (failing.isPresent()) {
            best = failing.get();
        } else if (!stop.getAsBoolean()) {
            inVain.add(text);
        }
        return failing.isPresent();
    }

    private Optional<Failing> run(Plot plot, String text) {
        WatchedTrial trial;
        try {
            TrialSpec spec = file.read(text);
            runs++;
            trial = new WatchedTrial(spec, TrialSeeds.of(plot.seed(), plot.trial()), stop);
        } catch (InputException | IllegalStateException another) {
            // An invalid plot, or a node that crashes, is not the failure that the story is about.
            return Optional.empty();
        }
        return trial.record()
                .flatMap(record -> Verdict.failed(record.verdicts(), check)
                        .map(verdict -> new Failing(
                                plot, text, trial, record, verdict, Suspects.of(check, record.conflict(), trial))));
    }
}
