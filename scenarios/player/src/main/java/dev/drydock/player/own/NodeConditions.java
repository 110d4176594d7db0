package dev.drydock.player.own;

import dev.drydock.check.schedule.PossibleCommands;
import dev.drydock.check.schedule.RealCommands;
import dev.drydock.check.schedule.Transcript;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.StateView.Entry;
import dev.drydock.protocol.StateView.Progress;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the conditions about one node. */
final class NodeConditions {
    private static final List<String> ROLES = Arrays.stream(Role.values())
            .map(role -> Transcript.word(role.name()))
            .toList();
    private static final List<String> WORDS = List.of("up", "down", "log", "has", "committed", "applied");

    private final NodeSource nodes;
    private final int node;
    private final String name;
    private final Supplier<StateView> view;
    private final Vocabulary vocabulary;

    NodeConditions(NodeSource nodes, int node, Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
        this.nodes = nodes;
        this.node = node;
        this.name = "n" + node;
        this.view = () -> nodes.view(node);
    }

    /** @param words those after the name of the node */
    Condition read(List<String> words) {
        if (words.isEmpty()) {
            throw new InputException("a condition must follow the node, such as " + name + " leader");
        }
        String first = words.getFirst();
        List<String> rest = words.subList(1, words.size());
        if (rest.isEmpty() && ROLES.contains(first)) {
            Optional<Role> wanted = Arrays.stream(Role.values())
                    .filter(role -> Transcript.word(role.name()).equals(first))
                    .findFirst();
            return is(article(first), () -> nodes.role(node).equals(wanted));
        }
        if (rest.isEmpty() && (first.equals("up") || first.equals("down"))) {
            return is(first, () -> nodes.isUp(node) == first.equals("up"));
        }
        List<String> facts =
                view.get().facts().stream().map(StateView.Fact::name).toList();
        String line = String.join(" ", words) + " ";
        return facts.stream()
                .filter(fact -> line.startsWith(fact + " ") && !meansWrite(fact, words))
                .max(Comparator.comparingInt(String::length))
                .map(fact -> fact(fact, words.subList(fact.split(" ").length, words.size())))
                .orElseGet(() -> ofLog(first, rest, facts));
    }

    /** Whether a word such as {@code committed} is about a write, although a fact that counts has the same name. */
    private boolean meansWrite(String fact, List<String> words) {
        return WORDS.contains(fact)
                && view.get().fact(fact).matches("[0-9]+")
                && (words.contains("slot") || !words.getLast().matches("[<>=!]*[0-9]+"));
    }

    /** Refuses a word for a decision where it is not a condition, and gives the form that is. */
    static void refuseChosen(String word) {
        if (word.matches("chosen|decided|learned|committed")) {
            throw new InputException(
                    "to say that a write is " + word + ", use 'any committed x=1' or 'n1 committed x=1 in slot 2'");
        }
    }

    /** Returns the slot in words such as {@code blue in slot 1}; empty if they name none. */
    private static String slot(List<String> words) {
        String place = String.join(" ", words.subList(1, words.size()));
        return place.matches("in slot (n[0-9]+\\.)?[1-9][0-9]*") ? words.getLast() : "";
    }

    private Condition is(String what, BooleanSupplier test) {
        return new Condition(name + " is " + what, name + " is not " + what, test, () -> name + " is " + role());
    }

    private static String article(String role) {
        return (role.equals("leader") ? "" : "a ") + role;
    }

    private String role() {
        return nodes.role(node)
                .map(role -> article(Transcript.word(role.name())))
                .orElse(nodes.isUp(node) ? "up" : "down");
    }

    private Condition fact(String fact, List<String> words) {
        Comparison wanted = Comparison.of(fact, words);
        if (view.get().fact(fact).matches("[0-9]+")) {
            wanted.numeric(fact);
        } else if (wanted.value().matches("(?i)n[0-9]+")) {
            PossibleCommands.requireNode(nodes.size(), wanted.value());
        }
        Supplier<String> value = () -> {
            String found = view.get().fact(fact);
            return found.isEmpty() ? "none" : found;
        };
        String subject = name + "'s " + (fact.contains(" ") && !fact.endsWith("index") ? "'" + fact + "'" : fact);
        return new Condition(
                subject + " is " + wanted,
                subject + " is not " + wanted,
                () -> wanted.accepts(value.get()),
                () -> subject + " is " + value.get());
    }

