package dev.drydock.scenario.completion;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.keys.ScenarioKeys;
import java.util.List;

/**
 * Completes scenario files at the cursor. Keys, their explanations and most words come from the JSON Schema that the
 * forms of the keys make, so that a new key needs nothing here.
 */
public final class ScenarioCompletion {
    private final KeySchema schema;

    /** Completes with these protocols and policies. Takes a moment; the object can be used for any number of texts. */
    public ScenarioCompletion(Protocols protocols) {
        this.schema = new KeySchema(ScenarioKeys.schema(protocols));
    }

    /**
     * Returns what can be written at a place, whether or not the text is valid. Nothing is proposed in comments and free
     * texts.
     *
     * @param line from 1
     * @param column of the character before which the cursor is, from 1; at most one more than the line has
     * @throws IllegalArgumentException if the text has no such place
     */
    public Completion at(String text, int line, int column) {
        int start = 0;
        for (int number = 1; number < line && start >= 0; number++) {
            start = text.indexOf('\n', start) + 1;
            start = start == 0 ? -1 : start;
        }
        if (line < 1 || start < 0) {
            throw new IllegalArgumentException("the text has no line " + line);
        }
        int end = text.indexOf('\n', start);
        int length = (end < 0 ? text.length() : end) - start;
        if (column < 1 || column > length + 1) {
            throw new IllegalArgumentException(
                    "column must be from 1 to " + (length + 1) + " in line " + line + ", not " + column);
        }
        int cursor = start + column - 1;
        String plain = text.replace(LooseYaml.CURSOR, '?');
        LooseYaml yaml = new LooseYaml(plain.substring(0, cursor) + LooseYaml.CURSOR + plain.substring(cursor));
        LooseNode word = yaml.cursor();
        if (word == null || word.begin < start) {
            return new Completion(column, column, List.of());
        }
        int from = word.begin - start;
        Proposals proposals = new Proposals(schema, yaml.root(), word, text.substring(word.begin, cursor));
        return new Completion(from + 1, column, proposals.all(from));
    }
}
