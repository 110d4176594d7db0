package dev.drydock.report;

import dev.drydock.record.Checks;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.block.Shortened;
import dev.drydock.report.failure.FailureText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.verdict.RunVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The results of expectations and checks, for a terminal. */
final class CheckText {
    private static final int MAX_LISTED = 8;

    private final RunRecord run;
    private final Optional<FailureText> failure;

    private final TextStyle style;

    /** The result of an expectation or a check, in all variants that have it. */
    private record Result(Verdict.Status status, String what) {}

    CheckText(RunRecord run, Optional<FailureText> failure, TextStyle style) {
        this.run = run;
        this.failure = failure;

        this.style = style;
    }

    void addTo(Screen screen) {
        screen.add(Need.NEVER, full());
        if (!style.isShort()) {
            return;
        }
        Map<Result, List<VariantRecord>> results = results();
        List<Result> failed = results.keySet().stream()
                .filter(result -> result.status() != Verdict.Status.HELD)
                .sorted(Comparator.comparing(Result::status))
                .toList();
        List<Result> met = results.keySet().stream()
                .filter(result -> result.status() == Verdict.Status.HELD && run.search() == null)
                .filter(result ->
                        failed.stream().noneMatch(other -> other.what().equals(result.what())))
                .toList();

        // The table of a sweep marks what failed, and the answer names it.
        list(screen, run.variants().size() > 1 ? Need.MAIN : Need.ESSENTIAL, failed, results)
                .claim(1);
        Screen.Part others = list(screen, Need.USEFUL, met, results);
        if (!failed.isEmpty()) {
            others.joined();
        }
    }

    /** Returns the expectations, and the checks that did not hold although they could have. */
    private Map<Result, List<VariantRecord>> results() {
        Map<Result, List<VariantRecord>> results = new LinkedHashMap<>();
        for (int i = 0; i < run.variants().size(); i++) {
            VariantRecord variant = run.variants().get(i);
            List<Result> own = new ArrayList<>();
            if (RunVerdict.counts(run, i)) {
                variant.expectations().forEach(each -> own.add(new Result(each.status(), each.text())));
                RunOutcome.furtherChecks(variant).stream()
                        .filter(verdict -> verdict.status() != Verdict.Status.HELD && RunVerdict.applies(verdict))
                        .forEach(verdict -> own.add(new Result(verdict.status(), verdict.name())));
            }
            own.stream()
                    .distinct()
                    .forEach(result -> results.computeIfAbsent(result, any -> new ArrayList<>())
                            .add(variant));
        }
        return results;
    }

    private Screen.Part list(Screen screen, Need need, List<Result> some, Map<Result, List<VariantRecord>> results) {
        List<String> lines = some.stream()
                .map(result -> line(result.status(), result.what() + "   " + brief(result, results.get(result))))
                .toList();
        return screen.add(need, "").shortOnly().shortly(need == Need.USEFUL ? 2 : 1, lines.size(), count -> {
            int rest = lines.size() - count;
            return rest < 2
                    ? String.join("", lines)
                    : String.join("", lines.subList(0, count)) + "  "
                            + BlockText.of(List.of(Shortened.rest(rest)), "", style);
        });
    }

    /** Says in which variants there was a result; of the only variant, what was found unless the answer is about that. */
    private String brief(Result result, List<VariantRecord> variants) {
        if (run.variants().size() > 1) {
            return (result.status() == Verdict.Status.BROKEN ? "failed " : "")
                    + (variants.size() == run.variants().size()
                            ? "in all " + variants.size() + " variants"
                            : "with " + new SettingWords(run).of(variants));
        }
        List<Failure> failures = Failure.of(run);
        Optional<Failure> found = failures.stream()
                .filter(each -> each.what().equals(result.what()))
                .findFirst();
        if (found.isPresent()) {
            Failure own = found.get();
            return own.isOfCheck() || own.equals(failures.getFirst()) ? own.outcome() : own.cause();
        }
        VariantRecord variant = variants.getFirst();
        return variant.expectations().stream()
                .filter(each -> each.text().equals(result.what()))
                .map(each -> each.status() == Verdict.Status.BROKEN ? "" : each.detail())
                .findFirst()
                .or(() -> variant.verdicts().stream()
                        .filter(each -> each.name().equals(result.what()))
                        .map(Verdict::detail)
                        .findFirst())
                .orElse("");
    }

