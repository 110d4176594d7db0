package dev.drydock.manifest.compose;

import dev.drydock.manifest.compose.KeyShape.Named;
import dev.drydock.manifest.compose.Scalars.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a file like {@code docker stack deploy} before it sends anything to a Swarm (docker/cli, cli/compose/loader
 * and schema), which accepts fewer keys than Docker Compose and converts fewer values.
 */
final class StackCheck {
    private static final String COMMAND = "docker stack deploy";
    private static final int NEWEST = 13;
    /** Lists that may contain the same text twice. */
    private static final Set<String> REPEATABLE =
            Set.of("command", "entrypoint", "test", "constraints", "configs", "secrets", "volumes");

    private final Findings findings;
    private int version = NEWEST;

    StackCheck(Findings findings) {
        this.findings = findings;
    }

    void file(Tree.Keys file) {
        file.at("version").ifPresent(this::version);
        check(file, new Named("file"), "", "");
    }

    private void version(Tree tree) {
        if (!(tree instanceof Tree.Text text) || text.form() == Tree.Form.FILLED || kind(text) != Kind.TEXT) {
            return;
        }
        String format = text.text();
        if (format.matches("3\\.\\d{1,2}") && Integer.parseInt(format.substring(2)) <= NEWEST) {
            version = Integer.parseInt(format.substring(2));
        } else if (!format.isEmpty() && !format.equals("3")) {
            findings.error(
                    text.spot(),
                    "version",
                    COMMAND + " accepts the formats 3.0 to 3." + NEWEST + ", not '" + format + "': remove 'version'");
        }
    }

    private static Kind kind(Tree.Text text) {
        return text.form() == Tree.Form.QUOTED ? Kind.TEXT : Kind.of(text.text());
    }

    private void check(Tree marked, KeyShape shape, String path, String key) {
        Tree tree = marked instanceof Tree.Marked mark ? mark.value().orElse(new Tree.Nothing(mark.spot())) : marked;
        if (tree instanceof Tree.Text text && !text.unset().isEmpty()) {
            return;
        }
        Optional<KeyShape> fitting =
                choices(shape).stream().filter(choice -> fits(tree, choice)).findFirst();
        if (fitting.isEmpty()) {
            findings.error(tree.spot(), path, COMMAND + " " + correction(tree, choices(shape), key));
            return;
        }
        switch (fitting.get()) {
            case KeyShape.ListOf list -> list((Tree.Items) tree, list.element(), path, key);
            case KeyShape.MapOf map ->
                ((Tree.Keys) tree)
                        .entries()
                        .forEach((name, entry) -> check(entry.value(), map.value(), path + "." + name, ""));
            case Named named -> named(tree, named.name(), path);
            case KeyShape.OneOf oneOf -> throw new IllegalStateException("a choice within a choice");
        }
    }

    private static List<KeyShape> choices(KeyShape shape) {
        return shape instanceof KeyShape.OneOf oneOf ? oneOf.choices() : List.of(shape);
    }

    private static boolean fits(Tree tree, KeyShape shape) {
        return switch (shape) {
            case KeyShape.ListOf list -> tree instanceof Tree.Items;
            case KeyShape.MapOf map -> tree instanceof Tree.Keys;
            case KeyShape.OneOf oneOf -> false;
            case Named named ->
                switch (named.name()) {
                    case "any" -> true;
                    case "map" -> tree instanceof Tree.Keys;
                    case "pairs" -> tree instanceof Tree.Keys || tree instanceof Tree.Items;
                    case "deploy", "network", "volume", "attachment" ->
                        tree instanceof Tree.Keys || tree instanceof Tree.Nothing;
                    default ->
                        StackKeys.ALL.containsKey(named.name())
                                ? tree instanceof Tree.Keys
                                : tree instanceof Tree.Text text && fits(text, named.name());
                };
        };
    }

    /** True if the value of a substituted variable can be converted to the required type. */
    private static boolean fits(Tree.Text text, String type) {
        boolean filled = text.form() == Tree.Form.FILLED;
        return switch (type) {
            case "text" -> filled || kind(text) == Kind.TEXT;
            case "size" -> (filled || kind(text) == Kind.TEXT) && Scalars.fits(text.text(), "size");
            case "duration" -> (filled || kind(text) == Kind.TEXT) && isGoDuration(text.text());
            case "whole" -> filled ? Scalars.fits(text.text(), "whole") : kind(text) == Kind.WHOLE;
            case "number" ->
                filled ? Scalars.fits(text.text(), "number") : kind(text) == Kind.WHOLE || kind(text) == Kind.NUMBER;
            case "truth" -> filled ? Scalars.isTruth(text.text()) : kind(text) == Kind.TRUTH;
            default -> throw new IllegalArgumentException("unknown type of scalar '" + type + "'");
        };
    }

