package dev.drydock.manifest.place;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.LuckText;
import dev.drydock.manifest.Omissions;
import dev.drydock.orchestrator.kube.Luck;
import dev.drydock.record.Block;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Placements of the same containers under each orchestrator or policy. */
public final class Placements {
    /** Maximum number of failure domains to list and simulate. */
    private static final int DOMAINS = 12;

    private final PlaceInput input;
    private final PlaceChoices choices;
    private final List<Placed> all;

    private Placements(PlaceInput input, PlaceChoices choices, List<Placed> all) {
        this.input = input;
        this.choices = choices;
        this.all = all;
    }

    /** Places the containers of an input. */
    public static Placements of(PlaceInput given, PlaceChoices choices, Protocols protocols) {
        PlaceInput input = choices.needs().map(given::assuming).orElse(given);
        List<Placed> all = new ArrayList<>();
        Map<List<?>, List<List<String>>> known = new LinkedHashMap<>();
        for (PlaceInput.Case each : input.cases()) {
            PlaceResult result = PlaceResult.of(each, protocols, choices.seed(), choices.explain());
            List<Blast> blasts = List.of();
            if (choices.blast()) {
                List<List<String>> groups = known.computeIfAbsent(
                        List.of(each.files(), each.deployment().workloads()), any -> each.groups(choices.groups()));
                blasts = Blast.of(result, each.chosen(), groups, choices.trials(), DOMAINS);
            }
            all.add(new Placed(result, blasts, !PlaceNotes.nothingIsKnown(each)));
        }
        return new Placements(input, choices, all);
    }

    private List<PlaceResult> results() {
        return all.stream().map(Placed::result).toList();
    }

    /** Returns false if the files state no needs at all, so that there is nothing to compare policies by. */
    private boolean isComparable() {
        return all.stream().anyMatch(Placed::isComparable);
    }

    /** Returns true if everything fits, as the first sentence of the text says. */
    public boolean fits() {
        return answer().holds();
    }

    /** Returns the placements by Kubernetes, which must be the first policy, in several orders. */
    public Luck luck() {
        return results().getFirst().luck().orElseThrow();
    }

    private PlaceAnswer answer() {
        if (!choices.policies().isEmpty() || input.isScenario()) {
            return new PlaceAnswer(all, isComparable());
        }
        Placed usual = all.get(results().indexOf(input.usual(results())));
        return new PlaceAnswer(List.of(usual), usual.isComparable());
    }

    private List<PlaceResult> judged() {
        return answer().judged().stream().map(Placed::result).toList();
    }

    /** Names what the placements ignore in the files although it can change them, in a sentence each. */
    private List<String> warnings(List<PlaceResult> shown) {
        Omissions omissions =
                choices.blast() ? Omissions.about(Concern.ROOM, Concern.MACHINES) : Omissions.about(Concern.ROOM);
        List<String> others = shown.stream()
                .filter(each -> !each.isByKubernetes())
                .map(PlaceResult::policy)
                .toList();
        List<String> warnings = new ArrayList<>(omissions.in(input.omissions()));
        List<WorkloadSpec> workloads = shown.getFirst().deployment().workloads();
        warnings.addAll(omissions.in(Omissions.ofDefects(workloads)));
        warnings.addAll(omissions.under(others, workloads));
        return warnings.stream().distinct().toList();
    }

    /** Explains what was assumed, and why containers are pending, in a sentence each. */
    public List<String> notes() {
        List<PlaceResult> results = results();
        List<String> notes = PlaceNotes.of(input, choices.needs());
        judged().forEach(each -> each.luck().flatMap(LuckText::note).ifPresent(notes::add));
        notes.addAll(PlaceLabels.notes(results));
        notes.addAll(PlaceRefusals.notes(results));
        notes.addAll(PlaceNotes.missingLabels(results));
        notes.addAll(PlaceNotes.overbooked(results));
        PlaceNotes.pending(Stream.concat(judged().stream(), results.stream()).toList(), choices.explain())
                .ifPresent(notes::add);
        return notes;
    }

