package dev.drydock.lab.containers;

import dev.drydock.lab.json.JsonObject;
import dev.drydock.manifest.ImportOptions;
import dev.drydock.manifest.place.AssumedNeeds;
import dev.drydock.manifest.place.PlaceChoices;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.scenario.keys.MachineText;
import java.util.List;
import java.util.Optional;

/** Choices of the page's user, named as in {@link Containers}. */
record Choices(JsonObject given) {
    Optional<String> text(String name) {
        return given.text(name);
    }

    Optional<List<MachineSpec>> machines() {
        return text("machines").map(each -> MachineText.read("machines", each));
    }

    /** The machines as they were written, after checking them. */
    Optional<String> machineText() {
        return machines().flatMap(valid -> text("machines"));
    }

    PlaceChoices forPlacing() {
        return new PlaceChoices(
                machineText().map(MachineText::keys),
                List.of(),
                text("needs").map(each -> AssumedNeeds.parse("needs", each)),
                false,
                false,
                List.of(),
                0,
                1,
                ImportOptions.DEFAULT);
    }
}
