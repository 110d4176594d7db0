package dev.drydock.cli.play;

import dev.drydock.player.services.Figures;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.report.text.TextStyle;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Shows a scene of the player as text. */
final class SceneText {
    private static final int NANO_DIGITS = 9;
    private static final int MICROS = 6;
    private static final int LONGEST_ROLE = 14;
    private static final int LONGEST_REASON = 400;
    private static final int LONGEST_CHOICE = 50;
    private static final int LONGEST_TIME = 13;
    private static final int MOST_ANSWERS = 3;
    private static final String INDENT = "  ";

    private final TextStyle style;
    private final GuestLines guest;

    SceneText(TextStyle style) {
        this.style = style;
        this.guest = new GuestLines(style);
    }

    /** Returns what happened last, why, what clients were answered, and with {@code more} all that the node did. */
    String happened(Map<?, ?> scene, boolean more) {
        if (!(scene.get("last") instanceof Map<?, ?> last)) {
            return "Nothing has happened yet.\n";
        }
        String title = (String) last.get("title");
        StringBuilder text =
                new StringBuilder(line(INDENT, more ? title : Abridged.text(title, 2 * style.width() - LONGEST_ROLE)));
        for (Object why : (List<?>) last.get("why")) {
            String words = more ? (String) why : Abridged.text((String) why, LONGEST_REASON);
            text.append(style.bold(line(INDENT + INDENT, words).stripTrailing()))
                    .append('\n');
        }
        if (last.containsKey("stderr")) {
            text.append(guest.step(last, more));
        } else if (more) {
            ((List<?>) last.get("does")).forEach(each -> text.append(line(INDENT + INDENT + "- ", (String) each)));
        } else {
            List<?> answers = (List<?>) last.get("answers");
            for (Object answer : answers.subList(0, Math.min(MOST_ANSWERS, answers.size()))) {
                text.append(line(INDENT + INDENT, Abridged.text(last.get("node") + " " + answer, LONGEST_REASON)));
            }
            if (answers.size() > MOST_ANSWERS) {
                text.append(line(INDENT + INDENT, "and " + (answers.size() - MOST_ANSWERS) + " more; 'why' lists all"));
            }
        }
        for (Object broken : (List<?>) last.get("broken")) {
            text.append(style.bold(line(INDENT + INDENT, (String) broken).stripTrailing()))
                    .append('\n');
        }
        return text.toString();
    }

    private String line(String indent, String words) {
        return indent
                + TextStyle.wrap(style.shown(words), style.width() - indent.length(), " ".repeat(indent.length()))
                + "\n";
    }

    /** Returns the place in the run. */
    String place(Map<?, ?> scene, boolean byHand) {
        String place = "Step " + scene.get("position") + " of " + scene.get("steps");
        return style.faint(byHand ? place : place + ", " + seconds(((Number) scene.get("time")).longValue()));
    }

    /** Returns a time in seconds, cut off after the microseconds, such as {@code 21.3 s}. */
    static String seconds(long nanos) {
        return TimeText.seconds(nanos - nanos % 1_000);
    }

    /** Returns a line for each node: role, term and log. Protocols without leaders have neither roles nor terms. */
    String nodes(Map<?, ?> scene) {
        List<?> nodes = (List<?>) scene.get("nodes");
        boolean hasRoles = nodes.stream().anyMatch(node -> hasRole((Map<?, ?>) node) || hasTerm((Map<?, ?>) node));
        String gap = INDENT + " ".repeat(6 + LONGEST_ROLE + (hasRoles ? 6 : 0));
        LogText log = new LogText(nodes, style, style.width() - gap.length() - 2);
        String heading = padded("node", 6)
                + padded(hasRoles ? "role" : "state", LONGEST_ROLE)
                + (hasRoles ? padded("term", 6) : "")
                + log.heading();
        StringBuilder text = new StringBuilder();
        text.append(style.faint((INDENT + heading).stripTrailing())).append('\n');
        for (int i = 0; i < nodes.size(); i++) {
            Map<?, ?> node = (Map<?, ?>) nodes.get(i);
            boolean up = "up".equals(node.get("condition"));
            String role = (String)
                    (up && hasRoles && (hasRole(node) || !node.containsKey("stderr"))
                            ? node.get("role")
                            : node.get("condition"));
            role += hasStored(node) ? ", disk:" : "";
            String blanks = " ".repeat(Math.max(1, LONGEST_ROLE - role.length()));
            String term =
                    hasRoles ? padded(hasRole(node) || hasStored(node) ? String.valueOf(node.get("term")) : "", 6) : "";
            text.append((INDENT
                                    + padded((String) node.get("name"), 6)
                                    + ("leader".equals(role) ? style.bold(role) : up ? role : style.faint(role))
                                    + blanks
                                    + term
                                    + (node.containsKey("stderr")
                                                    && log.heading().isEmpty()
                                            ? guest.facts(node, gap.length())
                                            : log.line(i)))
                            .stripTrailing())
                    .append('\n');
        }
        if (log.hasEpochs()) {
            text.append(style.faint(gap + "in parentheses: the " + scene.get("epochName") + " of the entry"))
                    .append('\n');
        }
        if (log.hasBars()) {
            text.append(style.faint(gap + "before |: committed, as far as the node knows"))
                    .append('\n');
        }
        return text.toString();
    }

