package dev.drydock.manifest.rollout;

import dev.drydock.manifest.Target;
import dev.drydock.manifest.change.Consequence;
import dev.drydock.manifest.change.DeployEffect;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.report.RolloutText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.WorkloadNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Predicted effects of one command that deploys changed files.
 *
 * @param run the updates of the workloads whose replicas are replaced; empty if there are none
 * @param emptiedServices a clause for each Service that loses all its pods
 * @param warnings what the prediction ignores although it can change it; whole sentences
 */
public record ChangeForecast(
        Target target,
        List<Consequence> consequences,
        Optional<UpdateForecast> run,
        Growth growth,
        List<String> emptiedServices,
        List<String> warnings) {
    private static final String INDENT = "  ";

    public ChangeForecast {
        consequences = List.copyOf(consequences);
        emptiedServices = List.copyOf(emptiedServices);
        warnings = List.copyOf(warnings);
    }

    /** Returns true unless a change is refused, a Service loses its pods, new replicas cannot start, or an update fails or is undecided. */
    public boolean succeeds() {
        return failures().isEmpty() && run.map(UpdateForecast::succeeds).orElse(true);
    }

    ChangeForecast with(UpdateForecast updates) {
        List<String> all = new ArrayList<>(warnings);
        all.addAll(updates.record().warnings());
        return new ChangeForecast(target, consequences, Optional.of(updates), growth, emptiedServices, all);
    }

    /** Returns the same after a search for cures. */
    public ChangeForecast searched(UnaryOperator<UpdateForecast> search) {
        return new ChangeForecast(target, consequences, run.map(search), growth, emptiedServices, warnings);
    }

    /** Returns a clause for each failure that the course of the updates need not show. */
    public List<String> otherFailures() {
        List<String> all = new ArrayList<>(emptiedServices);
        growth.shortfalls().forEach(each -> all.add("in the model, " + each.text()));
        return all;
    }

    static List<String> refused(List<Consequence> consequences) {
        return consequences.stream()
                .filter(each -> each.effect() == DeployEffect.REFUSED)
                .map(Consequence::workload)
                .toList();
    }

    /** Adds the changes, their updates and the answer; on a short screen, that names the command if asked to. */
    public void describe(Screen screen, boolean named, boolean offersCure) {
        TextStyle style = screen.style();
        List<Consequence> changed = consequences.stream()
                .filter(each -> each.effect() != DeployEffect.UNCHANGED)
                .toList();
        String heading = style.bold(target.command()) + "\n";
        if (consequences.isEmpty()) {
            screen.add(Need.MAIN, heading);
        }
        Listing.of(
                screen,
                Need.MAIN,
                heading,
                rows(consequences, style),
                rows(changed.isEmpty() ? consequences : changed, style));
        Optional<RolloutText> updates = run.map(each -> each.words(offersCure));
        updates.ifPresent(text -> text.describe(screen, warnings));
        String command = named ? target.command() + ": " : "";
        List<String> answer = failures();
        // That the updates go well would only mislead about a change that fails.
        if (answer.isEmpty() || run.filter(UpdateForecast::succeeds).isEmpty()) {
            answer.add(updates.map(RolloutText::answer).orElseGet(this::summary));
        }
        if (growth.machines() > 0 && growth.shortfalls().isEmpty()) {
            answer.add("The added replicas fit on " + CountText.of(growth.machines(), "machine") + ".");
        }
        Screen.Part said = screen.say(Need.ESSENTIAL, (style.isShort() ? command : "") + answer.removeFirst())
                .last();
        answer.forEach(each -> screen.say(Need.ESSENTIAL, each).joined().last());
        if (run.isEmpty()) {
            said.joined();
            RolloutText.warn(screen, warnings);
        }
    }

    /** Says why the change fails however its updates go. */
    private List<String> failures() {
        List<String> all = new ArrayList<>();
        if (!refused(consequences).isEmpty()) {
            all.add("Failed: the change of " + WorkloadNames.of(refused(consequences)) + " is refused.");
        }
        if (!emptiedServices.isEmpty()) {
            int others = emptiedServices.size() - 1;
            String more =
                    others == 0 ? "" : " The same goes for " + CountText.of(others, "other Service") + "; see --json.";
            all.add("Failed: " + emptiedServices.getFirst() + "." + more);
        }
        if (!growth.shortfalls().isEmpty()) {
            List<String> others = growth.shortfalls().stream()
                    .skip(1)
                    .map(Growth.Shortfall::workload)
                    .toList();
            all.add("Failed: on " + CountText.of(growth.machines(), "machine") + ", "
                    + growth.shortfalls().getFirst().text() + "."
                    + (others.isEmpty() ? "" : " Replicas of " + WorkloadNames.of(others) + " are missing too."));
        }
        return all;
    }

    private List<String> rows(List<Consequence> shown, TextStyle style) {
        List<String> rows = new ArrayList<>();
        int names = width(consequences.stream().map(Consequence::workload).toList());
        int effects =
                width(consequences.stream().map(each -> each.effect().text()).toList());
        for (Consequence each : shown) {
            String start = INDENT
                    + padded(each.workload(), names)
                    + INDENT
                    + padded(each.effect().text(), effects)
                    + INDENT;
            rows.add((start + reasons(each, style.width() - start.length(), style.width())).stripTrailing() + '\n');
        }
        return rows;
    }

    private String summary() {
        if (consequences.isEmpty()) {
            return "Nothing was compared: the files contain no workloads.";
        }
        List<String> restarted = consequences.stream()
                .filter(each -> each.effect().restarts())
                .map(Consequence::workload)
                .toList();
        if (!restarted.isEmpty()) {
            return "Replicas of " + WorkloadNames.of(restarted) + " are restarted; there is no update to simulate.";
        }
        boolean scales = consequences.stream().anyMatch(each -> each.effect() == DeployEffect.SCALED);
        return scales ? "Nothing is restarted, but the number of replicas changes." : "Nothing is restarted.";
    }

    /** Lists as many keys as fit, at least one; only one if there is also a note. */
    private static String reasons(Consequence each, int room, int width) {
        List<String> keys = each.keys();
        if (!each.note().isEmpty()) {
            String text = keys.isEmpty() ? each.note() : ListText.first(keys, 1, ", ") + ": " + each.note();
            String below = INDENT.repeat(2);
            return text.length() <= room
                    ? text
                    : (keys.isEmpty() ? "" : ListText.first(keys, 1, ", ") + ":") + "\n" + below
                            + TextStyle.wrap(each.note(), width - below.length(), below);
        }
        for (int shown = keys.size(); shown > 1; shown--) {
            String text = ListText.first(keys, shown, ", ");
            if (text.length() <= room) {
                return text;
            }
        }
        return ListText.first(keys, 1, ", ");
    }

    private static int width(List<String> texts) {
        return texts.stream().mapToInt(String::length).max().orElse(0);
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }
}
