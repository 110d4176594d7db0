package dev.drydock.report.cure;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.Cures;
import dev.drydock.record.Measure;
import dev.drydock.record.ProxyLines;
import dev.drydock.record.RunRecord;
import dev.drydock.report.proxy.ProxyAdvice;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the result of a search for a cure into sentences and commands. */
public final class CureWords {
    private static final int MOST_WORSE = 2;

    private final RunRecord run;
    private final Cures found;

    /**
     * A cure, or the statement that there is none.
     *
     * @param command runs the cure, or searches further; empty if there is nothing to run
     * @param set of the cure; empty if there is none
     */
    public record Advice(String text, String command, List<String> set, List<ProxyAdvice> proxyLines) {}

    private CureWords(RunRecord run) {
        this.run = run;
        this.found = run.cures();
    }

    /** Returns the words for a run; empty if there was no search. */
    public static Optional<CureWords> of(RunRecord run) {
        return run.cures() == null ? Optional.empty() : Optional.of(new CureWords(run));
    }

    /** Names the variant of a sweep that was rerun; nothing without a sweep. */
    public String variant() {
        return run.variants().size() == 1 || found.reruns() == 0
                ? ""
                : "The reruns used "
                        + new SettingWords(run).of(List.of(run.variants().get(found.variant()))) + ".";
    }

    /** Names the events that the failure is due to, and says why all cures add capacity; nothing if neither applies. */
    public String blame() {
        return joined(events(), found.cures().isEmpty() ? "" : closest());
    }

    private String events() {
        List<Cures.Event> events = found.blamed();
        if (events.isEmpty()) {
            return "";
        }
        String names = Words.few(events.stream()
                .map(event -> joined(
                        Words.code(event.kind() + (event.target().isEmpty() ? "" : ": " + event.target())),
                        event.at().isEmpty() ? "" : "at " + event.at(),
                        "(" + Words.code(key(event.key())) + ")"))
                .toList());
        String without = "";
        if (events.stream().allMatch(Cures.Event::passes)) {
            without = events.size() == 1 ? " Without it, the run passed." : " Removing any one was enough to pass.";
        } else if (events.size() == 1) {
            without = " Without it, " + effect(events.getFirst().shift(), "but") + "the run still failed.";
        }
        return (events.size() == 1 ? "The cause is " : "The causes are ") + names + "." + without;
    }

    /** Returns the cures, best first, or else one item that says why there is none. */
    public List<Advice> advice() {
        return found.cures().isEmpty()
                ? List.of(none())
                : found.cures().stream().map(this::advice).toList();
    }

    private Advice advice(Cures.Cure cure) {
        // A change can end a failure and still worsen the measure that is asked about.
        Optional<Cures.Shift> cost = Optional.ofNullable(cure.shift()).filter(CureWords::isWorse);
        List<String> worse = Stream.concat(cost.stream(), cure.worse().stream())
                .distinct()
                .limit(MOST_WORSE)
                .map(shift ->
                        moved(shift) + " from " + value(shift, shift.before()) + " to " + value(shift, shift.after()))
                .toList();
        return new Advice(
                joined(
                        found.curedBySweep()
                                ? "The variant " + change(cure.set(), List.of()) + " passed. Extra load was not tested."
                                : Words.sentence(change(cure.set(), cure.proxyLines()) + ", "
                                        + (cost.isPresent() ? "" : effect(cure.shift(), "and")) + "the run passed"),
                        worse.isEmpty() ? "" : "However, " + String.join(", and ", worse) + ".",
                        margin(cure),
                        cure.caveats().contains(Cures.Caveat.ENDS_AFFINITY)
                                ? "Requests with the same key no longer go to the same server."
                                : "",
                        cure.caveats().contains(Cures.Caveat.NEEDS_CODE) ? "This requires a code change." : ""),
                run.command()
                        + lastOfEachKey(cure.set()).stream()
                                .map(setting -> " --set " + CommandLineText.quoted(setting))
                                .collect(Collectors.joining()),
                cure.set(),
                cure.proxyLines().stream()
                        .map(change -> ProxyAdvice.of(change, "", ""))
                        .toList());
    }

    private String margin(Cures.Cure cure) {
        List<String> lacks = Stream.of(
                        cure.caveats().contains(Cures.Caveat.NO_LOAD_MARGIN) ? "20 % more load" : "",
                        cure.caveats().contains(Cures.Caveat.NO_WORK_MARGIN) ? "20 % more work" : "",
                        cure.caveats().contains(Cures.Caveat.NO_TIMING_MARGIN) ? "later or longer events" : "")
                .filter(each -> !each.isEmpty())
                .toList();
        return lacks.isEmpty() ? "" : "It may not pass with " + ListText.of(lacks, "or") + ".";
    }

    /** A cure may change the key that selects its variant. */
    private static List<String> lastOfEachKey(List<String> set) {
        List<String> kept = new ArrayList<>();
        for (String setting : set) {
            kept.removeIf(earlier -> earlier.startsWith(setting.split("=", 2)[0] + "="));
            kept.add(setting);
        }
        return kept;
    }

