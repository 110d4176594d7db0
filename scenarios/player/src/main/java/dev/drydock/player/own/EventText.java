package dev.drydock.player.own;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.player.own.Outlook.Flight;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what a command has changed since the last step of a node. */
final class EventText {
    private EventText() {}

    /** Returns a sentence without its full stop; empty if links, messages and the time are as before. */
    static String of(List<String> command, Outlook before, Outlook now) {
        if (command.getFirst().equals("loss")) {
            return "The network now loses " + command.get(1) + " of the messages";
        }
        if (!now.cuts().equals(before.cuts())) {
            return links(command);
        }
        if (now.nanos() != before.nanos()) {
            return "Time passes";
        }
        if (now.messages().size() > before.messages().size()) {
            return "The network duplicates the message " + way(now.messages().getLast());
        }
        Set<Integer> left = now.messages().stream().map(Flight::id).collect(Collectors.toSet());
        List<Flight> lost = before.messages().stream()
                .filter(flight -> !left.contains(flight.id()))
                .toList();
        if (lost.isEmpty()) {
            return "";
        }
        if (lost.size() > 1) {
            return lost.size() + " messages are lost";
        }
        Envelope<?> one = lost.getFirst().envelope();
        String why = !command.getFirst().startsWith("deliver")
                ? ""
                : now.isCut(one.from().number(), one.to().number())
                        ? ", because the link is cut"
                        : ", because " + one.to() + " is down";
        return "The message " + way(lost.getFirst()) + " is lost" + why;
    }

    private static String way(Flight flight) {
        return "from " + flight.envelope().from() + " to " + flight.envelope().to();
    }

    private static String links(List<String> command) {
        List<String> nodes = command.subList(1, command.size());
        String named = nodes.isEmpty() ? "" : ListText.of(nodes, "and");
        return switch (command.getFirst()) {
            case "cut" -> "The link from " + nodes.get(0) + " to " + nodes.get(1) + " is cut";
            case "disconnect" -> "The link between " + named + " is cut";
            case "connect" ->
                nodes.size() == 1
                        ? "All links of " + named + " work again"
                        : "The link between " + named + " works again";
            case "heal", "mend" -> "All links work again";
            default -> named + " " + CountText.form(nodes.size(), "is", "are") + " cut off from all others";
        };
    }
}
