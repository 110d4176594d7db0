package dev.drydock.imports.haproxy;

import dev.drydock.imports.draft.Ignored;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows {@code .if}, {@code .elif}, {@code .else} and {@code .endif} (section 2.4 of the manual). */
final class Conditions {
    /** The variable by which users name their version of HAProxy. */
    static final String BRANCH = "HAPROXY_BRANCH";

    private static final String ASSUMED_BRANCH = "3.2";
    private static final int LONGEST = 500;
    private static final Pattern TERM = Pattern.compile("-?(\\d+)|([a-z_]+)\\(([^,)]*+),?([^)]*+)\\)");

    private final Map<String, String> variables;
    private final List<Ignored> ignored;
    private final Deque<Block> open = new ArrayDeque<>();
    private String rest = "";
    private boolean assumed;

    /** An open branch; {@code done} if no later one may be taken. */
    private record Block(Line line, boolean taken, boolean done) {}

    Conditions(Map<String, String> variables, List<Ignored> ignored) {
        this.variables = variables;
        this.ignored = ignored;
    }

    static boolean isAtLeast(Map<String, String> variables, String version) {
        return Arrays.compare(numbers(variables.getOrDefault(BRANCH, ASSUMED_BRANCH)), numbers(version)) >= 0;
    }

    private static int[] numbers(String version) {
        return Arrays.copyOf(
                Arrays.stream(version.split("[.-]", -1))
                        .takeWhile(part -> part.matches("\\d{1,6}"))
                        .mapToInt(Integer::parseInt)
                        .toArray(),
                3);
    }

    /** Takes the next line, and returns true if it is a directive that applies. */
    boolean applies(Line line) {
        boolean active = open.isEmpty() || open.peek().taken();
        switch (line.name()) {
            case ".if" -> branch(line, !active);
            case ".elif", ".else", ".endif" -> {
                boolean ends = line.name().equals(".endif");
                Block before = open.poll();
                if (before == null || (!ends && before.line().name().equals(".else"))) {
                    throw line.needs("an .if of its own before it");
                } else if (!ends) {
                    branch(line, before.done());
                }
            }
            case ".alert" -> {
                if (active) {
                    throw line.place()
                            .error(
                                    "HAProxy would stop at this .alert; set the variables of its condition with --env NAME=VALUE");
                }
            }
            default -> {
                return active && !List.of(".diag", ".notice", ".warning").contains(line.name());
            }
        }
        return false;
    }

    void endFile() {
        if (!open.isEmpty()) {
            throw open.peek().line().needs("an .endif in the same file");
        }
    }

    private void branch(Line line, boolean done) {
        boolean taken = !done && (line.name().equals(".else") || holds(line));
        open.push(new Block(line, taken, done || taken));
    }

    private boolean holds(Line line) {
        rest = String.join(" ", line.arguments()).strip();
        assumed = line.lacksVariable();
        boolean holds = !rest.isEmpty() && rest.length() <= LONGEST && either(line);
        require(rest.isEmpty(), line);
        if (assumed) {
            ignored.add(new Ignored(line.name(), line.place(), "assumed " + holds));
        }
        return holds;
    }

    private boolean either(Line line) {
        boolean all = term(line);
        while (skips("&&")) {
            all &= term(line);
        }
        return (skips("||") && either(line)) || all;
    }

    private boolean term(Line line) {
        if (skips("!")) {
            return !term(line);
        } else if (skips("(")) {
            boolean holds = either(line);
            require(skips(")"), line);
            return holds;
        }
        Matcher term = TERM.matcher(rest);
        require(term.lookingAt() && skips(term.group()), line);
        return term.group(1) == null
                ? predicate(term.group(2), term.group(3), term.group(4))
                : !term.group(1).matches("0+");
    }

    private boolean predicate(String name, String first, String second) {
        return switch (name) {
            case "streq" -> first.equals(second);
            case "strneq" -> !first.equals(second);
            case "strstr" -> first.contains(second);
            case "defined" -> {
                assumed |= !variables.containsKey(first);
                yield variables.containsKey(first);
            }
            case "version_atleast", "version_before" -> {
                assumed |= !variables.containsKey(BRANCH);
                yield isAtLeast(variables, first) == name.equals("version_atleast");
            }
            default -> {
                // The others ask how HAProxy was built.
                assumed = true;
                yield !name.endsWith("_before");
            }
        };
    }

    private boolean skips(String token) {
        boolean found = rest.startsWith(token);
        rest = found ? rest.substring(token.length()).strip() : rest;
        return found;
    }

    private static void require(boolean valid, Line line) {
        if (!valid) {
            throw line.needs("a condition such as defined(NAME), of at most " + LONGEST + " characters");
        }
    }
}
