package dev.drydock.report;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Circumstance;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.comparison.WinnerLines;
import dev.drydock.report.course.CourseText;
import dev.drydock.report.cure.CureText;
import dev.drydock.report.failure.FailureText;
import dev.drydock.report.live.LiveText;
import dev.drydock.report.proxy.ProxyAdvice;
import dev.drydock.report.servers.MeasuredSection;
import dev.drydock.report.servers.ServicesSection;
import dev.drydock.report.sweep.PeakSection;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.why.WhySection;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Interrupted;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.report.wording.NamedVariants;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.verdict.LoadCurves;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Results of a run for a terminal: the answer, the most important measures with their intervals, expectations and checks,
 * and the outcome in one line.
 */
public final class TextReport {
    /** Places among the {@linkplain Screen.Part#last(int) last parts} of a short screen. */
    public static final int WARNINGS = 2;

    public static final int ANSWER = 5;
    public static final int OUTCOME = 7;

    private final RunRecord whole;
    /** The run as its tables show it. */
    private final RunRecord named;
    /** The same without variants that have no trial. */
    private final RunRecord run;

    private final Optional<LiveComparison> beside;
    private final Screen screen;
    private final TextStyle style;

    private TextReport(RunRecord run, Optional<LiveComparison> beside, Screen screen) {
        this.whole = Places.in(run);
        // A comparison with a live run has its own names for the variants.
        this.named = beside.isPresent() ? whole : NamedVariants.in(whole);
        this.run = Variants.begun(named);
        this.screen = screen;
        this.style = screen.style();
        this.beside = beside;
    }

    /** Returns the whole text, which ends with a line break. */
    public static String render(RunRecord run, TextStyle style) {
        return render(run, Optional.empty(), style);
    }

    /** Like the other method, for a live run with its comparison, which begins with how far the simulation was off. */
    public static String render(RunRecord run, Optional<LiveComparison> beside, TextStyle style) {
        return render(run, beside, Optional.empty(), style);
    }

    /** Like the other method, with the command that plays the short story of a run that was saved. */
    public static String render(
            RunRecord run, Optional<LiveComparison> beside, Optional<String> play, TextStyle style) {
        Screen screen = new Screen(style);
        describe(run, beside, play, screen);
        return screen.render();
    }

    /** Adds the results to a screen. */
    public static void describe(RunRecord run, Optional<LiveComparison> beside, Optional<String> play, Screen screen) {
        new TextReport(run, beside, screen).describe(play);
    }

    /** Returns the first lines of a run whose machine was too busy to measure; nothing for any other run. */
    public static String busyNote(RunRecord run, TextStyle style) {
        return Circumstance.BUSY
                .of(run)
                .map(note -> style.of(Verdict.Status.UNDECIDED, TextStyle.wrap(style.shown(note), style.width(), "")))
                .map(lines -> lines + "\n\n")
                .orElse("");
    }

    private void describe(Optional<String> play) {
        Answer answer = Answer.to(whole, beside);
        Optional<FailureText> failure = FailureText.of(run, style);
        screen.add(Need.ESSENTIAL, busyNote(run, style)).last(WARNINGS);
        Screen.Part title = screen.add(Need.MAIN, List.of(new Block.Heading(run.title())));
        screen.say(Need.ESSENTIAL, answer.text()).joined().last(ANSWER);
        Screen.Part notices = notices(answer.notices());
        screen.add(Need.USEFUL, faint(subtitle())).joined();
        LimitNotes.versions(run).ifPresent(screen::footnote);
        run.notes().stream()
                .filter(note -> !Circumstance.BUSY.of(run).equals(Optional.of(note))
                        && !run.warnings().contains(note))
                .forEach(note -> screen.add(Need.EXTRA, faint(note)).joined());
        failure.ifPresent(first -> failure(first.render(play)));
        Optional<LiveText> live = beside.map(comparison -> new LiveText(run, comparison));
        live.ifPresent(text -> text.addKeyMeasures(screen));
        List<Section> sections = Sections.ofTerminal(run, answer.rest());
        // The rows of the services of a chain have its main measures, and the answer has its largest cause.
        boolean chain = run.variants().size() == 1
                && sections.stream().anyMatch(section -> section.name().equals(ServicesSection.NAME));
        boolean peaks = live.isEmpty() && LoadCurves.inQuestion(run).isPresent();
        Map<Boolean, List<Section>> leading = sections.stream()
                .collect(Collectors.partitioningBy(section -> section.name().equals(MeasuredSection.NAME)
                        || (peaks && section.name().equals(PeakSection.NAME))));
        List<Screen.Part> first = leading.get(true).stream()
                .map(section -> screen.add(Need.MAIN, BlockText.titled(section)))
                .toList();
        List<Screen.Part> tables = List.of();
        if (run.search() == null && !Variants.measures(run).isEmpty()) {
            Need need = live.isPresent() || peaks
                    ? Need.NEVER
                    : chain ? Need.EXTRA : failure.isPresent() && run.comparing() == null ? Need.USEFUL : Need.MAIN;
            tables = MeasureText.add(
                    run, screen, need, live.map(LiveText::hasIntervals).orElse(true));
        }
        first.forEach(part -> part.claim(1));
        tables.forEach(part -> part.claim(MeasureText.CLAIMED_ROWS));
        Screen.Part course = screen.add(Need.USEFUL, CourseText.of(Answer.question(named), style));
        if (failure.isEmpty() && live.isEmpty() && run.comparing() == null) {
            course.claim(1);
        }
        leading.get(false).forEach(section -> section(section, peaks ? Need.NEVER : chain ? Need.USEFUL : Need.MAIN));
        new CheckText(run, failure, style).addTo(screen);
        title.claim(1);
        notices.claim(1);
        String gaps = Interrupted.gaps(whole).stream()
                .map(gap -> TextStyle.wrap(style.shown(gap), style.width() - 2, "  ") + "\n")
                .collect(Collectors.joining());
        // "Passed" must not stand above a simulation that is off.
        boolean isOff = live.filter(LiveText::isOff).isPresent()
                && RunVerdict.status(whole) == Verdict.Status.HELD
                && !whole.interrupted();
        String word = isOff ? "" : RunOutcome.word(whole);
        String outcome = wrapped((word + " " + RunOutcome.sentence(whole, !style.isShort())).strip());
        screen.add(
                        Need.ESSENTIAL,
                        gaps
                                + style.of(RunVerdict.status(whole), word)
                                + outcome.substring(word.length())
                                + live.map(text -> "\n" + text.verdict(style)).orElse(""))
                .last(OUTCOME);
        CureText.addTo(screen, whole).last(OUTCOME + 1);
        List<ProxyAdvice> lines = WinnerLines.of(Variants.begun(whole));
        if (!lines.isEmpty()) {
            screen.add(Need.ESSENTIAL, ProxyAdvice.terminal(lines, style))
                    .joined()
                    .last(OUTCOME + 1)
                    .shortly(1, lines.size(), count -> ProxyAdvice.terminal(lines.subList(0, count), style));
        }
    }

