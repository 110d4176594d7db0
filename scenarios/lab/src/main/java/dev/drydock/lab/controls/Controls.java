package dev.drydock.lab.controls;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.KeyRole;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Key;
import dev.drydock.scenario.form.KeyLookup;
import dev.drydock.scenario.keys.KeyRoles;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.TextEdit;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The sliders of a valid scenario. */
public final class Controls {
    private static final int MOST = 4;
    private static final Pattern LOAD = Pattern.compile(
            ".*\\.(traffic\\.load|(arrivals|publish)\\.(\\w+\\.)?(poisson|constant|rate|peak|clients))");

    /** Clients wait this long for a node that has failed, so answers often blame it, even if the file leaves it out. */
    private static final String CLIENT_TIMEOUT = "workload.timeout";

    /** Keys that say how a value is distributed; the key above them says what it is. */
    private static final List<String> SHAPES =
            List.of("exponential", "lognormal", "constant", "poisson", "median", "mean");

    /**
     * A slider.
     *
     * @param about the key's description
     * @param values ascending; the scenario is valid with the first and with the last
     * @param addsVariant true if a new value runs beside those of the sweep
     */
    public record Control(
            String key, String label, String about, List<String> values, String value, boolean addsVariant) {}

    private record Ranked(WrittenKey key, double weight) {}

    private final ScenarioText text;
    private final Protocols protocols;
    private final Form<?> form;
    private final YamlValue root;

    public Controls(ScenarioText text, Protocols protocols) {
        this.text = text;
        this.protocols = protocols;
        this.form = ScenarioKeys.form(protocols);
        this.root = text.unmodelled(List.of()).root();
    }

    /** Returns up to four, those that matter most to the scenario's question first. */
    public List<Control> chosen() {
        String question =
                Labels.words(root.under("scenario").flatMap(YamlValue::text).orElse("") + " "
                        + root.under("about").flatMap(YamlValue::text).orElse(""));
        List<Ranked> left = new ArrayList<>(keys(root).stream()
                .filter(key -> !key.path().endsWith("]"))
                .filter(key -> role(key) != KeyRole.EXPERIMENT
                        || List.of("duration", "seed").contains(key.path()))
                .map(key -> new Ranked(key, weight(key, question)))
                .toList());
        ScenarioLoader loader = new ScenarioLoader(protocols);
        List<Control> chosen = new ArrayList<>();
        while (chosen.size() < MOST && !left.isEmpty()) {
            left.sort(Comparator.comparingDouble(each -> -each.weight));
            WrittenKey key = left.removeFirst().key;
            String label = label(key);
            List<String> values =
                    chosen.stream().anyMatch(other -> other.label.equals(label)) ? List.of() : validSteps(key, loader);
            if (!key.values().containsAll(values)) {
                chosen.add(new Control(
                        key.path(),
                        label,
                        about(names(key)),
                        values,
                        key.values().getLast(),
                        key.addsVariant()));
                // Four keys of one block would show one side of the question.
                String block = key.path().substring(0, key.path().lastIndexOf('.') + 1);
                left.replaceAll(
                        each -> each.key.path().startsWith(block) ? new Ranked(each.key, each.weight - 1) : each);
            }
        }
        return chosen;
    }

    /**
     * Returns the text with another value for the key of a control.
     *
     * @throws InputException if the text has no such key, or cannot be edited
     */
    public String with(String path, String value) {
        WrittenKey key = keys(root).stream()
                .filter(each -> each.path().equals(path))
                .findFirst()
                .orElseThrow(() -> new InputException("The scenario has no single value for " + path + "."));
        return TextEdit.with(text, List.of(Setting.parse(key.setting(root, value))));
    }

    /** Describes each slider's move on the way to another text; empty if sliders alone do not lead there. */
    public List<String> movesTo(ScenarioText other) {
        Map<String, WrittenKey> before = new HashMap<>();
        keys(root).forEach(key -> before.put(key.path(), key));
        List<String> moves = new ArrayList<>();
        Controls from = this;
        for (WrittenKey key : keys(other.unmodelled(List.of()).root())) {
            List<String> old = before.getOrDefault(key.path(), key).values();
            if (!old.equals(key.values()) && !Steps.around(old, true, true).isEmpty()) {
                moves.add(label(key) + ": " + key.changeFrom(old));
                String reached = from.with(key.path(), key.values().getLast());
                if (reached.equals(other.text())) {
                    return moves;
                }
                from = new Controls(new ScenarioText(text.name(), reached), protocols);
            }
        }
        return List.of();
    }

