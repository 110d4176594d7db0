package dev.drydock.scenario.load;

import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Setting;
import java.util.List;

/** The settings that make a scenario each of its variants. */
public final class SweptSettings {
    private SweptSettings() {}

    /** Returns them in the order of the variants of a valid scenario. */
    public static List<List<Setting>> of(Document document) {
        return SweptValue.combinations(document).stream()
                .map(combination -> combination.stream()
                        .flatMap(choice -> choice.settings().stream())
                        .toList())
                .toList();
    }
}