    /**
     * Adds the placements to a screen.
     *
     * @param wraps false for a pipe or a file, whose tables keep all columns side by side
     * @param named true if the answer must name its input, because there are several
     */
    public void describe(Screen screen, boolean wraps, boolean named) {
        TextStyle style = screen.style();
        if (!style.isShort()) {
            List<Block> blocks = blocks(notes());
            screen.add(
                    Need.ESSENTIAL,
                    wraps ? BlockText.of(blocks, "  ", style) : BlockText.withWholeTables(blocks, "  ", style));
            return;
        }
        List<PlaceResult> shown = shown();
        boolean asked = choices.explain() || choices.blast();
        if (isComparable()) {
            screen.add(asked ? Need.EXTRA : Need.MAIN, PlaceText.matrices(shown, judged(), false))
                    .shortly(PlaceText.matrices(shown, judged(), true));
        } else {
            screen.add(asked ? Need.EXTRA : Need.MAIN, PlaceNotes.withoutNeeds(input, shown, List.of()));
        }
        for (Placed each : all) {
            boolean counts = judged().contains(each.result());
            screen.add(counts ? Need.USEFUL : Need.NEVER, layout(each));
            screen.add(counts ? Need.MAIN : Need.NEVER, decisions(each)).shortly(headlines(decisions(each)));
            screen.add(counts ? Need.MAIN : Need.NEVER, losses(each));
        }
        Listing.ofSentences(screen, Need.MAIN, notes());
        Listing.ofSentences(
                screen,
                Need.ESSENTIAL,
                warnings(shown).stream().map(each -> "Warning: " + each).toList());
        screen.say(Need.ESSENTIAL, (named ? input.name() + ": " : "") + answer().text())
                .last();
    }

    /** Returns the decisions without their tables, and those that found no machine first. */
    private static List<Block> headlines(List<Block> decisions) {
        return decisions.stream()
                .map(each -> each instanceof Block.Item item
                        ? new Block.Item(item.heading(), item.level(), List.of())
                        : each)
                .sorted(Comparator.comparing(
                        each -> each instanceof Block.Item item && item.level() == Block.Item.Level.PLAIN))
                .toList();
    }

    /**
     * Returns a row for each policy, or where containers go if there is nothing to compare; then notes and details.
     *
     * @param notes those of {@link #notes}, unless the host words or places them in its own way
     */
    public List<Block> blocks(List<String> notes) {
        List<Block> blocks = new ArrayList<>();
        List<PlaceResult> shown = shown();
        if (isComparable()) {
            blocks.add(new Block.Heading(input.name()));
            blocks.addAll(warned(shown));
            blocks.addAll(PlaceText.matrices(shown, judged(), false));
        } else {
            blocks.addAll(PlaceNotes.withoutNeeds(input, shown, warned(shown)));
        }
        blocks.add(1, new Block.Sentence(answer().text()));
        notes.forEach(note -> blocks.add(new Block.Sentence(note)));
        all.forEach(
                each -> Stream.of(layout(each), decisions(each), losses(each)).forEach(blocks::addAll));
        return blocks;
    }

    /** Unless policies were chosen, omits those that count every container as 0. */
    private List<PlaceResult> shown() {
        if (!choices.policies().isEmpty()) {
            return results();
        }
        return isComparable()
                ? all.stream().filter(Placed::isComparable).map(Placed::result).toList()
                : List.of(input.usual(results()));
    }

    private List<Block> warned(List<PlaceResult> shown) {
        return warnings(shown).stream()
                .<Block>map(each -> new Block.Sentence("Warning: " + each))
                .toList();
    }

    private List<Block> layout(Placed placed) {
        boolean only = placed.isComparable()
                && all.stream().filter(Placed::isComparable).count() == 1;
        return isComparable() && (!choices.policies().isEmpty() || choices.explain() || only)
                ? headed(
                        "Placement by ",
                        placed,
                        PlaceText.layout(
                                placed.result().layout(), placed.result().unit()))
                : List.of();
    }

    private List<Block> decisions(Placed placed) {
        return choices.explain() ? headed("Decisions of ", placed, PlaceText.decisions(placed.result())) : List.of();
    }

    private List<Block> losses(Placed placed) {
        return choices.blast()
                ? headed(
                        "Losses per machine, rack, zone and region under ",
                        placed,
                        BlastText.table(placed.blasts(), DOMAINS))
                : List.of();
    }

    private static List<Block> headed(String heading, Placed placed, List<Block> blocks) {
        return Stream.concat(
                        Stream.of(new Block.Heading(heading + placed.result().policy())), blocks.stream())
                .toList();
    }

    /** Returns the placements for JSON. */
    public PlaceJson.Input json() {
        return new PlaceJson.Input(
                input.name(),
                answer().text(),
                fits(),
                input.lacking(),
                PlaceNotes.of(input, choices.needs()),
                warnings(results()),
                all.stream()
                        .map(each -> PlaceJson.Placement.of(
                                each.result(), choices.blast() ? Optional.of(each.blasts()) : Optional.empty()))
                        .toList(),
                Optional.empty());
    }
}
