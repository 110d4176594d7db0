package dev.drydock.check.schedule;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Makes a short schedule easier to read, in ways that are kept only if it still breaks its law. */
final class Simplifying {
    private static final List<String> PARTS = List.of("x", "y", "z");
    private static final int LETTERS = 23;

    private final Shortest shortest;

    Simplifying(Shortest shortest) {
        this.shortest = shortest;
    }

    /** Tries fewer nodes, fast disks, one start for all nodes, and short values. Returns whether anything is gone. */
    boolean simplify() {
        boolean simpler = false;
        while (dropNodes()) {
            simpler = true;
        }
        simpler |= dropSlowDisks();
        simpler |= startTogether();
        if (!rename(true, true) && !rename(true, false)) {
            rename(false, false);
        }
        return simpler;
    }

    /** Tries two nodes as well as one, because a majority of four is no smaller than one of five. */
    private boolean dropNodes() {
        int size = shortest.members() + shortest.spares();
        for (int node = size; node > 0; node--) {
            for (int other = node; other > 0 && !shortest.isSpent(); other--) {
                if (drop(new FewerNodes(node, other))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean drop(FewerNodes fewer) {
        int members = fewer.leftOf(shortest.members());
        int spares = fewer.leftOf(shortest.members() + shortest.spares()) - members;
        return members > 0 && shortest.acceptsChanged(members, spares, fewer.steps(shortest.steps()));
    }

    private boolean dropSlowDisks() {
        if (shortest.steps().stream().noneMatch(step -> Shrinking.isOfDisks(step.event()))) {
            return false;
        }
        return shortest.acceptsChanged(withoutDisks(shortest.steps()))
                || shortest.acceptsChanged(withoutDisks(shortest.byPosition()));
    }

    private static List<Step> withoutDisks(List<Step> steps) {
        return steps.stream()
                .filter(step -> !Shrinking.isOfDisks(step.event()) && !(step.event() instanceof Action.Sync))
                .toList();
    }

    /** Replaces the starts before anything else has happened by one for all nodes. */
    private boolean startTogether() {
        List<Step> steps = new ArrayList<>(shortest.byPosition());
        int first = !steps.isEmpty() && Shrinking.isOfDisks(steps.getFirst().event()) ? 1 : 0;
        int end = first;
        while (end < steps.size() && steps.get(end).event() instanceof Action.Start) {
            end++;
        }
        if (end - first < 2) {
            return false;
        }
        steps.set(first, steps.get(first).with(new Action.StartAll()));
        steps.subList(first + 1, end).clear();
        return shortest.acceptsChanged(steps);
    }

    /**
     * Numbers the clients from 1, as the script will.
     *
     * @param values whether they also write a, b, c ... to the parts x, y, z ...
     * @param onePart whether all use the same part, which then needs no name
     */
    private boolean rename(boolean values, boolean onePart) {
        List<ClientRequest> old = new ArrayList<>();
        List<ClientRequest> renamed = new ArrayList<>();
        List<String> parts = new ArrayList<>();
        List<String> texts = new ArrayList<>();
        UnaryOperator<Command> shorter = command -> {
            if (!values || !(command instanceof Word word)) {
                return command;
            }
            int part = onePart ? -1 : placeIn(parts, word.part());
            String name = part < 0 ? "" : part < PARTS.size() ? PARTS.get(part) : "k" + (part + 1);
            if (word.readOnly()) {
                return name.isEmpty() ? Word.read() : Word.read(name);
            }
            int text = placeIn(texts, word.text());
            return Word.write((name.isEmpty() ? "" : name + ":")
                    + (text < LETTERS ? String.valueOf((char) ('a' + text)) : "w" + (text + 1)));
        };
        List<Step> steps = new ArrayList<>();
        for (Step step : shortest.steps()) {
            if (step.event() instanceof Action.Ask(int node, ClientRequest request)) {
                int client = placeIn(old, request);
                if (client == renamed.size()) {
                    RequestId id = new RequestId(client + 1, request.command().readOnly() ? -1 : 1);
                    renamed.add(new ClientRequest(id, shorter.apply(request.command())));
                }
                steps.add(step.with(new Action.Ask(node, renamed.get(client))));
            } else {
                steps.add(step);
            }
        }
        return shortest.accepts(steps);
    }

    /** Returns the place of a value in a list, to which it is added if it is new. */
    private static <T> int placeIn(List<T> seen, T value) {
        if (!seen.contains(value)) {
            seen.add(value);
        }
        return seen.indexOf(value);
    }
}
