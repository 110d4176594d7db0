package dev.drydock.cli.check;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.OperationText;
import dev.drydock.check.cause.Places;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.ClientOperation;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.history.OperationDiagram;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.text.Visible;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Text output of {@link CheckCommand}: first the verdict, then the reason. */
record CheckText(Decision decision, int width, boolean wraps) {
    /** Introduces the violation that exists only under the other interpretation. */
    static final String OTHER_READING =
            "It would not be if a failed cas means that the object held another value (--failed-cas observed):";

    private static final int MAX_IN_ORDER = 20;
    private static final int MAX_IN_ORDER_LENGTH = 40;

    /** The verdict in one line, and notes on how the file was read. */
    String verdict() {
        return outcome() + String.join("", notes());
    }

    private List<String> notes() {
        return decision.notes().stream().map(this::paragraph).toList();
    }

    /**
     * Returns all of it for one screen, with the verdict last.
     *
     * @param pointer where all operations can be seen; may be empty
     */
    String shortly(Optional<Explained> why, String pointer, TextStyle style) {
        Screen screen = new Screen(style);
        Listing.of(screen, Need.ESSENTIAL, "", notes());
        if (why.isPresent() && decision.verdict() instanceof HistoryVerdict.NotLinearizable) {
            screen.add(Need.MAIN, diagram(why.get()));
            screen.add(Need.USEFUL, attempted(why.get()));
            screen.add(Need.ESSENTIAL, sentences(why.get())).last();
        } else {
            why.ifPresent(other ->
                    screen.add(Need.ESSENTIAL, otherReading(other).strip()).last(3));
        }
        screen.add(Need.ESSENTIAL, pointer);
        screen.add(Need.ESSENTIAL, outcome()).last(2);
        return screen.render();
    }

    private String outcome() {
        String name = Visible.of(decision.file().name());
        String operations = CountText.grouped(decision.history().operations().size(), "operation");
        String line = switch (decision.verdict()) {
            case HistoryVerdict.Linearizable yes ->
                String.format(
                        "%s: linearizable (%s on %s, model %s)",
                        name,
                        CountText.grouped(yes.operations(), "operation"),
                        CountText.grouped(yes.keys(), "object"),
                        decision.history().model());
            case HistoryVerdict.NotLinearizable no ->
                String.format(
                        "%s: not linearizable (%s, model %s)",
                        name, operations, decision.history().model());
            case HistoryVerdict.Undecided open ->
                String.format(
                        "%s: undecided (%s, model %s): %s",
                        name, operations, decision.history().model(), decision.why(open, onKey(open.key())));
        };
        return (wraps ? TextStyle.wrap(line, width, "") : line) + "\n";
    }

    /** Explains why the history is not linearizable. */
    String explanation(Explained why) {
        String attempted = attempted(why);
        return "\n" + sentences(why) + "\n" + diagram(why) + (attempted.isEmpty() ? "" : "\n" + attempted);
    }

    private String attempted(Explained why) {
        return why.orderWords().isEmpty() || why.order().isEmpty()
                ? ""
                : paragraph(why.orderWords() + order(why.order()) + ".");
    }

    private String diagram(Explained why) {
        StringBuilder text = new StringBuilder();
        if (!why.finished()) {
            text.append(paragraph("The search for the conflicting operations did not finish; these are the"
                    + " operations around the violation:"));
        }
        Places places = new FilePlaces(decision.history().source());
        text.append(new OperationDiagram(why.shown(), why.culprit(), places, Visible::of, width).text());
        return text.toString();
    }

    /** Explains the violation that exists if failed compare-and-sets count as observations. */
    String otherReading(Explained why) {
        return "\n" + paragraph(OTHER_READING) + sentences(why);
    }

    private String sentences(Explained why) {
        return paragraph(why.title() + onKey(why.key()) + ": " + why.sentence())
                + why.remedy().map(this::paragraph).orElse("");
    }

    private static String order(List<ClientOperation> order) {
        return order.stream()
                        .limit(MAX_IN_ORDER)
                        .map(operation -> ShortText.of(OperationText.of(operation), MAX_IN_ORDER_LENGTH))
                        .collect(Collectors.joining("; "))
                + (order.size() > MAX_IN_ORDER ? "; ..." : "");
    }

    private String onKey(String key) {
        return decision.history().isKeyed() ? " on key " + Visible.of(ShortText.of(key, MAX_IN_ORDER_LENGTH)) : "";
    }

    private String paragraph(String words) {
        String visible = Visible.of(words);
        return (wraps ? TextStyle.wrap(visible, width, "") : visible) + "\n";
    }
}
