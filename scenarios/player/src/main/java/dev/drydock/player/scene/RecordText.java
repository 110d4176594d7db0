package dev.drydock.player.scene;

import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.KeyValueCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites the Java records in a text as displays write messages: {@code Vote[term=2, granted=true]} becomes {@code Vote term=2
 * granted=true}. It reads text, because the browser cannot reflect on messages, and a display may print nested records.
 */
public final class RecordText {
    private RecordText() {}

    /** Returns the text with nested records in parentheses, and requests as commands; unchanged if a bracket stays open. */
    public static String of(String text) {
        if (text.indexOf('[') < 0) {
            return text;
        }
        List<Part> open = new ArrayList<>(List.of(new Part("")));
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            Part part = open.getLast();
            if (letter == '[' || letter == '{') {
                String name = letter == '[' ? recordBefore(text, at) : "";
                part.last().setLength(part.last().length() - name.length());
                part.last().append(name.isEmpty() ? String.valueOf(letter) : "");
                open.add(new Part(name));
            } else if ((letter == ']' || letter == '}') && open.size() > 1) {
                open.removeLast();
                open.getLast()
                        .last()
                        .append(part.name.isEmpty() ? part.last().append(letter) : part.text(open.size() > 1));
            } else if (!part.name.isEmpty() && text.startsWith(", ", at) && isField(text, at + 2)) {
                part.fields.add(new StringBuilder());
                at++;
            } else {
                part.last().append(letter);
            }
        }
        return open.size() > 1 ? text : open.getFirst().last().toString().replace("Optional.empty", "none");
    }

    /** Returns the name of the record that a bracket opens; empty if it opens something else. */
    private static String recordBefore(String text, int bracket) {
        int from = bracket;
        while (from > 0 && isOfName(text.charAt(from - 1))) {
            from--;
        }
        String name = text.substring(from, bracket);
        boolean fits = name.equals("Optional") || text.startsWith("[]", bracket) || isField(text, bracket + 1);
        return fits && Character.isUpperCase(text.charAt(from)) ? name : "";
    }

    private static boolean isField(String text, int from) {
        int end = from;
        while (end < text.length() && isOfName(text.charAt(end))) {
            end++;
        }
        return end > from && text.startsWith("=", end);
    }

    private static boolean isOfName(char letter) {
        return Character.isLetterOrDigit(letter) || letter == '_';
    }

    /** What is between two brackets. It has a name only if it is a record. */
    private static final class Part {
        final String name;
        final List<StringBuilder> fields = new ArrayList<>(List.of(new StringBuilder()));

        Part(String name) {
            this.name = name;
        }

        StringBuilder last() {
            return fields.getLast();
        }

        String text(boolean isNested) {
            List<String> all = fields.stream().map(StringBuilder::toString).toList();
            if (name.equals("Optional")) {
                return String.join(", ", all);
            }
            StringBuilder form = new StringBuilder(name + " ");
            List<String> values = new ArrayList<>();
            for (String field : all) {
                form.append(field.substring(0, field.indexOf('=') + 1));
                values.add(field.substring(field.indexOf('=') + 1));
            }
            // At the top, such a name is that of a protocol's own message.
            String text = switch (isNested ? form.toString() : "") {
                case "ClientRequest id=command=" -> values.get(1);
                case "RequestId session=sequence=" -> "client " + values.get(0) + " #" + values.get(1);
                case "Get key=" -> CommandText.request(new KeyValueCommand.Get(values.get(0)));
                case "Put key=value=" -> CommandText.request(new KeyValueCommand.Put(values.get(0), values.get(1)));
                case "Cas key=expected=value=" ->
                    CommandText.request(new KeyValueCommand.Cas(values.get(0), values.get(1), values.get(2)));
                default -> (name + " " + String.join(" ", all)).strip();
            };
            return isNested && text.contains(" ") && !text.startsWith("(") ? "(" + text + ")" : text;
        }
    }
}
