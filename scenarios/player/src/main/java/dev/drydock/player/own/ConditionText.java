package dev.drydock.player.own;

import dev.drydock.check.schedule.PossibleCommands;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Role;
import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads a condition: its parts, their negations, and those that are about nodes. {@code docs/stories.md} lists all. */
final class ConditionText {
    private static final List<String> WORDS =
            List.of("any", "all", "not", "leaders", "message", "client", "acknowledged", "read", "broken", "progress");
    private static final int MOST_PARTS = 20;

    private final NodeSource nodes;
    private final Vocabulary vocabulary;

    /** Reads the parts that are about messages, clients and laws. */
    interface Others {
        Condition read(String first, List<String> rest);
    }

    ConditionText(NodeSource nodes, Vocabulary vocabulary) {
        this.nodes = nodes;
        this.vocabulary = vocabulary;
    }

    /** @throws InputException if it is invalid, or names something that the nodes do not have */
    Condition read(String text, Others others) {
        for (String word : text.split(" +", -1)) {
            if (word.matches("(?i)or|&&?|\\|\\|?|#.*") || (word.equalsIgnoreCase("and") && !word.equals("and"))) {
                throw new InputException("a condition has only 'not' and 'and', and no comment; not '" + word + "'");
            }
        }
        String[] parts = text.strip().split(" +and +", -1);
        if (parts.length > MOST_PARTS) {
            throw new InputException("a condition must have at most " + MOST_PARTS + " parts, not " + parts.length);
        }
        List<Condition> all = new ArrayList<>();
        for (String part : parts) {
            List<String> words = Arrays.asList(part.split(" +"));
            boolean not = words.getFirst().equals("not");
            all.add(not ? one(words.subList(1, words.size()), others).not() : one(words, others));
        }
        return Condition.all(all);
    }

    private Condition one(List<String> words, Others others) {
        String first = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.subList(Math.min(1, words.size()), words.size());
        return switch (first) {
            case "any", "all" -> ofSome(first.equals("all"), rest);
            case "leaders" -> leaders(Comparison.of(first, rest).numeric(first));
            case "message", "client", "acknowledged", "read", "broken", "progress" -> others.read(first, rest);
            default -> {
                NodeConditions.refuseChosen(first);
                if (PossibleCommands.node(first) == 0) {
                    throw new InputException("a condition must begin with a node such as n1, or with "
                            + Nearest.oneOf(WORDS) + (first.isEmpty() ? "" : "; not '" + first + "'"));
                }
                yield of(PossibleCommands.requireNode(nodes.size(), first), rest);
            }
        };
    }

    private Condition of(int node, List<String> words) {
        return new NodeConditions(nodes, node, vocabulary).read(words);
    }

    private Condition ofSome(boolean all, List<String> words) {
        List<Condition> each = IntStream.rangeClosed(1, nodes.size())
                .mapToObj(node -> of(node, words))
                .toList();
        String claim = each.getFirst().claim().substring("n1".length());
        return new Condition(
                (all ? "every node" : "some node") + claim,
                (all ? "not every node" : "no node") + claim,
                () -> all ? !Condition.anyIs(false, each) : Condition.anyIs(true, each),
                () -> each.stream().map(one -> one.actual().get()).collect(Collectors.joining("; ")));
    }

    private Condition leaders(Comparison wanted) {
        return new Condition(
                leading(wanted.toString()),
                "it is not so that " + leading(wanted.toString()),
                () -> wanted.accepts(leaders()),
                () -> leading(Integer.toString(leaders())));
    }

    private int leaders() {
        int count = 0;
        for (int node = 1; node <= nodes.size(); node++) {
            count += nodes.role(node).orElse(null) == Role.LEADER ? 1 : 0;
        }
        return count;
    }

    private static String leading(String count) {
        return (count.equals("0") ? "no node acts" : count + (count.matches("(.* )?1") ? " node acts" : " nodes act"))
                + " as leader";
    }
}
