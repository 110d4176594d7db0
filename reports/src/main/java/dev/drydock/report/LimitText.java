package dev.drydock.report;

import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.block.Screen;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.LimitNotes;
import java.util.List;
import java.util.stream.Collectors;

/** Shows in a terminal the limits of the model that could change an answer. */
final class LimitText {
    private static final int MOST_ON_ONE_SCREEN = 2;
    private static final int MOST_LINES = 2;

    private LimitText() {}

    /** Adds all to the full form, and the first one or two to the short form. */
    static Screen.Part add(Screen screen, RunRecord run) {
        List<ModelLimit> all = run.limits();
        TextStyle style = screen.style();
        return screen.add(
                        Screen.Need.ESSENTIAL,
                        all.stream()
                                .map(limit -> lines(LimitNotes.sentence(limit), style))
                                .collect(Collectors.joining()))
                .shortly(
                        1,
                        Math.min(MOST_ON_ONE_SCREEN, all.size()),
                        count -> all.stream()
                                .limit(count)
                                .map(limit -> brief(limit, style))
                                .collect(Collectors.joining()));
    }

    private static String brief(ModelLimit limit, TextStyle style) {
        String whole = lines(LimitNotes.sentence(limit), style);
        return style.rows(whole) <= MOST_LINES ? whole : lines(LimitNotes.withoutWhere(limit), style);
    }

    private static String lines(String sentence, TextStyle style) {
        return style.of(Verdict.Status.UNDECIDED, TextStyle.wrap(style.shown(sentence), style.width(), "")) + "\n";
    }
}