    /** Returns true for the variant that a slider has added to the sweep. */
    public static boolean isAdded(VariantRecord variant) {
        return variant.settings().values().stream().anyMatch(name -> name.endsWith(WrittenKey.YOURS));
    }

    private List<WrittenKey> keys(YamlValue scenario) {
        if (!hasClientsAndFaults(scenario)) {
            return WrittenKey.in(scenario, List.of());
        }
        Key<?, ?> timeout = KeyLookup.key(form, KeyPath.keys(KeyPath.steps(CLIENT_TIMEOUT, scenario)))
                .orElseThrow();
        return WrittenKey.in(scenario, List.of(new WrittenKey(CLIENT_TIMEOUT, List.of(byDefault(timeout)), "")));
    }

    private static boolean hasClientsAndFaults(YamlValue scenario) {
        return scenario.under("workload").isPresent()
                && scenario.under("faults").isPresent();
    }

    private static <T> String byDefault(Key<?, T> key) {
        return key.form().print(key.whenAbsent().orElseThrow()).toString();
    }

    private String label(WrittenKey key) {
        return Labels.of(names(key), about(names(key)));
    }

    private double weight(WrittenKey key, String question) {
        List<String> names = names(key);
        if (key.addsVariant()) {
            return 10;
        } else if (LOAD.matcher(key.path()).matches()) {
            return 5;
        } else if (key.path().equals(CLIENT_TIMEOUT) && hasClientsAndFaults(root)) {
            return 4;
        } else if (names.size() == 1 || List.of("at", "from", "until").contains(names.getLast())) {
            return key.path().equals("seed") ? -9 : -2;
        }
        double weight = switch (role(key)) {
            case SETTING, SAFETY -> 3;
            case CAPACITY -> names.getFirst().equals("machines") ? 1 : 3;
            default -> names.contains("faults") ? 3 : names.contains("work") || names.size() == 2 ? 2 : 1;
        };
        boolean isNamed = names.getLast().length() > 3 && question.contains(Labels.words(names.getLast()));
        boolean isFlag = Steps.FLAGS.containsAll(key.values());
        return weight * (isNamed ? 1.5 : 1) - (isFlag ? 1.5 : 0) + (key.swept().isEmpty() ? 0 : 0.75);
    }

    /** Leaves out the values at both ends that the loader refuses, by the key's own range or because of other keys. */
    private List<String> validSteps(WrittenKey key, ScenarioLoader loader) {
        // More load or capacity takes longer to simulate, and a little more has a large effect.
        boolean narrow = role(key) == KeyRole.CAPACITY
                || role(key) == KeyRole.EXPERIMENT
                || names(key).contains("work")
                || LOAD.matcher(key.path()).matches();
        boolean fractions = KeyLookup.key(form, names(key))
                .filter(found ->
                        found.form().read(Setting.parse("value=1.5").value()).isPresent())
                .isPresent();
        List<String> steps = new ArrayList<>(Steps.around(key.values(), !narrow, fractions));
        while (!steps.isEmpty() && !isValid(key, steps.getFirst(), loader)) {
            steps.removeFirst();
        }
        while (!steps.isEmpty() && !isValid(key, steps.getLast(), loader)) {
            steps.removeLast();
        }
        return steps;
    }

    private boolean isValid(WrittenKey key, String value, ScenarioLoader loader) {
        try {
            if (!key.values().contains(value)) {
                loader.loadWithWholeKeys(text, List.of(Setting.parse(key.setting(root, value))));
            }
            return true;
        } catch (InputException refused) {
            return false;
        }
    }

    private KeyRole role(WrittenKey key) {
        return KeyRoles.of(form, KeyPath.keys(KeyPath.steps(key.path(), root))).orElse(KeyRole.WORLD);
    }

    private List<String> names(WrittenKey key) {
        List<String> names = new ArrayList<>(KeyPath.keys(KeyPath.steps(key.path(), root)));
        while (names.size() > 1 && SHAPES.contains(names.getLast())) {
            names.removeLast();
        }
        return names;
    }

    private String about(List<String> names) {
        return KeyLookup.key(form, names).map(Key::about).orElse("");
    }
}