    /** Notices give way to the result, down to a line that counts them. */
    private Screen.Part notices(List<String> notices) {
        List<String> all = notices.stream()
                .map(notice -> style.of(Verdict.Status.UNDECIDED, wrapped(notice)) + "\n")
                .toList();
        return screen.add(Need.ESSENTIAL, String.join("", all))
                .joined()
                .last(run.warnings().isEmpty() ? ANSWER : WARNINGS)
                .shortly(0, all.size(), count -> {
                    String rest = count == 0
                            ? CountText.grouped(all.size(), "warning is", "warnings are") + " hidden; add --full."
                            : "… and " + CountText.grouped(all.size() - count, "more warning");
                    return String.join("", all.subList(0, count))
                            + (count < all.size() ? style.of(Verdict.Status.UNDECIDED, wrapped(rest)) : "");
                });
    }

    /** Without room for the drawing and the story, a short screen has the cause and the command that shows the rest. */
    private void failure(String text) {
        Failure first = Failure.of(run).getFirst();
        String repeat = first.command().isEmpty()
                ? ""
                : style.command("Repeat trial " + first.first().orElseThrow().number() + ":", first.command());
        List<String> forms = List.of(repeat, wrapped(first.causeSentence()) + "\n" + repeat, text);
        screen.add(Need.MAIN, text).shortly(0, forms.size() - 1, forms::get);
    }

    /** A short screen has the beginning of a section, up to its first table. */
    private void section(Section section, Need ofWhy) {
        List<Block> brief = new ArrayList<>();
        for (Block block : BlockText.titled(section)) {
            brief.add(block);
            if (block instanceof Block.Table) {
                break;
            }
        }
        boolean remarkable = brief.stream()
                .anyMatch(block -> block instanceof Block.Table table
                        && table.rows().stream().flatMap(List::stream).anyMatch(Cell::marked));
        Need need = switch (section.name()) {
            case WhySection.NAME -> ofWhy;
            case ServicesSection.NAME, "search" -> Need.MAIN;
            case "servers" -> remarkable ? Need.USEFUL : Need.NEVER;
            case "theory" -> Need.NEVER;
            case "machines", "utilisation" -> Need.EXTRA;
            default -> Need.USEFUL;
        };
        screen.add(need, BlockText.of(section, style)).shortly(brief);
    }

    private String subtitle() {
        long done = Variants.trialsDone(run);
        long planned = Variants.trialsPlanned(whole);
        int variants = run.variants().size();
        String trials = done < planned
                ? (run.interrupted() ? "interrupted after " : "") + Quantities.count(done) + " of "
                        + Quantities.count(planned) + " trials"
                : (variants == 1 ? "" : Quantities.count((long) variants) + " variants, each ")
                        + VariantWords.trialsEach(run);
        String warmup = run.warmupNanos() == 0 ? "" : ", warm-up " + Quantities.plainTime(run.warmupNanos());
        return trials + " of " + VariantWords.durations(run) + warmup + ", seed " + run.seed();
    }

    private String faint(String words) {
        return style.faint(wrapped(words));
    }

    private String wrapped(String words) {
        return TextStyle.wrap(style.shown(words), style.width(), "");
    }
}
