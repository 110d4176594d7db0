package dev.drydock.report.history;

import dev.drydock.check.OperationText;
import dev.drydock.check.cause.Places;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.Conflict;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Lists operations one below the other with a bar each from invocation to completion. Time runs from left to right;
 * only the order of the events is accurate, not the distances.
 *
 * @param marked operation with an arrow in front
 * @param visible makes values safe to print
 * @param width maximum length of a line
 */
public record OperationDiagram(
        List<? extends ClientOperation> operations,
        ClientOperation marked,
        Places places,
        UnaryOperator<String> visible,
        int width) {
    private static final int MAX_ROWS = 40;
    private static final int MAX_STEP_LENGTH = 4;
    private static final int MIN_BAR = 24;
    private static final int BETWEEN = 7;

    /** Shows why the history of a trial is not linearizable. */
    public static OperationDiagram of(Conflict conflict, TextStyle style) {
        return new OperationDiagram(
                conflict.operations(),
                conflict.operations().get(conflict.culprit()),
                Places.TIMES,
                style::shown,
                style.width());
    }

    /** Returns the lines of the diagram, each with a line break. */
    public String text() {
        List<ClientOperation> shown = operations.size() <= MAX_ROWS ? List.copyOf(operations) : rows();
        List<Long> times = times(shown);
        String lineTitle = shown.stream().allMatch(operation -> line(operation).isEmpty())
                ? ""
                : places.unit().word();
        int line = widest(shown.stream().map(this::line), lineTitle);
        int process = widest(shown.stream().map(places::clientOf), places.client());
        int room = width - BETWEEN - line - process;
        int longest = Math.max("operation".length(), room - Math.max(MIN_BAR, times.size() + 1));
        int action = widest(shown.stream().map(operation -> action(operation, longest)), "operation");
        int step = Math.clamp((room - action) / Math.max(1, times.size()), 1, MAX_STEP_LENGTH);
        Widths widths = new Widths(line, process, action);
        StringBuilder text = new StringBuilder();
        text.append(widths.row(" ", lineTitle, places.client(), "operation", "time ->"));
        for (ClientOperation operation : shown) {
            text.append(widths.row(
                    operation.equals(marked) ? ">" : " ",
                    line(operation),
                    places.clientOf(operation),
                    action(operation, longest),
                    bar(operation, times, step)));
        }
        if (shown.size() < operations.size()) {
            text.append(String.format(Locale.ROOT, "  ... and %,d more\n", operations.size() - shown.size()));
        }
        return text.toString();
    }

    /** Operations to show: the last ones, including the marked one. */
    private List<ClientOperation> rows() {
        List<ClientOperation> rows =
                new ArrayList<>(operations.subList(operations.size() - MAX_ROWS, operations.size()));
        if (!rows.contains(marked)) {
            rows.set(0, marked);
        }
        return rows;
    }

    private String line(ClientOperation operation) {
        return places.line(operation).isPresent()
                ? Integer.toString(places.line(operation).getAsInt())
                : "";
    }

    private String action(ClientOperation operation, int longest) {
        return ShortText.of(visible.apply(OperationText.of(operation)), longest);
    }

    private static List<Long> times(List<ClientOperation> shown) {
        return shown.stream()
                .flatMap(operation -> Stream.of(operation.invokedNanos(), operation.completedNanos()))
                .filter(time -> time != Long.MAX_VALUE)
                .sorted()
                .distinct()
                .toList();
    }

    private static String bar(ClientOperation operation, List<Long> times, int step) {
        int from = times.indexOf(operation.invokedNanos()) * step;
        boolean open = operation.completedNanos() == Long.MAX_VALUE;
        int to = open ? times.size() * step : times.indexOf(operation.completedNanos()) * step;
        String line = "-".repeat(Math.max(0, to - from - 1));
        return " ".repeat(from) + "|" + line + (open ? ">" : to > from ? "|" : "");
    }

    private static int widest(Stream<String> texts, String heading) {
        return Math.max(heading.length(), texts.mapToInt(String::length).max().orElse(0));
    }

    /** Widths of the columns. */
    private record Widths(int line, int process, int action) {
        String row(String mark, String lineCell, String processCell, String actionCell, String bar) {
            String row = mark + " " + " ".repeat(line - lineCell.length()) + lineCell
                    + " ".repeat(2 + process - processCell.length()) + processCell
                    + "  " + actionCell + " ".repeat(2 + action - actionCell.length()) + bar;
            return row.stripTrailing() + "\n";
        }
    }
}
