package dev.drydock.cli.bench;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * JMH's flags on the command line, parsed as JMH parses them: {@code -f 10}, {@code -f10}, {@code -f=10}, and the
 * prefix of a long name, such as {@code -jvmArgsApp}.
 */
final class BenchFlags {
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}) *(ns|us|ms|s|m|min|hr|day|)");

    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|[^\\s\"'])+");

    /** Kind of value that a flag takes. */
    private enum Value {
        NONE,
        TEXT,
        COUNT,
        COUNT_OR_ZERO,
        TIME
    }

    /** Flags for lists, for JMH's own results and for further warm-ups, which only a plain run of JMH uses. */
    static final List<String> OF_PLAIN_RUNS = List.of("l", "lp", "lprof", "lrf", "rf", "rff", "wf", "wmb");

    private static final Map<String, Value> KNOWN = known();

    private final List<String> words = new ArrayList<>();
    private final List<String> patterns = new ArrayList<>();
    private final List<Flag> flags = new ArrayList<>();

    /**
     * One flag as typed.
     *
     * @param name without the dash; as typed if JMH has no such flag
     * @param value empty if the flag takes none or none was given
     * @param words the command-line words of this flag and its value
     */
    record Flag(String name, Optional<String> value, List<String> words) {
        boolean isKnown() {
            return KNOWN.containsKey(name);
        }
    }

    private static Map<String, Value> known() {
        Map<String, Value> known = new TreeMap<>();
        List.of("l", "lp", "lprof", "lrf", "h").forEach(name -> known.put(name, Value.NONE));
        List.of(
                        "bm",
                        "e",
                        "foe",
                        "gc",
                        "jvm",
                        "jvmArgs",
                        "jvmArgsAppend",
                        "jvmArgsPrepend",
                        "o",
                        "p",
                        "prof",
                        "rf",
                        "rff",
                        "si",
                        "t",
                        "tg",
                        "tu",
                        "v",
                        "wm",
                        "wmb")
                .forEach(name -> known.put(name, Value.TEXT));
        List.of("bs", "i", "opi", "wbs").forEach(name -> known.put(name, Value.COUNT));
        List.of("f", "wf", "wi").forEach(name -> known.put(name, Value.COUNT_OR_ZERO));
        List.of("r", "to", "w").forEach(name -> known.put(name, Value.TIME));
        return known;
    }

    /** Returns true if JMH has a flag of exactly this name, without its dash. */
    static boolean isFlag(String name) {
        return KNOWN.containsKey(name);
    }

    void addPattern(String pattern) {
        words.add(pattern);
        patterns.add(pattern);
    }

    /** Adds the words after {@code --}, none of which is a flag. */
    void addLast(List<String> rest) {
        words.add("--");
        rest.forEach(this::addPattern);
    }

    /**
     * Adds a word that begins with one dash.
     *
     * @param next removes and returns the next word of the command line; empty at its end
     */
    void add(String word, Supplier<Optional<String>> next) {
        Flag flag = read(word, next);
        flags.add(flag);
        words.addAll(flag.words());
    }

    private static Flag read(String word, Supplier<Optional<String>> next) {
        int equals = word.indexOf('=');
        String typed = word.substring(1, equals < 0 ? word.length() : equals);
        Optional<String> name = named(typed);
        if (name.isPresent()) {
            boolean takes = KNOWN.get(name.get()) != Value.NONE;
            Optional<String> value = equals >= 0 ? Optional.of(word.substring(equals + 1)) : Optional.empty();
            List<String> words = new ArrayList<>(List.of(word));
            if (takes && value.isEmpty()) {
                value = next.get();
                value.ifPresent(words::add);
            }
            return new Flag(name.get(), value, List.copyOf(words));
        }
        String first = word.substring(1, 2);
        String rest = word.substring(2);
        boolean together =
                KNOWN.containsKey(first) && (rest.matches("\\d.*") || (first.equals("p") && rest.contains("=")));
        return together
                ? new Flag(first, Optional.of(rest), List.of(word))
                : new Flag(typed, Optional.empty(), List.of(word));
    }

    private static Optional<String> named(String typed) {
        if (KNOWN.containsKey(typed)) {
            return Optional.of(typed);
        }
        List<String> longer =
                KNOWN.keySet().stream().filter(name -> name.startsWith(typed)).toList();
        return longer.size() == 1 ? Optional.of(longer.getFirst()) : Optional.empty();
    }

    /** Last value given for a flag. */
    Optional<String> value(String name) {
        return flags.stream()
                .filter(flag -> flag.name().equals(name))
                .reduce((earlier, later) -> later)
                .flatMap(Flag::value);
    }

    /** All values of a flag that can be repeated, and takes lists with commas. */
    List<String> values(String name) {
        return flags.stream()
                .filter(flag -> flag.name().equals(name))
                .flatMap(flag -> Pattern.compile(",").splitAsStream(flag.value().orElseThrow()))
                .toList();
    }

    /** Names of the parameters that -p sets. */
    List<String> params() {
        return flags.stream()
                .filter(flag -> flag.name().equals("p"))
                .map(flag -> flag.value().orElseThrow().split("=", 2)[0])
                .toList();
    }

    Optional<Integer> count(String name) {
        return value(name).map(Integer::valueOf);
    }

    Optional<Duration> time(String name) {
        return value(name).map(BenchFlags::duration);
    }

    /** Value of a time flag in seconds, or the default. */
    double seconds(String name, double usual) {
        return time(name).map(time -> time.toNanos() / 1e9).orElse(usual);
    }

    boolean has(String... names) {
        return flags.stream().anyMatch(flag -> List.of(names).contains(flag.name()));
    }

    List<String> patterns() {
        return patterns;
    }

    /** All words as typed, which form JMH's command line. */
    List<String> words() {
        return words;
    }

    /** Names of the flags that are not among these. */
    List<String> others(List<String> names) {
        return flags.stream()
                .map(Flag::name)
                .filter(name -> !names.contains(name))
                .toList();
    }

    /** Options for the measured JVMs, separated by blanks as in JMH; quotes keep blanks within an option. */
    List<String> jvmArguments() {
        List<String> arguments = new ArrayList<>();
        for (String name : List.of("jvmArgsPrepend", "jvmArgs", "jvmArgsAppend")) {
            for (Flag flag : flags) {
                if (flag.name().equals(name)) {
                    Matcher words = WORD.matcher(flag.value().orElse(""));
                    while (words.find()) {
                        arguments.add(words.group().replaceAll("[\"']", ""));
                    }
                }
            }
        }
        return arguments;
    }

    /** Returns the flags that change what is measured, in one spelling and order. */
    String ofWork(String... overridden) {
        return Stream.of(
                        Stream.of("t", "tg", "bs", "opi", "i", "r", "wi", "w", "wbs", "gc", "si", "to")
                                .filter(name -> !List.of(overridden).contains(name))
                                .flatMap(name -> value(name).map(value -> "-" + name + " " + value).stream()),
                        values("prof").stream()
                                .map(profiler -> "-prof#" + checksum(profiler))
                                .sorted(),
                        jvmArguments().stream().map(BenchFlags::shareable).sorted())
                .flatMap(Function.identity())
                .collect(Collectors.joining(" "));
    }

    /** Paths, commands and secrets are not for a shared file, so they become a checksum. That of a property is too short to guess it. */
    private static String shareable(String option) {
        if (!option.startsWith("-X")) {
            return "-jvmArgs#" + checksum(option);
        }
        return option.matches("[\\w:+=.-]*") ? option : "-X#" + Integer.toHexString(option.hashCode());
    }

    private static String checksum(String option) {
        return HexFormat.of().toHexDigits((short) option.hashCode());
    }

    /** All flags as typed, except these. */
    List<String> without(String... names) {
        return flags.stream()
                .filter(flag -> !List.of(names).contains(flag.name()))
                .flatMap(flag -> flag.words().stream())
                .toList();
    }

    /** Rejects unknown flags and invalid values. Called for comparisons only; otherwise JMH checks its flags itself. */
    void check() {
        for (Flag flag : flags) {
            if (!flag.isKnown()) {
                throw new InputException("JMH has no flag '-" + flag.name() + "'" + hint("-" + flag.name()));
            }
            check(flag, KNOWN.get(flag.name()));
        }
    }

    private static String hint(String typed) {
        List<String> names = KNOWN.keySet().stream().map(name -> "-" + name).toList();
        // By edit distance -profiler is far from -prof, but it begins with it.
        return names.stream()
                .filter(name -> name.length() > 3 && typed.startsWith(name))
                .findFirst()
                .or(() -> Nearest.to(typed, names))
                .map(near -> "; did you mean '" + near + "'?")
                .orElse("; it has " + String.join(", ", names));
    }

    private static void check(Flag flag, Value takes) {
        if (takes == Value.NONE) {
            return;
        }
        String value = flag.value().orElseThrow(() -> new InputException("-" + flag.name() + " needs a value"));
        String must = switch (takes) {
            case COUNT -> isCount(value, 1) ? "" : "a whole number, at least 1";
            case COUNT_OR_ZERO -> isCount(value, 0) ? "" : "a whole number, at least 0";
            case TIME -> TIME.matcher(value).matches() ? "" : "a time such as 20ms or 1s";
            default -> "";
        };
        if (flag.name().equals("p") && !value.matches("(?s)[^=]+=.*")) {
            must = "a parameter and its values, such as size=10,1000";
        }
        if (flag.name().equals("t") && !value.equals("max") && !isCount(value, 1)) {
            must = "a number of threads, at least 1, or max";
        }
        if (!must.isEmpty()) {
            throw new InputException("-" + flag.name() + " must be " + must + ", not '" + value + "'");
        }
    }

    private static boolean isCount(String value, int least) {
        return value.matches("\\d{1,9}") && Integer.parseInt(value) >= least;
    }

    private static Duration duration(String value) {
        Matcher time = TIME.matcher(value);
        if (!time.matches()) {
            throw new IllegalArgumentException(value);
        }
        long number = Long.parseLong(time.group(1));
        return switch (time.group(2)) {
            case "ns" -> Duration.ofNanos(number);
            case "us" -> Duration.ofNanos(1_000 * number);
            case "ms" -> Duration.ofMillis(number);
            case "m", "min" -> Duration.ofMinutes(number);
            case "hr" -> Duration.ofHours(number);
            case "day" -> Duration.ofDays(number);
            default -> Duration.ofSeconds(number);
        };
    }
}