    /** Lists verdicts; of many variants, only those with a verdict other than success. */
    private String full() {
        List<String> labels = VariantNames.labels(run);
        int maxListed = run.comparing() == null && run.search() == null ? MAX_LISTED : 1;
        List<Integer> listed = IntStream.range(0, labels.size())
                .filter(i -> RunVerdict.counts(run, i)
                        && (labels.size() <= maxListed
                                || !RunVerdict.isAllWell(run.variants().get(i))))
                .boxed()
                .toList();
        List<String> held = listed.stream().map(this::held).distinct().toList();
        boolean heldAlike = listed.size() > 1 && held.size() == 1;
        List<String> paragraphs = new ArrayList<>();
        for (int i : listed) {
            String own = verdicts(i) + (heldAlike ? "" : heldLine("held: ", held(i)));
            paragraphs.add(labels.size() == 1 || own.isEmpty() ? own : label(labels.get(i)) + own);
        }
        if (heldAlike) {
            paragraphs.add(heldLine(
                    listed.size() == labels.size() ? "held in every variant: " : "held in each of these: ",
                    held.getFirst()));
        }
        int passed = labels.size() - listed.size();
        if (passed > 0 && run.search() == null) {
            // Policies that were added for reference have no expectations to meet.
            boolean expecting = IntStream.range(0, labels.size())
                    .anyMatch(i -> !listed.contains(i)
                            && !run.variants().get(i).expectations().isEmpty());
            paragraphs.add(line(
                    Verdict.Status.HELD,
                    (listed.isEmpty() ? "all " + passed : passed + " of " + labels.size()) + " variants: "
                            + (expecting ? "every expectation met, " : "")
                            + "every check held"));
        }
        return paragraphs.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining("\n"));
    }

    private String label(String label) {
        return style.bold(TextStyle.wrap(style.shown(label), style.width(), "")) + "\n";
    }

    private String verdicts(int index) {
        VariantRecord variant = run.variants().get(index);
        int longest = variant.expectations().stream()
                .mapToInt(expectation -> expectation.text().length())
                .max()
                .orElse(0);
        List<Verdict> verdicts = RunOutcome.furtherChecks(variant);
        StringBuilder text = new StringBuilder();
        for (Expectation expectation : variant.expectations()) {
            boolean isRepeated = verdicts.stream()
                    .anyMatch(law -> law.status() == Verdict.Status.BROKEN
                            && expectation.status() == Verdict.Status.BROKEN
                            && Checks.covers(expectation.text(), law.name()));

            String detail = isRepeated ? "see below" : detail(index, expectation);
            String padding = " ".repeat(longest - expectation.text().length() + 3);
            text.append(line(expectation.status(), expectation.text() + padding + detail));
        }
        verdicts.stream()
                .filter(verdict -> verdict.status() != Verdict.Status.HELD)
                .forEach(verdict -> text.append(
                        line(verdict.status(), verdict.name() + ": " + detail(index, Expectation.of(verdict)))));
        return text.toString();
    }

    private String held(int index) {
        return RunOutcome.furtherChecks(run.variants().get(index)).stream()
                .filter(verdict -> verdict.status() == Verdict.Status.HELD && !verdict.failedAsExpected())
                .map(Verdict::name)
                .collect(Collectors.joining(", "));
    }

    private String heldLine(String opening, String names) {
        return names.isEmpty() ? "" : line(Verdict.Status.HELD, opening + names);
    }

    /** What was found; only in how many trials if the failure is described above. */
    private String detail(int variant, Expectation result) {
        return failure.flatMap(above -> above.extent(variant, result.text())).orElse(result.detail());
    }

    private String line(Verdict.Status status, String words) {
        String sign = style.sign(status);
        String indent = " ".repeat(sign.length() + 3);
        return "  " + style.of(status, sign) + " "
                + TextStyle.wrap(style.shown(words), style.width() - indent.length(), indent) + "\n";
    }
}
