package dev.drydock.manifest.place;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omissions;
import dev.drydock.record.Block;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        for (PlaceInput.Case each : input.cases()) {
            PlaceResult result = PlaceResult.of(each, protocols, choices.seed(), choices.explain());
            List<Blast> blasts = choices.blast()
                    ? Blast.of(result, each.chosen(), choices.groups(), choices.trials(), DOMAINS)
                    : List.of();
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

    private PlaceAnswer answer() {
        if (!choices.policies().isEmpty() || input.isScenario()) {
            return new PlaceAnswer(all, isComparable());
        }
        Placed usual = all.get(results().indexOf(input.usual(results())));
        return new PlaceAnswer(List.of(usual), usual.isComparable());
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
        warnings.addAll(omissions.under(others, shown.getFirst().deployment().workloads()));
        return warnings;
    }

    /** Explains what was assumed, and why containers are pending, in a sentence each. */
    public List<String> notes() {
        List<PlaceResult> results = results();
        List<String> notes = PlaceNotes.of(input, choices.needs());
        notes.addAll(PlaceLabels.notes(results));
        notes.addAll(PlaceRefusals.notes(results));
        notes.addAll(PlaceNotes.missingLabels(results));
        notes.addAll(PlaceNotes.overbooked(results));
        PlaceNotes.pending(results, choices.explain()).ifPresent(notes::add);
        return notes;
    }

    /**
     * Returns {@link #blocks} as text.
     *
     * @param isTerminal false for a pipe or a file, whose tables keep all columns
     */
    public String text(int width, boolean isTerminal) {
        TextStyle style = new TextStyle(false, true, width);
        return (isTerminal ? BlockText.of(blocks(), "  ", style) : BlockText.withWholeTables(blocks(), "  ", style))
                + "\n";
    }

    /** Returns a row for each policy, or where containers go if there is nothing to compare; then notes and details. */
    public List<Block> blocks() {
        return blocks(notes());
    }

    /** Returns the same with other notes, for a host that words or places them in its own way. */
    public List<Block> blocks(List<String> notes) {
        List<Block> blocks = new ArrayList<>();
        boolean chosen = !choices.policies().isEmpty();
        if (isComparable()) {
            // Unless policies were chosen, omits those that count every container as 0.
            List<PlaceResult> shown = all.stream()
                    .filter(each -> chosen || each.isComparable())
                    .map(Placed::result)
                    .toList();
            blocks.add(new Block.Heading(input.name()));
            blocks.add(PlaceText.matrix(shown));
            blocks.addAll(warned(shown));
        } else {
            List<PlaceResult> shown = chosen ? results() : List.of(input.usual(results()));
            blocks.addAll(PlaceNotes.withoutNeeds(input, shown, warned(shown)));
        }
        blocks.add(1, new Block.Sentence(answer().text()));
        notes.forEach(note -> blocks.add(new Block.Sentence(note)));
        boolean one = all.stream().filter(Placed::isComparable).count() == 1;
        for (Placed each : all) {
            boolean layout = isComparable() && (chosen || choices.explain() || (one && each.isComparable()));
            blocks.addAll(details(each, layout));
        }
        return blocks;
    }

    private List<Block> warned(List<PlaceResult> shown) {
        return warnings(shown).stream()
                .<Block>map(each -> new Block.Sentence("Warning: " + each))
                .toList();
    }

    private List<Block> details(Placed placed, boolean layout) {
        PlaceResult result = placed.result();
        List<Block> blocks = new ArrayList<>();
        if (layout) {
            blocks.add(new Block.Heading("Placement by " + result.policy()));
            blocks.add(PlaceText.layout(result.layout()));
        }
        if (choices.explain()) {
            blocks.add(new Block.Heading("Decisions of " + result.policy()));
            blocks.addAll(PlaceText.decisions(result));
        }
        if (choices.blast()) {
            blocks.add(new Block.Heading("Losses per machine, rack, zone and region under " + result.policy()));
            blocks.addAll(BlastText.table(placed.blasts(), DOMAINS));
        }
        return blocks;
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
                        .toList());
    }
}
