package dev.drydock.report.answer;

import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.wording.EndingWords;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.Finding.Kind;
import dev.drydock.verdict.Question;
import dev.drydock.verdict.Questions;
import dev.drydock.verdict.Selection;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The answer of a run in words: its result, the main cause, and a caveat. A {@link Selection} has chosen them.
 *
 * @param text what every output begins with; empty if no trial has finished
 * @param notices the chosen warnings and limits of the model, which get lines of their own
 * @param rest the sentences that go under Why
 */
public record Answer(String text, List<String> notices, List<String> rest) {
    /** Returns the text of the answer of a simulated run; empty if no trial has finished. */
    public static Optional<String> of(RunRecord whole) {
        return of(whole, Optional.empty());
    }

    /** Like the other method, for a live run with its comparison. */
    public static Optional<String> of(RunRecord whole, Optional<LiveComparison> beside) {
        return Optional.of(to(whole, beside).text).filter(text -> !text.isEmpty());
    }

    /** Returns the findings behind the answer of a simulated run that has a trial. */
    public static Selection selection(RunRecord whole) {
        return Selection.of(question(whole));
    }

    /** Returns what a simulated run is to answer. */
    public static Question question(RunRecord whole) {
        return Questions.of(Variants.begun(whole), Optional.empty());
    }

    /** Returns the measure that the answer is mainly about; empty if it is only about checks, or no trial has finished. */
    public static Optional<Measure> subject(RunRecord whole) {
        return question(whole).measures().stream().findFirst();
    }

    /**
     * Returns the whole answer to a run.
     *
     * @param beside comparison of a live run with its simulation, which is what a live run is for
     */
    public static Answer to(RunRecord whole, Optional<LiveComparison> beside) {
        RunRecord run = Variants.begun(whole);
        Question question = Questions.of(run, beside);
        Selection chosen = Selection.of(question);
        FindingWords words = new FindingWords(question, chosen);

        StringBuilder text = new StringBuilder();
        List<String> notices = new ArrayList<>();
        List<String> details = new ArrayList<>();
        for (Finding finding : words.told()) {
            List<String> all = words.of(finding);
            if (finding.kind() == Kind.WARNING
                    || finding.kind() == Kind.MODEL_LIMIT
                    || finding.kind() == Kind.EXAMPLE) {
                notices.add(all.getFirst());
            } else if (words.isAttached(finding)) {
                text.setLength(text.length() - 1);
                text.append(all.getFirst());
            } else {
                text.append(text.isEmpty() ? "" : " ").append(all.getFirst());
            }
            details.addAll(all.subList(1, all.size()));
        }
        return new Answer(
                text.isEmpty() ? EndingWords.sentence(run).orElse("") : text.toString(),
                notices,
                Stream.concat(details.stream(), chosen.rest().stream().flatMap(each -> words.of(each).stream()))
                        .toList());
    }
}
