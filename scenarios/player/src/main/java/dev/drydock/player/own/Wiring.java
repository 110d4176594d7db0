package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PossibleCommands;
import dev.drydock.player.own.Outlook.Cut;
import java.util.ArrayList;
import java.util.List;

/** The commands of plays that cut and restore several links at once. */
final class Wiring {
    private Wiring() {}

    /** Returns the links that are cut. */
    static List<Cut> cuts(Group<?, ?> group) {
        List<Cut> cuts = new ArrayList<>();
        for (int from = 1; from <= group.size(); from++) {
            for (int to = 1; to <= group.size(); to++) {
                if (from != to && group.isCut(from, to)) {
                    cuts.add(new Cut(from, to));
                }
            }
        }
        return cuts;
    }

    /** Performs {@code disconnect}, {@code connect} or {@code partition}. */
    static void perform(Group<?, ?> group, List<String> command) {
        List<Integer> named = command.stream()
                .skip(1)
                .map(word -> PossibleCommands.requireNode(group.size(), word))
                .toList();
        switch (command.getFirst()) {
            case "disconnect" -> disconnect(group, named.get(0), named.get(1));
            case "connect" -> {
                List<Cut> cuts = cuts(group);
                cuts.removeIf(cut -> List.of(cut.from(), cut.to()).containsAll(named));
                group.mend();
                cuts.forEach(cut -> group.cut(cut.from(), cut.to()));
            }
            default -> {
                for (int other = 1; other <= group.size(); other++) {
                    for (int node : named.contains(other) ? List.<Integer>of() : named) {
                        disconnect(group, node, other);
                    }
                }
            }
        }
    }

    private static void disconnect(Group<?, ?> group, int one, int other) {
        group.cut(one, other);
        group.cut(other, one);
    }
}