    private Condition ofLog(String first, List<String> rest, List<String> facts) {
        if (!WORDS.contains(first) || first.equals("up") || first.equals("down")) {
            if (!facts.contains(first)) {
                refuseChosen(first);
            }
            List<String> known = new ArrayList<>(ROLES);
            known.addAll(WORDS);
            known.addAll(facts);
            throw new InputException(
                    known.contains(first)
                            ? "nothing must follow '" + first + "'"
                            : "a node has no '" + first + "'" + Nearest.hint(first, known));
        }
        if (!first.equals("applied")
                && facts.equals(List.of("state"))
                && entries().isEmpty()) {
            throw new InputException("'" + first
                    + "' needs a log, but this protocol shows none; override Display.view, and return its entries");
        }
        if (rest.isEmpty()) {
            throw new InputException("'" + first + "' must be followed by "
                    + (first.equals("log") ? "the terms of the entries, or by 'empty'" : "a write, such as x=1"));
        }
        String slot = first.equals("has") || first.equals("committed") ? slot(rest) : "";
        String text = first.equals("log")
                ? String.join(" ", rest)
                : vocabulary.write(first, first.equals("applied") || !slot.isEmpty() ? rest.subList(0, 1) : rest);
        if (first.equals("log")
                && !(text.equals("empty") || rest.stream().allMatch(entry -> isTerm(entry) || vocabulary.has(entry)))) {
            throw new InputException(
                    "a log must be 'empty', or terms and the chapter's writes, such as 1 1 2:x=1 x=2; not '" + text
                            + "'");
        }
        return switch (first) {
            case "log" ->
                new Condition(
                        name + "'s log is " + text,
                        name + "'s log is not " + text,
                        () -> isLog(text.equals("empty") ? List.of() : rest),
                        this::log);
            case "has" ->
                new Condition(
                        name + " has " + text + in(slot),
                        name + " does not have " + text + in(slot),
                        () -> copies(text, slot).findAny().isPresent(),
                        this::log);
            case "committed" -> committed(text, slot);
            default -> applied(rest.getFirst(), rest.subList(1, rest.size()));
        };
    }

    private static String in(String slot) {
        return slot.isEmpty() ? "" : " in slot " + slot;
    }

    private Condition committed(String write, String slot) {
        BooleanSupplier holds = () -> copies(write, slot).anyMatch(NodeConditions::isCommitted);
        return new Condition(
                name + " knows that " + write + " is committed" + in(slot),
                name + " does not know that " + write + " is committed" + in(slot),
                holds,
                () -> copies(write, slot).findAny().isEmpty()
                        ? log()
                        : log() + ", with " + write + (holds.getAsBoolean() ? "" : " not") + " marked as committed");
    }

    /** @param slot empty for any */
    private Stream<Entry> copies(String write, String slot) {
        return entries().stream()
                .filter(entry -> (slot.isEmpty() || slot.equals(entry.label())) && shows(entry, write));
    }

    private Condition applied(String text, List<String> count) {
        Comparison wanted = Comparison.of("applied", count.isEmpty() ? List.of(">=", "1") : count)
                .numeric("applied " + text);
        IntSupplier times = nodes.applied(node, text);
        String often = count.isEmpty() ? "" : " " + times(wanted.toString());
        return new Condition(
                name + " has applied " + text + often,
                name + " has not applied " + text + often,
                () -> wanted.accepts(times.getAsInt()),
                () -> times.getAsInt() == 0
                        ? name + " has not applied " + text
                        : name + " has applied " + text + " " + times(Integer.toString(times.getAsInt())));
    }

    private static String times(String count) {
        return count.matches("(.* )?1") ? count.replace("1", "once") : count + " times";
    }

    /** A display may show the real command for a script's word as its {@code toString} does. */
    private static boolean shows(Entry entry, String write) {
        return entry.text().equals(write)
                || entry.text()
                        .equals(RealCommands.of(Replicated.WORDS.write(write)).toString());
    }

    private static boolean isCommitted(Entry entry) {
        return entry.progress() == Progress.COMMITTED || entry.progress() == Progress.APPLIED;
    }

    private List<Entry> entries() {
        return view.get().entries().stream()
                .filter(entry -> entry.progress() != Progress.EMPTY)
                .toList();
    }

    /** True if a word of a log begins with a term or ballot. */
    private static boolean isTerm(String word) {
        return word.matches("[0-9.]*(:.+)?");
    }

    /** Each word is a term, a write, or both as in {@code 2:x=1}. */
    private boolean isLog(List<String> words) {
        List<Entry> entries = entries();
        boolean same = entries.size() == words.size();
        for (int place = 0; same && place < words.size(); place++) {
            Entry entry = entries.get(place);
            same = words.get(place).equals(entry.epoch())
                    || (shows(entry, words.get(place)) && (entry.epoch().isEmpty() || !isTerm(words.get(place))))
                    || (words.get(place).startsWith(entry.epoch() + ":")
                            && shows(
                                    entry,
                                    words.get(place).substring(entry.epoch().length() + 1)));
        }
        return same;
    }

    private String log() {
        String entries = entries().stream()
                .map(entry -> entry.epoch() + (entry.text().equals("-") ? "" : ":" + entry.text()))
                .map(entry -> entry.replaceFirst("^:", "").replaceFirst(":n[0-9]+[, ].*", ":members"))
                .collect(Collectors.joining(" "));
        return name + "'s log is " + (entries.isEmpty() ? "empty" : entries);
    }
}