    /** Durations in Go have no days and weeks. */
    private static boolean isGoDuration(String text) {
        return text.equals("0")
                || (!text.matches(".*[dw].*") && Amounts.duration(text).isPresent());
    }

    private void list(Tree.Items items, KeyShape element, String path, String key) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < items.all().size(); i++) {
            Tree item = items.all().get(i);
            String below = path + "[" + i + "]";
            check(item, element, below, "");
            if (item instanceof Tree.Text text && !REPEATABLE.contains(key) && !seen.add(text.text())) {
                findings.error(
                        item.spot(),
                        below,
                        COMMAND + " does not allow duplicates: remove the second " + item.described());
            }
        }
    }

    private void named(Tree tree, String name, String path) {
        Map<String, StackKeys.Key> known = StackKeys.ALL.get(name);
        if (known != null && tree instanceof Tree.Keys keys) {
            keys.entries()
                    .forEach((key, entry) -> key(key, entry, known, name, path.isEmpty() ? key : path + "." + key));
        } else if (name.equals("pairs") && tree instanceof Tree.Items items) {
            list(items, new Named("text"), path, "");
        } else if (name.equals("pairs") && tree instanceof Tree.Keys keys) {
            keys.entries().forEach((key, entry) -> pair(entry.value(), path + "." + key));
        }
    }

    private void pair(Tree value, String path) {
        if (value instanceof Tree.Text text && text.form() == Tree.Form.PLAIN && kind(text) == Kind.TRUTH) {
            findings.error(value.spot(), path, COMMAND + " needs a text here: put " + text.text() + " in quotes");
        }
    }

    private void key(String key, Tree.Entry entry, Map<String, StackKeys.Key> known, String map, String path) {
        StackKeys.Key found = known.get(key);
        if (found == null) {
            boolean extension = key.startsWith("x-") && StackKeys.EXTENSIBLE.contains(map);
            boolean unknown = !KeyShape.all().getOrDefault(map, Map.of()).containsKey(key) && !key.startsWith("x-");
            // The check of keys reports those that Docker Compose does not know either.
            if (!extension && !unknown) {
                findings.error(
                        entry.key(), path, COMMAND + " has no key '" + key + "' here: " + StackKeys.instead(map, key));
            }
        } else if (found.since() > version) {
            findings.error(
                    entry.key(),
                    path,
                    COMMAND + " has the key '" + key + "' only from format 3." + found.since()
                            + " on: remove 'version'");
        } else {
            check(entry.value(), found.shape(), path, key);
        }
    }

    private static String correction(Tree tree, List<KeyShape> choices, String key) {
        String wanted = choices.stream().map(StackCheck::described).distinct().collect(Collectors.joining(" or "));
        if (tree instanceof Tree.Nothing) {
            return "needs " + wanted + " here: add one, or remove the key";
        }
        if (key.equals("depends_on")) {
            return "accepts only a list of names: Swarm does not wait for conditions";
        }
        if (tree instanceof Tree.Text text && text.form() != Tree.Form.FILLED) {
            if (choices.getFirst().equals(new Named("duration")) && Scalars.fits(text.text(), "whole")) {
                return "needs a duration with its unit: write " + text.text() + "s";
            }
            if (choices.getFirst().equals(new Named("text")) && kind(text) != Kind.TEXT) {
                return "needs a text here: put " + text.text() + " in quotes";
            }
            if (Stream.of("number", "whole", "truth").map(Named::new).anyMatch(choices::contains)
                    && kind(text) != Kind.of(text.text())) {
                return "needs " + wanted + " here: write " + text.text() + " without quotes";
            }
        }
        return "needs " + wanted + " here, not " + tree.described();
    }

    private static String described(KeyShape shape) {
        return switch (shape) {
            case KeyShape.ListOf list -> "a list";
            case KeyShape.MapOf map -> "a map";
            case KeyShape.OneOf oneOf -> throw new IllegalStateException("a choice within a choice");
            case Named named ->
                named.name().equals("pairs")
                        ? "a map or a list of KEY=VALUE"
                        : named.name().equals("map") || StackKeys.ALL.containsKey(named.name())
                                ? "a map"
                                : Scalars.described(named.name());
        };
    }
}
