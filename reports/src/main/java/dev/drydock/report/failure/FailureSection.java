package dev.drydock.report.failure;

import static j2html.TagCreator.b;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.pre;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.text;

import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.answer.FailureAnswer;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.cure.CureSection;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.history.AnomalyFigure;
import dev.drydock.report.history.AnomalyWords;
import dev.drydock.report.history.ConflictFigure;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.player.PlayerControls;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.LineBreaks;
import dev.drydock.report.wording.Places;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** First section of the page of a failed run: what failed, a drawing of it, and the command that repeats it. */
public final class FailureSection {
    /** Name for links. */
    public static final String ID = "failure";

    /** Maximum number of failures shown here; the section on checks has all. */
    private static final int MOST = 5;

    private static final int MOST_DRAWN = 20;

    private final RunRecord run;
    private final List<Failure> shown;
    private final List<Failure> drawn;

    private FailureSection(RunRecord run, List<Failure> failures) {
        this.run = run;
        this.drawn = failures.stream()
                .filter(failure -> failure.isOfHistory()
                        && failure.first().map(TrialRecord::conflict).isPresent())
                .limit(MOST_DRAWN)
                .toList();
        List<Failure> first = new ArrayList<>(drawn);
        failures.stream()
                .filter(failure -> !drawn.contains(failure))
                .limit(MOST)
                .forEach(first::add);
        this.shown = first;
    }

    /** Returns the section; empty if nothing failed. */
    public static Optional<FailureSection> of(RunRecord run) {
        List<Failure> failures = Failure.of(run);
        return failures.isEmpty() ? Optional.empty() : Optional.of(new FailureSection(run, failures));
    }

    /** Returns true if this section describes the failure of a check or expectation. */
    public boolean shows(int variant, String what) {
        return shown.stream()
                .anyMatch(failure ->
                        failure.variant() == variant && failure.what().equals(what));
    }

    /** The drawing of histories that are not linearizable; empty if the record has none. */
    public Optional<ConflictFigure> conflicts() {
        SortedMap<String, String> places = Places.of(run);
        List<String> names = new Labels(run).variants();
        return drawn.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConflictFigure(drawn.stream()
                        .map(failure -> new ConflictFigure.Shown(
                                names.size() == 1 ? "" : names.get(failure.variant()),
                                failure.first().orElseThrow().conflict(),
                                Places.named(
                                        places, failure.first().orElseThrow().faults())))
                        .toList()));
    }

    /** Styles to add to those of the page. */
    public static String styles() {
        return PageFrame.resource(FailureSection.class, "failure.css")
                + ConflictFigure.styles()
                + AnomalyFigure.styles();
    }

    /** Returns the section, headed by the answer of the run and by its picture, unless the failure has a drawing of its own. */
    public DomContent html(String answer, DomContent picture) {
        List<Failure> rest =
                shown.stream().filter(each -> !drawn.contains(each)).toList();
        int open = Math.min(rest.size(), run.variants().size() > 1 ? 1 : MOST);
        boolean own = run.comparing() == null
                && (!drawn.isEmpty() || shown.getFirst().anomaly().isPresent());
        return div(
                        PageFrame.sentence(LineBreaks.unbroken(answer)).withClass("answer"),
                        own ? PageFrame.nothing() : picture,
                        conflicts().map(this::history).orElse(PageFrame.nothing()),
                        each(rest.stream().limit(1).map(this::failure)),
                        CureSection.of(run),
                        each(rest.stream().limit(open).skip(1).map(this::failure)),
                        iff(
                                open < rest.size(),
                                details(summary("More failures"), each(rest.subList(open, rest.size()), this::failure))
                                        .withClass("printed")),
                        ShortStory.of(run).map(this::story).orElse(PageFrame.nothing()))
                .withClass("failure")
                .withId(ID);
    }

    private DomContent history(ConflictFigure figure) {
        return div(
                each(
                        IntStream.range(0, drawn.size()).boxed().toList(),
                        i -> PageFrame.sentence(drawn.get(i).causeSentence())
                                .attr("data-key", Integer.toString(i))
                                .withCondHidden(i > 0)),
                figure.html(),
                each(
                        IntStream.range(0, drawn.size()).boxed().toList(),
                        i -> div(during(drawn.get(i)), repeat(drawn.get(i)))
                                .attr("data-key", Integer.toString(i))
                                .withCondHidden(i > 0)));
    }

    private DomContent during(Failure failure) {
        List<FailureEvents.Event> events =
                FailureEvents.during(run, failure.first().orElseThrow());
        return events.isEmpty() ? PageFrame.nothing() : div(p("Meanwhile:"), events(events));
    }

    private DomContent failure(Failure failure) {
        List<FailureEvents.Event> events = failure.isOfInvariant() ? FailureEvents.of(run, failure) : List.of();
        Optional<DomContent> bound = failure.isOfCheck() ? Optional.empty() : BoundFigure.of(run, failure);
        boolean isAnswer = run.comparing() == null && shown.getFirst().equals(failure);
        return div(
                        isAnswer ? PageFrame.nothing() : p(b(PageFrame.marked(FailureAnswer.sentence(run, failure)))),
                        bound.orElseGet(() -> events.isEmpty()
                                ? failure.isOfCheck() ? cause(failure) : PageFrame.nothing()
                                : events(events)),
                        drawn.stream().map(Failure::command).anyMatch(failure.command()::equals)
                                ? PageFrame.nothing()
                                : repeat(failure))
                .withClass("failed");
    }

    private DomContent cause(Failure failure) {
        return failure.anomaly()
                .<DomContent>map(anomaly -> div(
                        p(
                                b(AnomalyWords.title(anomaly)),
                                text(", which " + anomaly.level().word() + " forbids:")),
                        new AnomalyFigure(anomaly).html()))
                .orElseGet(() -> PageFrame.sentence(failure.causeSentence()));
    }

    private static DomContent events(List<FailureEvents.Event> events) {
        return new BlockHtml().of(List.of(FailureEvents.table(events)));
    }

    private DomContent story(ShortStory story) {
        DomContent steps = new BlockHtml().of(StoryText.blocks(story, Integer.MAX_VALUE));
        // The page does not know where it is stored, and the path of a plug-in may only work where the run began.
        boolean plugin = run.command().contains("--plugin");
        String command = PlayerCommand.ofScript(run.command(), (plugin ? "FOLDER/" : "") + RunFolder.nameFor(story))
                + story.playOptions();
        return !story.isTold()
                ? steps
                : div(
                                steps,
                                p(
                                        text(
                                                plugin
                                                        ? "Play the counterexample, with the folder of this run in place of FOLDER: "
                                                        : "Play the counterexample, in the folder of this run: "),
                                        PageFrame.command(command)),
                                details(
                                        summary(
                                                story.isScenario()
                                                        ? "The scenario, which is a regression test with drydock run"
                                                        : "The script, which is a regression test with --check"),
                                        pre(story.script())))
                        .withClass("story");
    }

    private DomContent repeat(Failure failure) {
        if (failure.command().isEmpty()) {
            return PageFrame.nothing();
        }
        int trial = failure.first().orElseThrow().number();
        return div(
                p(text("Repeat trial " + trial + ": "), PageFrame.command(failure.command())),
                PlayerCommand.of(run).isPresent()
                        ? PlayerControls.opening(failure.variant(), trial, failure.moment())
                        : PageFrame.nothing());
    }
}
