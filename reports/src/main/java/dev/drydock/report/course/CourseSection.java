package dev.drydock.report.course;

import static j2html.TagCreator.button;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.kbd;
import static j2html.TagCreator.label;
import static j2html.TagCreator.noscript;
import static j2html.TagCreator.option;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.select;
import static j2html.TagCreator.span;
import static j2html.TagCreator.text;

import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialCommand;
import dev.drydock.report.chart.PageData;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.player.PlayerControls;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Section with the course of one trial. The page's script fills the list of trials and draws the charts. */
public final class CourseSection {
    private static final List<Swatch> SWATCHES = List.of(
            new Swatch("leader", "leader"),
            new Swatch("candidate", "candidate"),
            new Swatch("pre-candidate", "pre-candidate"),
            new Swatch("follower", "follower"),
            new Swatch("learner", "learner"),
            new Swatch("up", "up"),
            new Swatch("paused", "paused"),
            new Swatch("down", "down"),
            new Swatch("stale", "dead, but listed"),
            new Swatch("unlisted", "up, but not listed"),
            new Swatch("fault", "fault"),
            new Swatch("operator", "operator"));

    private CourseSection() {}

    private record Swatch(String styleClass, String name) {}

    public static DomContent of(RunRecord run, PageData data) {
        boolean anyTrial =
                data.variants().stream().anyMatch(variant -> !variant.trials().isEmpty());
        if (!anyTrial) {
            return section(h2("What happened"), p("No trial finished, so there is nothing to show."));
        }
        return section(
                h2(run.comparing() == null ? "What happened" : "What happened over time"),
                PageFrame.note(data.choice()),
                noscript(p("The charts need JavaScript; every number is in the tables below.")),
                div(
                                label(
                                                text("Variant "),
                                                select(each(
                                                                indices(data),
                                                                i -> option(data.variants()
                                                                                .get(i)
                                                                                .label())
                                                                        .withValue(Integer.toString(i))))
                                                        .withId("variant"))
                                        .withCondHidden(data.variants().size() == 1),
                                label(text("Trial "), select().withId("trial")),
                                reset())
                        .withClass("controls needs-script"),
                facts(),
                legend(data),
                chart(),
                steps(run),
                p(
                                text("Drag across the chart to zoom in, and double-click to reset. With the"
                                        + " keyboard: "),
                                kbd("+"),
                                kbd("−"),
                                text(" zoom, "),
                                kbd("←"),
                                kbd("→"),
                                text(" move, "),
                                kbd("0"),
                                text(" shows all." + (anyTerm(data) ? " A number in a bar is the term." : "")))
                        .withClass("note needs-script hint"),
                iff(
                        run.warmupNanos() > 0,
                        p("The measures exclude the warm-up, which is the first "
                                        + Quantities.plainTime(run.warmupNanos()) + " of the charts.")
                                .withClass("note")),
                keptNote(run, data));
    }

    private static DomContent reset() {
        return button("Whole trial").withType("button").withId("reset");
    }

    private static DomContent facts() {
        return p().withId("trial-facts").withClass("note needs-script").attr("aria-live", "polite");
    }

    private static DomContent legend(PageData data) {
        return p(each(
                        swatches(data),
                        swatch -> span(span().withClass("swatch " + swatch.styleClass()), text(swatch.name()))))
                .withClass("legend needs-script")
                .attr("aria-hidden", "true");
    }

    private static DomContent chart() {
        return div().withId("course").withClass("chart needs-script").attr("tabindex", "0");
    }

    /** The way from the visible stretch to the player, as far as the run has one. */
    private static DomContent steps(RunRecord run) {
        if (PlayerCommand.of(run).isPresent()) {
            return PlayerControls.ofStretch(Variants.isOfServices(run) && !Variants.beginWithQueue(run));
        }
        return iff(
                TrialCommand.isLive(run.command()),
                p(
                                text("Live runs do not record messages. "),
                                code("drydock view"),
                                text(" with the folder of this run shows what they do record, step by step: roles,"
                                        + " faults and the operations of clients."))
                        .withClass("note"));
    }

    private static boolean anyTerm(PageData data) {
        return data.variants().stream()
                .flatMap(variant -> variant.trials().stream())
                .flatMap(trial -> trial.lanes().stream())
                .flatMap(lane -> lane.segments().stream())
                .anyMatch(segment -> segment.term() > 0);
    }

    /** Legend for everything that any trial can show. */
    private static List<Swatch> swatches(PageData data) {
        Set<String> seen = new TreeSet<>();
        for (PageData.Variant variant : data.variants()) {
            for (PageData.Trial trial : variant.trials()) {
                trial.lanes().stream()
                        .flatMap(lane -> lane.segments().stream())
                        .forEach(segment -> seen.add(
                                segment.state().name().toLowerCase(Locale.ROOT).replace('_', '-')));
                trial.faults().forEach(band -> seen.add(band.isOfOperator() ? "operator" : "fault"));
            }
        }
        return SWATCHES.stream()
                .filter(swatch -> seen.contains(swatch.styleClass()))
                .toList();
    }

    private static DomContent keptNote(RunRecord run, PageData data) {
        long shown = data.variants().stream().mapToLong(v -> v.trials().size()).sum();
        long done = Variants.trialsDone(run);
        return iff(
                shown < done,
                p("Of " + Quantities.count(done) + " trials, " + Quantities.count(shown)
                                + " can be shown here. For another one, use its number in the command above.")
                        .withClass("note"));
    }

    private static List<Integer> indices(PageData data) {
        return IntStream.range(0, data.variants().size())
                .filter(i -> data.choice().isEmpty()
                        || !data.variants().get(i).trials().isEmpty())
                .boxed()
                .toList();
    }
}
