package dev.drydock.scenario.search;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Amount;
import dev.drydock.record.SearchRecord;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.PointRuns;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values of the searched key in one combination of the other swept keys. */
final class Line {
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private final PointRuns runs;
    private final Goal goal;
    private final Variant variant;
    private final List<Setting> others;

    /** The ends of the range, the swept values, or only the scenario's value; ascending. */
    private final List<BigDecimal> given;

    private final Scale scale;

    /**
     * @param variant the first with this combination
     * @param others the settings of the combination
     * @param swept the values that the scenario's sweep gives the key; empty if it has none
     * @throws InputException if the key cannot be searched
     */
    Line(PointRuns runs, Goal goal, Variant variant, List<Setting> others, List<String> swept) {
        this.runs = runs;
        this.goal = goal;
        this.variant = variant;
        this.others = List.copyOf(others);
        List<String> written = !goal.range().isEmpty() ? goal.ends() : swept.isEmpty() ? List.of(current()) : swept;
        List<String> texts = written.stream()
                .map(text -> Amount.unambiguous(goal.key(), text))
                .toList();
        if (!goal.range().isEmpty()) {
            texts.forEach(this::checkEnd);
        }
        List<Amount> amounts = texts.stream().map(this::amount).toList();
        Scale fine = smallestUnit(texts, amounts);
        this.given = amounts.stream()
                .sorted(Comparator.comparingDouble(Amount::value))
                .map(fine::number)
                .distinct()
                .toList();
        this.scale = new Scale(fine.unit(), fine.unit().isEmpty() && refusesFractions(given.getFirst()));
        if (given.size() == 1 && (!goal.range().isEmpty() || given.getFirst().signum() <= 0)) {
            throw new InputException(
                    goal.range().isEmpty()
                            ? "--over needs a range, because " + goal.key() + " is " + texts.getFirst()
                                    + " and cannot be doubled: write --over " + goal.key() + "=FROM..TO"
                            : "--over must have a range with two different ends, not " + goal.range());
        }
    }

    /** Returns the scenario's value of the key. */
    private String current() {
        Map<String, String> values = ScalarKeys.of(runs.printed(variant.scenario()));
        return Optional.ofNullable(values.get(printedKey()))
                .or(() -> Optional.ofNullable(
                        ScalarKeys.of(runs.document(others).root().plain()).get(goal.key())))
                .orElseThrow(() -> {
                    checkKnown("1");
                    return new InputException("--over needs a number to start from, but the scenario has none at "
                            + goal.key() + ": name a range, as in --over " + goal.key() + "=FROM..TO, or another key");
                });
    }

    private String printedKey() {
        return goal.key().equals(Setting.COUNTED) ? goal.key() + ".count" : goal.key();
    }

    private void checkEnd(String value) {
        checkKnown(value);
        load(value);
    }

    /** Suggests keys, if the scenario is invalid with a value because no such key has a number. */
    private void checkKnown(String value) {
        try {
            load(value);
        } catch (Mistakes wrong) {
            ScalarKeys.hint(printedKey(), runs.printed(variant.scenario())).ifPresent(hint -> {
                throw new InputException("--over must be a key with a number, not '" + goal.key() + "'" + hint, wrong);
            });
            if (wrong.hasUnknownKey()) {
                throw wrong;
            }
        }
    }

    private Amount amount(String text) {
        return Amount.parse(text)
                .orElseThrow(() ->
                        new InputException("--over must be a key with a number, share, duration, rate or size, but "
                                + goal.key() + " has the value " + text));
    }

    private Scale smallestUnit(List<String> texts, List<Amount> amounts) {
        List<Amount.Kind> kinds = amounts.stream()
                .filter(each -> each.value() != 0)
                .map(Amount::kind)
                .map(kind -> kind == Amount.Kind.SHARE ? Amount.Kind.COUNT : kind)
                .distinct()
                .toList();
        if (kinds.size() > 1) {
            throw new InputException(
                    "--over needs values of " + goal.key() + " in compatible units, not " + String.join(", ", texts));
        }
        List<Scale> units = texts.stream()
                .map(text -> new Scale(Scale.unitOf(text), false))
                .filter(each -> !each.unit().isEmpty())
                .toList();
        return units.stream().min(Comparator.comparingDouble(Scale::size)).orElse(new Scale("", false));
    }

    private boolean refusesFractions(BigDecimal value) {
        return value.stripTrailingZeros().scale() <= 0
                && !isLegal(value.add(HALF).toPlainString())
                && !isLegal(value.subtract(HALF).toPlainString());
    }

    private boolean isLegal(String value) {
        try {
            load(value);
            return true;
        } catch (Mistakes wrong) {
            return false;
        }
    }

    private Loaded load(String value) {
        return runs.load(settings(SearchRecord.settings(changes(), goal.key(), value)));
    }

    /** Parses settings, whose errors name the option. */
    List<Setting> settings(List<String> texts) {
        return texts.stream()
                .map(text -> Setting.parse("--over " + goal.over(), text))
                .toList();
    }

    /** Returns why the key has no effect, if reading the scenario shows that. */
    Optional<String> withoutEffect() {
        BigDecimal first = given.getFirst();
        String key = goal.key();
        return Stream.of(given.getLast(), first.multiply(BigDecimal.TWO), scale.half(first))
                .filter(other -> other.compareTo(first) != 0 && isLegal(scale.text(other)))
                .findFirst()
                .flatMap(other -> {
                    List<String> both = SearchRecord.settings(changes(), key, scale.text(first));
                    both.add("sweep." + key + "=[" + scale.text(first) + ", " + scale.text(other) + "]");
                    return runs.load(settings(both)).remarks().stream()
                            .filter(remark -> remark.kind() == Remark.Kind.NO_EFFECT)
                            .filter(remark ->
                                    remark.key().equals("sweep." + key) || (key + ".").startsWith(remark.key() + "."))
                            .findFirst();
                })
                .map(remark -> remark.key().replaceFirst("^sweep\\.", "") + " " + remark.what());
    }

    /** Tries values with a function that simulates one. */
    Bisection search(Function<String, Look> trying) {
        Bisection bisection = new Bisection(scale, value -> trying.apply(scale.text(value)));
        if (given.size() > 1) {
            bisection.within(given);
        } else {
            bisection.around(given.getFirst(), value -> isLegal(scale.text(value)));
        }
        return bisection;
    }

    Scale scale() {
        return scale;
    }

    Variant variant() {
        return variant;
    }

    /** Returns the values of the other swept keys as tables show them. */
    SortedMap<String, String> labels() {
        SortedMap<String, String> labels = new TreeMap<>(variant.settings());
        labels.remove(goal.key());
        return labels;
    }

    /** Returns the same as {@code key=value}. */
    List<String> changes() {
        return others.stream().map(Setting::text).toList();
    }

    /** Returns a value as a point of a sweep. */
    String point(String value) {
        return Stream.concat(
                        others.stream().map(each -> YamlPrinter.flow(each.path()) + ": " + each.yaml()),
                        Stream.of(YamlPrinter.flow(goal.key()) + ": " + value))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
