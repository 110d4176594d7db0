package dev.drydock.scenario.load;

import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.YamlValue;
import java.util.function.Predicate;

/** Traces an error in a scenario back to the key of its model that causes it. */
final class ModelMistakes {
    private ModelMistakes() {}

    /** Throws the error at a key of the model without which the document would be valid. Returns if there is no such key. */
    static void blame(Mistake mistake, Document document, Predicate<Document> isValid) throws Mistakes {
        blame(document.root(), mistake, document, isValid);
    }

    private static void blame(YamlValue value, Mistake mistake, Document document, Predicate<Document> isValid)
            throws Mistakes {
        for (YamlValue part : value.entries().values()) {
            blame(part, mistake, document, isValid);
            if (part.isFromModel() && isValid.test(document.without(part.path()))) {
                part.mistake(mistake.message());
                document.complain();
            }
        }
    }
}
