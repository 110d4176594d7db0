package dev.drydock.report.cure;

import dev.drydock.record.RunRecord;
import dev.drydock.report.block.Screen;
import dev.drydock.report.cure.CureWords.Advice;
import dev.drydock.report.proxy.ProxyAdvice;
import dev.drydock.report.text.TextStyle;

/** The cures of a run for a terminal. A short screen has the best one, and as many others as fit. */
public final class CureText {
    /** Rows for what is to blame, a cure, what it makes worse, and its settings in the command. */
    private static final int ROWS = 6;

    private CureText() {}

    /** Returns the rows to keep free below an answer that is printed before the search. */
    public static int room(RunRecord run, TextStyle style) {
        return ROWS + style.rows(style.command(run.command()));
    }

    /** Returns the lines that follow such an answer; nothing if there was no search. */
    public static String of(RunRecord run, TextStyle style) {
        int count = most(run);
        while (count > 0 && style.isShort() && style.rows(text(run, count, style)) > room(run, style)) {
            count--;
        }
        return text(run, count, style);
    }

    /** Adds the lines to a screen, directly below its last part. */
    public static Screen.Part addTo(Screen screen, RunRecord run) {
        return screen.add(Screen.Need.ESSENTIAL, text(run, most(run), screen.style()))
                .joined()
                .shortly(0, most(run), count -> text(run, count, screen.style()))
                .claim(1);
    }

    private static int most(RunRecord run) {
        return run.cures() == null ? 0 : Math.max(1, run.cures().cures().size());
    }

    /** With a count of 0, it has the best cure, but not what is to blame. */
    private static String text(RunRecord run, int count, TextStyle style) {
        if (run.cures() == null) {
            return "";
        }
        CureWords words = CureWords.of(run).orElseThrow();
        StringBuilder text =
                new StringBuilder(lines(CureWords.joined(words.variant(), count == 0 ? "" : words.blame()), style));
        for (Advice advice : words.advice().subList(0, Math.max(1, count))) {
            text.append(lines(advice.text(), style))
                    .append(
                            advice.command().isEmpty() || run.cures().curedBySweep()
                                    ? ""
                                    : style.command(advice.command()))
                    .append(ProxyAdvice.terminal(advice.proxyLines(), style));
        }
        return text.toString();
    }

    private static String lines(String words, TextStyle style) {
        return words.isEmpty() ? "" : TextStyle.wrap(style.shown(words), style.width(), "") + "\n";
    }
}
