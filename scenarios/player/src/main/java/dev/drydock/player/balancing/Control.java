package dev.drydock.player.balancing;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A slider or a list with which the reader sets one key of the scenario.
 *
 * @param key its whole path; {@link #VARIANTS} for the list of the scenario's own variants
 * @param left the number of the chosen option, from 0
 * @param right the same for the right side; it only differs while this control is compared
 */
record Control(String name, String key, boolean slider, List<Option> options, int left, int right) {
    static final String VARIANTS = "";

    /** The value of an option that leaves its key as the scenario has it. */
    static final String UNCHANGED = "unchanged";

    private static final int MOST_OPTIONS = 101;
    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,6})?)([a-z%/]*)");

    /** A value as people see it, and as the scenario gets it. */
    record Option(String label, String yaml) {}

    Control {
        options = List.copyOf(options);
    }

    static Control choice(String name, String key) {
        return new Control(name, key, false, List.of(), 0, 0);
    }

    static Control slider(String name, String key, String from, String to, String by) {
        String unit = amount(by).group(2);
        if (!amount(from).group(2).equals(unit) || !amount(to).group(2).equals(unit)) {
            throw new InputException("the ends and the step of a slider must have the same unit, not " + from + ", "
                    + to + " and " + by);
        }
        BigDecimal step = new BigDecimal(amount(by).group(1));
        BigDecimal last = new BigDecimal(amount(to).group(1));
        List<Option> options = new ArrayList<>();
        for (BigDecimal value = new BigDecimal(amount(from).group(1));
                value.compareTo(last) <= 0 && options.size() <= MOST_OPTIONS;
                value = value.add(step)) {
            String text = plain(value) + unit;
            options.add(new Option(text, text));
        }
        if (options.size() < 2 || options.size() > MOST_OPTIONS) {
            throw new InputException("a slider must have 2 to " + MOST_OPTIONS + " positions, and " + from + " to " + to
                    + " by " + by + " gives " + (options.size() < 2 ? "fewer" : "more"));
        }
        return new Control(name, key, true, options, 0, 0);
    }

    private static String plain(BigDecimal value) {
        String text = value.toPlainString();
        return text.contains(".") ? text.replaceFirst("\\.?0*$", "") : text;
    }

    private static Matcher amount(String word) {
        Matcher amount = AMOUNT.matcher(word);
        if (!amount.matches()) {
            throw new InputException("a slider needs numbers such as 3, 50% or 200ms, not '" + word + "'");
        }
        return amount;
    }

    Control with(Option option) {
        if (labels().contains(option.label())) {
            throw new InputException(name + " already has an option '" + option.label() + "'");
        }
        List<Option> more = new ArrayList<>(options);
        more.add(option);
        return new Control(name, key, slider, more, left, right);
    }

    Control at(int onLeft, int onRight) {
        return new Control(name, key, slider, options, onLeft, onRight);
    }

    List<String> labels() {
        return options.stream().map(Option::label).toList();
    }

    int chosen(int side) {
        return side == 0 ? left : right;
    }

    String label(int side) {
        return options.get(chosen(side)).label();
    }

    /** Returns the value of one side as the scenario gets it. */
    String yaml(int side) {
        return options.isEmpty() ? UNCHANGED : options.get(chosen(side)).yaml();
    }

    /** Returns the number of the option with this label. */
    int find(String label) {
        List<String> labels = labels();
        if (labels.contains(label)) {
            return labels.indexOf(label);
        }
        String offered = labels.size() > 4 && slider
                ? "one of " + labels.get(0) + ", " + labels.get(1) + " ... " + labels.getLast()
                : Nearest.oneOf(labels);
        throw new InputException(
                labels.isEmpty()
                        ? name + " must have options first, such as $ option random"
                        : name + " must be " + offered + ", not '" + label + "'");
    }
}
