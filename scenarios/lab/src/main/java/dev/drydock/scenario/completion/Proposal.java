package dev.drydock.scenario.completion;

/**
 * Something that can be written at the cursor.
 *
 * @param label the key or word, with which what was typed is compared
 * @param insert the text to insert; {@link #CURSOR} in it, at most once, says where the cursor goes, otherwise after it
 * @param type {@code property} for keys, {@code keyword} for words, {@code variable} for names defined in the file,
 *     {@code constant} for other values
 * @param detail a few words: the default, an example, or that a key is required
 * @param info one sentence; may be empty
 */
public record Proposal(String label, String insert, String type, String detail, String info) {
    /** Where the cursor goes after the text was inserted. */
    public static final String CURSOR = "${}";
}
