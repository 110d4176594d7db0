package dev.drydock.player.own;

import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PossibleCommands;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.ListText;
import dev.drydock.scenario.text.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Reads the conditions of {@code expect} and of goals; {@code docs/stories.md} lists them. */
final class Conditions {
    private final Group<?, ?> group;
    private final Views<?, ?, ?> views;
    private final Vocabulary vocabulary;
    private final ClientConditions clients;
    private final Supplier<Optional<String>> obstacle;

    /** @param obstacle says why the group makes no progress from now on; empty if it does */
    Conditions(
            Group<?, ?> group,
            Views<?, ?, ?> views,
            ClientCalls calls,
            Vocabulary vocabulary,
            Supplier<Optional<String>> obstacle) {
        this.obstacle = obstacle;
        this.group = group;
        this.views = views;
        this.vocabulary = vocabulary;
        this.clients = new ClientConditions(group, calls, vocabulary);
    }

    /** Where a condition is used: in {@code expect}, or in a goal, where only reads count that began after a frame. */
    private record Use(boolean isFinal, IntSupplier since) {}

    /**
     * Reads a condition that must hold now.
     *
     * @throws InputException if it is invalid, or names something that this group does not have
     */
    Condition ofExpectation(String text) {
        return read(text, new Use(true, () -> -1));
    }

    /**
     * Reads a condition of a goal; see {@link #ofExpectation}.
     *
     * @param since returns the frame after which a read must have begun to count
     */
    Condition ofGoal(String text, IntSupplier since) {
        return read(text, new Use(false, since));
    }

    private Condition read(String text, Use use) {
        return new ConditionText(views, vocabulary).read(text, (first, rest) -> switch (first) {
            case "message" -> message(rest);
            case "client" -> clients.client(rest, use.isFinal());
            case "acknowledged" -> clients.acknowledged(rest);
            case "read" -> clients.read(rest, use.since());
            case "progress" -> progress(rest, use);
            default -> broken(String.join(" ", rest));
        });
    }

    private Condition progress(List<String> words, Use use) {
        if (!words.isEmpty()) {
            throw new InputException("nothing must follow 'progress'");
        }
        if (!use.isFinal()) {
            throw new InputException("'progress' can only follow 'expect'; in a goal, name a write: acknowledged x=1");
        }
        Optional<String> stuck = obstacle.get();
        return new Condition(
                "the group makes progress",
                "the group makes no progress",
                stuck::isEmpty,
                () -> stuck.orElse("a new write is acknowledged once the faults end"));
    }

    /** The words after the two nodes must all be in the text of the message. */
    private Condition message(List<String> words) {
        if (words.size() < 2) {
            throw new InputException("'message' must name a sender and a receiver, such as message n1 n2 RequestVote");
        }
        int from = PossibleCommands.requireNode(group.size(), words.get(0));
        int to = PossibleCommands.requireNode(group.size(), words.get(1));
        List<String> wanted = words.subList(2, words.size());
        Supplier<List<String>> texts = () -> group.messages().stream()
                .filter(each -> each.from().number() == from && each.to().number() == to)
                .map(views::text)
                .toList();
        checkSpelling(wanted, texts.get());
        String way = " from n" + from + " to n" + to;
        String what =
                " message" + (wanted.isEmpty() ? "" : " '" + String.join(" ", wanted) + "'") + " is in flight" + way;
        return new Condition(
                "a" + what,
                "no" + what,
                () -> texts.get().stream().anyMatch(text -> tokens(text).containsAll(wanted)),
                () -> texts.get().isEmpty()
                        ? "nothing is in flight" + way
                        : ListText.of(
                                        texts.get().stream()
                                                .map(text -> "'" + text + "'")
                                                .toList(),
                                        "and") + (texts.get().size() == 1 ? " is" : " are") + " in flight" + way);
    }

    private static List<String> tokens(String text) {
        return List.of(text.split("[\\s\\[\\](),]+"));
    }

    /** Refuses a word that no message in flight has, but one has nearly: its negation would hold by accident. */
    private static void checkSpelling(List<String> wanted, List<String> texts) {
        List<String> found =
                texts.stream().flatMap(text -> tokens(text).stream()).toList();
        for (String word : wanted) {
            found.stream()
                    .filter(token ->
                            token.equalsIgnoreCase(word) ? !found.contains(word) : token.startsWith(word + "="))
                    .findFirst()
                    .ifPresent(near -> {
                        throw new InputException("messages have no word '" + word + "'; did you mean '" + near + "'?");
                    });
        }
    }

    /** @param given the name of a law; empty for any */
    private Condition broken(String given) {
        List<String> laws = views.laws();
        String law = given.isEmpty()
                ? ""
                : laws.stream()
                        .filter(given::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> new InputException(
                                "there is no invariant '" + given + "'" + Nearest.hint(given, laws)));
        Supplier<List<String>> broken =
                () -> group.breaches().stream().map(Breach::law).distinct().toList();
        return new Condition(
                (law.isEmpty() ? "an invariant" : law) + " is broken",
                law.isEmpty() ? "no invariant is broken" : law + " is not broken",
                () -> law.isEmpty() ? !group.isSound() : broken.get().contains(law),
                () -> group.isSound() ? "no invariant is broken" : "broken: " + String.join(", ", broken.get()));
    }
}
