package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Dice;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Samples;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.hash.Shuffle;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws a protocol's options and the size of its group from a seed, since bugs hide where options meet. The values come from
 * the record of options, so a new option needs no edit here: all of a boolean or an enum, the default and small ones of a
 * number or a time, and those of {@link Samples}.
 *
 * @param <O> the options
 */
public final class OptionSpace<O extends Record> {
    private static final String MEMBERS = "members";
    private static final List<Object> SIZES = List.of(3, 1, 2, 4, 5, 6, 7);

    /** A time for an option whose default is 0. */
    private static final Duration SHORT_TIME = Duration.ofMillis(20);

    /** Options and a number of members that the provider accepts. */
    public record Drawn<O extends Record>(O options, int members) {}

    /** Two options, or an option and the number of members, each with a value. */
    public record Pair(String first, Object firstValue, String second, Object secondValue) {}

    private final ProtocolProvider<?, ?, O> provider;

    /** Those of the options, and last that of the group's size. */
    private final List<String> names = new ArrayList<>();

    /** The values of each, beginning with the default. */
    private final List<List<Object>> values = new ArrayList<>();

    /** @throws IllegalArgumentException if only one value of an option is known */
    public OptionSpace(ProtocolProvider<?, ?, O> provider) {
        this.provider = provider;
        Object[] defaults = Records.values(provider.defaults());
        RecordComponent[] options = provider.defaults().getClass().getRecordComponents();
        for (int place = 0; place < options.length; place++) {
            names.add(Bounds.name(options[place]));
            values.add(Stream.concat(Stream.of(defaults[place]), others(options[place], defaults[place]))
                    .distinct()
                    .toList());
            if (values.getLast().size() < 2) {
                throw new IllegalArgumentException("the option " + names.getLast()
                        + " must have a second value to try, but has only its default; add @Samples");
            }
        }
        names.add(MEMBERS);
        values.add(SIZES);
    }

    private static Stream<?> others(RecordComponent option, Object usual) {
        Samples samples = option.getAnnotation(Samples.class);
        if (samples != null) {
            return Stream.of(samples.value()).map(text -> usual instanceof Integer ? Integer.valueOf(text) : text);
        }
        return switch (usual) {
            case Boolean on -> Stream.of(!on);
            case Enum<?> constant -> Stream.of(constant.getDeclaringClass().getEnumConstants());
            case Integer number -> Stream.of(0, 1, 3);
            case Long number -> Stream.of(0L, 1L, 3L);
            case Double number -> Stream.of(0.0, number / 2, 1.0);
            case Duration time -> Stream.of(time.isZero() ? SHORT_TIME : time.dividedBy(2));
            case TimeRange(long min, long max) -> Stream.of(new TimeRange(min, min + (max - min) / 4));
            default -> Stream.empty();
        };
    }

    /** Draws options. It changes one after the other in random order, unless the provider refuses the result. */
    public Drawn<O> draw(long seed) {
        Dice dice = new Dice(seed);
        Object[] chosen = defaults();
        // Twice, because one value may be valid only after another has changed.
        for (int pass = 0; pass < 2; pass++) {
            for (int place :
                    Shuffle.of(IntStream.range(0, chosen.length).boxed().toList(), dice::below)) {
                Object[] changed = with(
                        chosen,
                        place,
                        values.get(place).get(dice.below(values.get(place).size())));
                chosen = accepted(changed).isPresent() ? changed : chosen;
            }
        }
        return accepted(chosen).orElseThrow();
    }

    /** Returns the pairs of values in a draw. */
    public List<Pair> pairsOf(Drawn<O> drawn) {
        Object[] chosen =
                with(Arrays.copyOf(Records.values(drawn.options()), names.size()), names.size() - 1, drawn.members());
        List<Pair> pairs = new ArrayList<>();
        for (int first = 0; first < chosen.length; first++) {
            for (int second = first + 1; second < chosen.length; second++) {
                pairs.add(new Pair(names.get(first), chosen[first], names.get(second), chosen[second]));
            }
        }
        return pairs;
    }

    /** Returns the pairs of values that the provider accepts, if need be with another size and one other option changed. */
    public Set<Pair> validPairs() {
        Set<Pair> valid = new LinkedHashSet<>();
        for (int first = 0; first < names.size(); first++) {
            for (int second = first + 1; second < names.size(); second++) {
                for (Object one : values.get(first)) {
                    for (Object other : values.get(second)) {
                        if (canComplete(with(with(defaults(), first, one), second, other), first, second)) {
                            valid.add(new Pair(names.get(first), one, names.get(second), other));
                        }
                    }
                }
            }
        }
        return valid;
    }

    private boolean canComplete(Object[] chosen, int first, int second) {
        int size = chosen.length - 1;
        for (Object members : second == size ? List.of(chosen[size]) : SIZES) {
            Object[] sized = with(chosen, size, members);
            if (accepted(sized).isPresent()
                    || IntStream.range(0, size)
                            .filter(third -> third != first && third != second)
                            .anyMatch(third -> values.get(third).stream()
                                    .anyMatch(value ->
                                            accepted(with(sized, third, value)).isPresent()))) {
                return true;
            }
        }
        return false;
    }

    private Object[] defaults() {
        return values.stream().map(List::getFirst).toArray();
    }

    private static Object[] with(Object[] chosen, int place, Object value) {
        Object[] changed = chosen.clone();
        changed[place] = value;
        return changed;
    }

    private Optional<Drawn<O>> accepted(Object[] chosen) {
        int members = (Integer) chosen[chosen.length - 1];
        try {
            O options = Records.with(provider.defaults(), Arrays.copyOf(chosen, chosen.length - 1));
            provider.check(options, members);
            return Optional.of(new Drawn<>(options, members));
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }
}
