package dev.drydock.manifest.compose;

import dev.drydock.manifest.Target;
import dev.drydock.scenario.text.Nearest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks a file against the keys of the Compose Specification. */
final class Check {
    private static final int MOST_LISTED = 12;
    /** Lists whose elements may be numbers. */
    private static final Pattern NUMBERS = Pattern.compile("\\.(?:expose|group_add|ports)$");

    private static final Set<String> MAY_BE_EMPTY = Set.of("include", "command", "deploy", "develop", "entrypoint");

    private final Findings findings;

    Check(Findings findings) {
        this.findings = findings;
    }

    /** Reports every unknown key of a file, and every value of the wrong kind. */
    void file(Tree.Keys file) {
        check(file, new KeyShape.Named("file"), "", true);
    }

    private void check(Tree marked, KeyShape shape, String path, boolean strict) {
        Tree tree = marked instanceof Tree.Marked mark ? mark.value().orElse(new Tree.Nothing(mark.spot())) : marked;
        switch (shape) {
            case KeyShape.OneOf oneOf -> check(tree, fitting(tree, oneOf), path, strict && isFor(Target.COMPOSE));
            case KeyShape.ListOf list -> {
                if (expect(tree instanceof Tree.Items, tree, "a list", path) && tree instanceof Tree.Items items) {
                    boolean texts =
                            isFor(Target.COMPOSE) && !NUMBERS.matcher(path).find();
                    for (int i = 0; i < items.all().size(); i++) {
                        check(items.all().get(i), list.element(), path + "[" + i + "]", texts);
                    }
                }
            }
            case KeyShape.MapOf map -> {
                if (expect(tree instanceof Tree.Keys, tree, "a map", path) && tree instanceof Tree.Keys keys) {
                    keys.entries().forEach((key, entry) -> check(entry.value(), map.value(), path + "." + key, strict));
                }
            }
            case KeyShape.Named named -> named(tree, named.name(), path, strict);
        }
    }

    /** Chooses the shape for this kind of value; the first if none fits. */
    private static KeyShape fitting(Tree tree, KeyShape.OneOf oneOf) {
        for (KeyShape choice : oneOf.choices()) {
            boolean fits = switch (choice) {
                case KeyShape.ListOf list -> tree instanceof Tree.Items;
                case KeyShape.MapOf map -> tree instanceof Tree.Keys;
                case KeyShape.Named named ->
                    KeyShape.all().containsKey(named.name())
                            ? tree instanceof Tree.Keys
                            : named.name().equals("pairs") ? !(tree instanceof Tree.Text) : fitsScalar(tree, named);
                case KeyShape.OneOf inner -> false;
            };
            if (fits) {
                return choice;
            }
        }
        return oneOf.choices().get(0);
    }

    private static boolean fitsScalar(Tree tree, KeyShape.Named named) {
        return tree instanceof Tree.Text text && (!text.unset().isEmpty() || Scalars.fits(text.text(), named.name()));
    }

    private void named(Tree tree, String name, String path, boolean strict) {
        Map<String, KeyShape.Key> keys = KeyShape.all().get(name);
        if (keys != null) {
            if (expect(tree instanceof Tree.Keys, tree, "a map of keys", path) && tree instanceof Tree.Keys map) {
                keys(map, name, keys, path);
            }
        } else if (name.equals("pairs")) {
            pairs(tree, path);
        } else if (!name.equals("any")) {
            scalar(tree, name, path, strict);
        }
    }

    private void keys(Tree.Keys map, String shape, Map<String, KeyShape.Key> known, String path) {
        map.entries().forEach((key, entry) -> {
            String below = path.isEmpty() ? key : path + "." + key;
            KeyShape.Key found = known.get(key);
            if (found != null) {
                if (entry.value() instanceof Tree.Nothing && !MAY_BE_EMPTY.contains(key) && isFor(Target.COMPOSE)) {
                    findings.error(
                            entry.key(), below, "Docker Compose requires a value here: add one, or remove the key");
                }
                check(entry.value(), found.shape(), below, true);
            } else if (!key.startsWith("x-") && !(isFor(Target.SWARM) && StackKeys.knows(shape, key))) {
                findings.error(entry.key(), below, unknown(key, shape, known));
            }
        });
    }

    private boolean isFor(Target target) {
        return findings.target().equals(Optional.of(target));
    }

    private static String unknown(String key, String shape, Map<String, KeyShape.Key> known) {
        List<String> keys = List.copyOf(known.keySet());
        if (shape.equals("file")) {
            boolean service = KeyShape.all().get("service").containsKey(key);
            String where = Nearest.to(key, keys)
                    .map(near -> "; did you mean '" + near + "'?")
                    .orElse(service ? "; it belongs to a service" : "; services belong under 'services:'");
            return "unknown top-level key '" + key + "'" + where;
        }
        String hint = keys.size() > MOST_LISTED
                ? Nearest.to(key, keys)
                        .map(near -> "; did you mean '" + near + "'?")
                        .orElse("")
                : Nearest.hint(key, keys);
        return "unknown key '" + key + "'" + hint;
    }

    private void pairs(Tree tree, String path) {
        if (tree instanceof Tree.Items items) {
            for (int i = 0; i < items.all().size(); i++) {
                scalar(items.all().get(i), "text", path + "[" + i + "]", isFor(Target.COMPOSE));
            }
        } else if (expect(tree instanceof Tree.Keys, tree, "a map or a list of KEY=VALUE", path)
                && tree instanceof Tree.Keys keys) {
            keys.entries().forEach((key, entry) -> scalar(entry.value(), "word", path + "." + key, false));
        }
    }

    private void scalar(Tree tree, String type, String path, boolean strict) {
        if (!expect(tree instanceof Tree.Text, tree, Scalars.described(type), path)
                || !(tree instanceof Tree.Text text)
                || !text.unset().isEmpty()) {
            return;
        }
        if (!Scalars.fits(text.text(), type)) {
            findings.error(text.spot(), path, "expected " + Scalars.described(type) + ", not " + text.described());
        } else if (strict
                && type.equals("text")
                && text.form() == Tree.Form.PLAIN
                && Scalars.Kind.of(text.text()) != Scalars.Kind.TEXT
                && (!path.equals("version") || isFor(Target.COMPOSE))) {
            findings.refused(
                    Target.COMPOSE,
                    text.spot(),
                    path,
                    "Docker Compose requires a text here: put " + text.text() + " in quotes");
        } else if (type.equals("duration") && Amounts.whole(text.text()).orElse(0) != 0) {
            findings.refused(
                    Target.COMPOSE,
                    text.spot(),
                    path,
                    "Docker requires a duration with a unit: write " + text.text() + "s if you mean seconds");
        }
    }

    /**
     * Reports a value of the wrong kind, and returns false for it. An empty value, or a variable without a value,
     * counts as a missing key and is not reported.
     */
    private boolean expect(boolean is, Tree tree, String what, String path) {
        boolean none = tree instanceof Tree.Nothing
                || (tree instanceof Tree.Text text
                        && !text.unset().isEmpty()
                        && text.text().isBlank());
        if (!is && !none) {
            findings.error(tree.spot(), path, "expected " + what + ", not " + tree.described());
        }
        return is;
    }
}
