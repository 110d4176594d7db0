package dev.drydock.manifest.place;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omissions;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Placements of the same containers under each orchestrator or policy. */
public final class Placements {
    /** Maximum number of failure domains to list and simulate. */
    private static final int DOMAINS = 12;

    private final PlaceInput input;
    private final PlaceChoices choices;
    private final List<Placed> all;

    /** One of the placements, and what each failure takes down. */
    private record Placed(PlaceResult result, List<Blast> blasts, boolean isComparable) {}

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

    /** Prints a row for each policy, or where containers go if there is nothing to compare; then notes and details. */
    public String text(int width) {
        StringBuilder text = new StringBuilder();
        boolean chosen = !choices.policies().isEmpty();
        if (isComparable()) {
            // Unless policies were chosen, omits those that count every container as 0.
            List<PlaceResult> shown = all.stream()
                    .filter(each -> chosen || each.isComparable())
                    .map(Placed::result)
                    .toList();
            text.append(input.name())
                    .append('\n')
                    .append(PlaceText.matrix(shown, width))
                    .append(warned(shown, width));
        } else {
            List<PlaceResult> shown = chosen ? results() : List.of(input.usual(results()));
            text.append(PlaceNotes.withoutNeeds(input, shown, warned(shown, width), width));
        }
        List<String> notes = notes();
        if (!notes.isEmpty()) {
            text.append('\n');
            notes.forEach(
                    note -> text.append(TextStyle.wrap(note, width - 2, "  ")).append('\n'));
        }
        boolean one = all.stream().filter(Placed::isComparable).count() == 1;
        for (Placed each : all) {
            boolean layout = isComparable() && (chosen || choices.explain() || (one && each.isComparable()));
            text.append(details(each, layout, width));
        }
        return text.append('\n').toString();
    }

    private String warned(List<PlaceResult> shown, int width) {
        return warnings(shown).stream()
                .map(each -> "\n" + TextStyle.wrap("Warning: " + each, width, "") + "\n")
                .collect(Collectors.joining());
    }

    private String details(Placed placed, boolean layout, int width) {
        PlaceResult result = placed.result();
        StringBuilder text = new StringBuilder();
        if (layout) {
            text.append("\nPlacement by ").append(result.policy()).append('\n');
            text.append(PlaceText.layout(result.layout(), width));
        }
        if (choices.explain()) {
            text.append("\nDecisions of ").append(result.policy()).append('\n').append(PlaceText.decisions(result));
        }
        if (choices.blast()) {
            text.append("\nLosses per machine, rack, zone and region under ")
                    .append(result.policy())
                    .append('\n')
                    .append(BlastText.table(placed.blasts(), DOMAINS));
        }
        return text.toString();
    }

    /** Returns the placements as a tree for JSON. */
    public Map<String, Object> tree() {
        List<Object> placements = new ArrayList<>();
        for (Placed each : all) {
            Map<String, Object> placement = PlaceJson.of(each.result());
            if (choices.blast()) {
                placement.put("blast", each.blasts().stream().map(PlaceJson::of).toList());
            }
            placements.add(placement);
        }
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("name", input.name());
        tree.put("unknownNeeds", input.lacking());
        tree.put("notes", PlaceNotes.of(input, choices.needs()));
        tree.put("warnings", warnings(results()));
        tree.put("placements", placements);
        return tree;
    }
}
