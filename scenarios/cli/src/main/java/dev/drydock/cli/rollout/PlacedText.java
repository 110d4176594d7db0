package dev.drydock.cli.rollout;

import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.live.orchestration.TimelineComparison;
import dev.drydock.live.orchestration.TimelineComparison.Step;
import dev.drydock.live.orchestration.UpdateProgress;
import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.block.Tables;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.placed.PlacedOutcome;
import dev.drydock.scenario.placed.PlacedOutcome.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Text output for a placement scenario on a real engine and in the model. */
final class PlacedText {
    private PlacedText() {}

    static String render(String title, PlacedOutcome outcome, String answer, TextStyle style) {
        Screen screen = new Screen(style);
        screen.add(Need.EXTRA, List.of(new Block.Heading(title)));
        Listing.ofSentences(screen, Need.MAIN, outcome.placement().notes());
        screen.say(Need.EXTRA, costs(outcome));
        for (Part part : outcome.parts()) {
            boolean holds = part.services().stream().allMatch(TimelineComparison::holds);
            screen.add(holds ? Need.USEFUL : Need.MAIN, List.of(new Block.Heading(part.title()), table(part)));
            Listing.ofSentences(
                            screen,
                            holds ? Need.USEFUL : Need.MAIN,
                            part.services().stream().map(PlacedText::verdict).toList())
                    .joined();
        }
        screen.say(Need.ESSENTIAL, answer).last();
        // A live run is not repeated to see the rest.
        screen.hint("With --full or --json, a run prints every step.");
        return screen.render();
    }

    /** Says whether the model predicted everything that happened on the engine. */
    static String ofAll(PlacedOutcome outcome) {
        List<String> off = outcome.parts().stream()
                .flatMap(part -> part.services().stream())
                .filter(service -> !service.holds())
                .map(TimelineComparison::workload)
                .distinct()
                .toList();
        return outcome.holds()
                ? "The engine behaved as the model predicts."
                : "Failed: the model is off" + (off.isEmpty() ? "." : " for " + ListText.of(off, "and") + ".");
    }

    /** Says how the update of {@code drydock rollout} ended on the engine, and whether the model predicted that. */
    static String answer(PlacedOutcome outcome) {
        TimelineComparison update = outcome.update();
        String how = update.measured()
                .filter(UpdateProgress.State::isOver)
                .map(state -> "ended as \"" + state.words() + "\"")
                .orElse("did not end");
        String what = "update of " + update.workload() + " "
                + (outcome.isUpdated() ? "took " + seconds(update.total().measured()) : how) + " on the engine";
        return (outcome.isUpdated() && outcome.holds() ? "The " : "Failed: the ")
                + what
                + (outcome.holds() ? ", as the model predicts." : ", and the model is off.");
    }

    private static String costs(PlacedOutcome outcome) {
        StartCosts costs = outcome.costs();
        String lag = outcome.stopLagNanos() == 0
                ? ""
                : " Swarm takes " + TimeText.seconds(outcome.stopLagNanos(), 2)
                        + " longer here to tell a process to end than the model says, which it was given too.";
        return String.format(
                Locale.ROOT,
                "A container takes %s to create, %s to start, %s until its JVM is up, %s to stop (medians of %d on"
                        + " this machine); the model uses these times instead of its defaults.%s",
                TimeText.seconds(StartCosts.median(costs.create()), 2),
                TimeText.seconds(StartCosts.median(costs.start()), 2),
                TimeText.seconds(StartCosts.median(costs.boot()), 2),
                TimeText.seconds(StartCosts.median(costs.stop()), 2),
                costs.start().size(),
                lag);
    }

    private static Block table(Part part) {
        boolean several = part.services().size() > 1;
        List<List<Cell>> rows = new ArrayList<>();
        for (TimelineComparison service : part.services()) {
            String prefix = several ? service.workload() + ": " : "";
            service.steps().forEach(step -> rows.add(row(prefix + plain(step.what()), step)));
        }
        return Tables.withoutEmptyColumns(
                List.of(
                        Column.text(""),
                        Column.number("model"),
                        Column.number("measured"),
                        Column.number("difference"),
                        Column.number("of it").ifItFits(),
                        Column.text("")),
                rows);
    }

    private static List<Cell> row(String what, Step step) {
        return List.of(
                Cell.of(what),
                Cell.of(seconds(step.predicted())),
                Cell.of(seconds(step.measured())),
                Cell.of(difference(step)),
                Cell.of(share(step)),
                step.holds() ? Cell.of("") : Cell.of("off").withMark());
    }

    private static String plain(String what) {
        return what.replaceAll("no\\. 0+", "no. ");
    }

    private static String difference(Step step) {
        OptionalLong difference = step.difference();
        return difference.isEmpty() ? "" : String.format(Locale.ROOT, "%+.2f s", difference.getAsLong() / 1e9);
    }

    private static String share(Step step) {
        OptionalLong difference = step.difference();
        return difference.isEmpty() || step.predicted().getAsLong() == 0
                ? ""
                : String.format(
                        Locale.ROOT,
                        "%+.1f %%",
                        100.0 * difference.getAsLong() / step.predicted().getAsLong());
    }

    private static String verdict(TimelineComparison service) {
        return String.format(
                Locale.ROOT,
                "%s: the model says %s, it was %s%s; %d of %d steps within 5 %% or 0.5 s. %s",
                service.workload(),
                ending(service.predicted(), service.total().predicted()),
                ending(service.measured(), service.total().measured()),
                service.total().difference().isPresent()
                        ? " (" + difference(service.total()) + ", " + share(service.total()) + ")"
                        : "",
                service.holding(),
                service.steps().size(),
                service.holds() ? "The model holds." : "The model is off.");
    }

    private static String ending(Optional<UpdateProgress.State> state, OptionalLong time) {
        String when = time.isEmpty() ? "never" : "after " + seconds(time);
        return state.map(each -> each.words() + " ").orElse(time.isEmpty() ? "" : "done ") + when;
    }

    private static String seconds(OptionalLong nanos) {
        return nanos.isPresent() ? TimeText.seconds(nanos.getAsLong(), 2) : "never";
    }
}