    private Advice none() {
        String reruns = CountText.grouped(found.reruns(), "rerun");
        String result = switch (found.end()) {
            case TOO_LARGE -> "This run is too large for a quick cure search.";
            case STOPPED -> "The search for a cure was stopped after " + reruns + ".";
            case BUDGET -> "No cure was found within the budget (" + reruns + ").";
            case DONE ->
                found.tried().isEmpty()
                        ? "No cure was found: there were no settings to try."
                        : "No cure was found in " + reruns + ".";
        };
        String tried = found.tried().isEmpty()
                ? ""
                : "Tried: "
                        + Words.few(found.tried().stream()
                                .map(each -> spelled(each).orElseGet(() -> Words.code(key(each))))
                                .toList())
                        + ".";
        boolean goesOn = found.end() == Cures.End.STOPPED || (found.end() != Cures.End.DONE && !found.thorough());
        return new Advice(
                joined(result, tried, closest(), goesOn ? "To search further:" : ""),
                goesOn ? run.command() + " --cure" : "",
                List.of(),
                List.of());
    }

    private String closest() {
        Cures.Miss miss = found.closest();
        if (miss == null) {
            return "";
        }
        return (found.cures().isEmpty() ? "Best attempt: " : "Best attempt without more capacity: ")
                + change(miss.set(), List.of()) + ", "
                + effect(miss.shift(), "but")
                + switch (miss.flaw()) {
                    case FAILS -> "the run still failed.";
                    case UNCONFIRMED -> "further trials did not confirm a pass.";
                    case POSTPONES -> "a longer run failed again.";
                    case LOSES -> "many more requests were lost.";
                };
    }

    /** Joins the parts that are not empty. */
    static String joined(String... parts) {
        return Stream.of(parts).filter(each -> !each.isEmpty()).collect(Collectors.joining(" "));
    }

    /** Writes settings as in a file, without those that select the variant. Neighbours share the path before their keys. */
    private String change(List<String> set, List<ProxyLines> proxies) {
        List<ProxyLines> written =
                proxies.stream().filter(each -> each.lacking().isEmpty()).toList();
        List<String> words = new ArrayList<>(written.stream()
                .map(each -> "these " + each.proxy() + " settings")
                .distinct()
                .toList());
        List<String> removed = new ArrayList<>();
        String lastPath = "";
        for (String setting : set.subList(found.selection().size(), set.size())) {
            if (written.stream().anyMatch(each -> ProxyLines.isOfProxy(each.service(), setting))) {
                continue;
            }
            Cures.Edit edit = found.edits().stream()
                    .filter(each -> each.setting().equals(setting))
                    .findFirst()
                    .orElse(null);
            if (edit != null) {
                switch (edit.action()) {
                    case REMOVES -> removed.add(Words.code(key(edit.key())));
                    case ADDS_QUEUE ->
                        words.add("a new queue named " + Words.code(edit.key().substring("queues.".length())));
                    default -> {}
                }
                continue;
            }
            String[] parts = setting.split("=", 2);
            String path = parts[0].substring(0, parts[0].lastIndexOf('.') + 1);
            String key = path.equals(lastPath) ? parts[0].substring(path.length()) : key(parts[0]);
            words.add(spelled(setting).orElse(Words.code(key + ": " + parts[1])));
            lastPath = path;
        }
        words.removeIf(String::isEmpty);
        String with = words.isEmpty() ? "" : "with " + ListText.of(words, "and");
        return removed.isEmpty()
                ? with
                : "without " + ListText.of(removed, "and") + (with.isEmpty() ? "" : " and " + with);
    }

    private Optional<String> spelled(String keyOrSetting) {
        return found.spellings().stream()
                .filter(each -> each.inScenario().equals(keyOrSetting))
                .map(Cures.Spelling::inFiles)
                .findFirst();
    }

    /** Shortens the key of a workload, service or queue; a lone service or queue needs no name. */
    private String key(String full) {
        boolean alone = run.setup().services().size() + run.setup().queues().size() == 1
                && run.setup().group() == null;
        return full.replaceFirst("^nodes\\.containers\\.|^(services|queues)\\." + (alone ? "[^.]+\\." : ""), "");
    }

    /** Returns a clause and the word that leads on from it; nothing if the measure has not visibly changed. */
    private String effect(Cures.Shift shift, String conjunction) {
        return shift == null || value(shift, shift.before()).equals(value(shift, shift.after()))
                ? ""
                : moved(shift) + " to " + value(shift, shift.after()) + (isMean(shift) ? " on average" : "") + ", "
                        + conjunction + " ";
    }

    /** The reruns may vary even if the run's own trials did not. */
    private boolean isMean(Cures.Shift shift) {
        return Means.hidesMean(shift.measure())
                && shift.after() > 0
                && run.variants().get(found.variant()).trialsDone() > 1;
    }

    private static boolean isWorse(Cures.Shift shift) {
        Measure.Better towards = shift.after() < shift.before() ? Measure.Better.HIGHER : Measure.Better.LOWER;
        return shift.measure().better() == towards
                && !value(shift, shift.before()).equals(value(shift, shift.after()));
    }

    private static String moved(Cures.Shift shift) {
        return "the " + Words.phrase(shift.measure()) + (shift.after() < shift.before() ? " fell" : " rose");
    }

    private static String value(Cures.Shift shift, double value) {
        Measure.Unit unit = shift.measure().unit();
        return value == 0 && unit == Measure.Unit.NANOSECONDS ? "0 s" : Quantities.format(value, unit);
    }
}