    /** Returns the indexes that decide what is committed, of the nodes that are up and have them. */
    String indexes(Map<?, ?> scene) {
        List<String> commits = new ArrayList<>();
        StringBuilder ofLeaders = new StringBuilder();
        for (Object each : (List<?>) scene.get("nodes")) {
            Map<?, ?> node = (Map<?, ?>) each;
            if ("up".equals(node.get("condition")) && node.get("facts") instanceof List<?> facts) {
                for (Object known : facts) {
                    Map<?, ?> fact = (Map<?, ?>) known;
                    String name = (String) fact.get("name");
                    if (name.equals("commit index")) {
                        commits.add(node.get("name") + "=" + fact.get("value"));
                    } else if (name.matches("(match|next) index") && !"".equals(fact.get("value"))) {
                        ofLeaders.append(line(INDENT, node.get("name") + "'s " + name + ": " + fact.get("value")));
                    }
                }
            }
        }
        return (commits.isEmpty() ? "" : line(INDENT, "commit index: " + String.join(" ", commits))) + ofLeaders;
    }

    private static boolean hasRole(Map<?, ?> node) {
        return node.get("role") instanceof String role && !role.isEmpty();
    }

    private static boolean hasTerm(Map<?, ?> node) {
        return node.get("term") instanceof Number term && term.longValue() > 0;
    }

    /** True if a node is down, and the table shows something from its disk. */
    private static boolean hasStored(Map<?, ?> node) {
        return Boolean.TRUE.equals(node.get("disk"))
                && (hasTerm(node) || ((Number) ((Map<?, ?>) node.get("log")).get("last")).longValue() > 0);
    }

    /** Returns everything that is known of a node. */
    String facts(Map<?, ?> node) {
        StringBuilder text = new StringBuilder(INDENT + style.bold((String) node.get("name")) + " "
                + (hasRole(node) ? node.get("role") + " in term " + node.get("term") : node.get("condition"))
                + (Boolean.TRUE.equals(node.get("disk")) ? "; " + stored(node) : "")
                + "\n");
        if (node.get("diskNote") instanceof String note) {
            text.append(line(INDENT + INDENT, note));
        }
        if (node.get("facts") instanceof List<?> facts) {
            for (Object each : facts) {
                Map<?, ?> fact = (Map<?, ?>) each;
                if (!"".equals(fact.get("value"))) {
                    text.append(line(INDENT + INDENT, fact.get("name") + ": " + fact.get("value") + before(fact)));
                }
            }
        }
        if (node.get("stderr") instanceof List<?> logged) {
            text.append(guest.lastLines(logged));
        }
        if (node.get("timers") instanceof List<?> timers) {
            for (Object each : timers) {
                Map<?, ?> timer = (Map<?, ?>) each;
                long left = ((Number) timer.get("left")).longValue();
                text.append(line(
                        INDENT + INDENT,
                        timer.get("name") + " timer: " + (left == 0 ? "due" : Figures.time(left) + " left")));
            }
        }
        return text.toString();
    }

    private static String stored(Map<?, ?> node) {
        Map<?, ?> log = (Map<?, ?>) node.get("log");
        long last = ((Number) log.get("last")).longValue();
        return "its disk has " + (last == 0 ? "no entries" : "a log that ends at " + last);
    }

    /** Returns the first events that could happen next, with the numbers by which they are chosen. */
    String next(Map<?, ?> scene, int most) {
        List<?> next = (List<?>) scene.get("next");
        List<?> shown = next.subList(0, Math.min(most, next.size()));
        int room = style.width() - 6;
        int width = shown.stream()
                .mapToInt(choice -> text(choice).length())
                .filter(length -> length <= LONGEST_CHOICE)
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < shown.size(); i++) {
            String line = String.format("%4d  %s", i + 1, Abridged.text(text(shown.get(i)), room));
            String command = ((Map<?, ?>) shown.get(i)).get("command") instanceof String typed ? typed : "";
            int blanks = Math.max(2, width + 8 - line.length());
            if (!command.isEmpty() && line.length() + blanks + command.length() <= style.width()) {
                line += " ".repeat(blanks) + style.faint(command);
            }
            text.append(line).append('\n');
        }
        return text.toString();
    }

    /** Returns what a command means in the words of the choice that has it, or else the command. */
    String meaning(Map<?, ?> scene, String command) {
        for (Object choice : (List<?>) scene.get("next")) {
            if (command.equals(((Map<?, ?>) choice).get("command"))) {
                return (String) ((Map<?, ?>) choice).get("text");
            }
        }
        return "done: " + command;
    }

    /** Returns an event with its time, or the number of its step, in front. */
    String event(Map<?, ?> event, boolean byHand) {
        String when = byHand
                ? "step " + event.get("position")
                : BigDecimal.valueOf(((Number) event.get("time")).longValue(), NANO_DIGITS)
                                .setScale(MICROS, RoundingMode.DOWN)
                        + " s";
        String indent = INDENT + " ".repeat(LONGEST_TIME);
        String first = line(indent, (event.get("node") + " " + event.get("text")).strip());
        String why = event.get("why") instanceof String text && !text.isEmpty() ? line(indent + INDENT, text) : "";
        return INDENT + style.faint(padded(when, LONGEST_TIME)) + first.substring(indent.length()) + why;
    }

    private String text(Object choice) {
        return style.shown((String) ((Map<?, ?>) choice).get("text"));
    }

    private static String before(Map<?, ?> fact) {
        if (fact.get("change") instanceof String change) {
            return " (" + change.replace("→", "->") + ")";
        }
        Object value = fact.get("before");
        return value == null ? "" : value.equals("") ? " (new)" : " (before: " + value + ")";
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }
}
