package dev.drydock.scenario.data;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Counts failed requests among measured times. A refusal or a timeout says little about the time of an answer. */
final class Failures {
    private static final List<String> SUCCESS = List.of("success", "expected_response", "data.tags.expected_response");
    private static final List<String> STATUS = List.of("status", "data.tags.status", "code", "status-code");

    private final DataFile file;
    private final Predicate<Row> failed;
    private long count;
    private long failures;
    private double sum;
    private double sumOfFailures;

    /** Only the columns of known tools and of logs have a known meaning. */
    Failures(Table table) {
        this.file = table.data();
        boolean known = table.isLog() || LoadTool.of(table).isPresent();
        Optional<Column> success = first(table, SUCCESS).filter(column -> known);
        Optional<Column> status = first(table, STATUS).filter(column -> known);
        this.failed = row -> success.isPresent()
                ? row.of(success.get()).equals("false")
                : status.isPresent() && isFailure(row.of(status.get()));
    }

    private static Optional<Column> first(Table table, List<String> names) {
        return names.stream().flatMap(name -> table.find(name).stream()).findFirst();
    }

    /** No answer, an error of the server, or nginx's code for a client that gave up. */
    private static boolean isFailure(String status) {
        return status.equals("0") || status.equals("499") || (status.length() == 3 && status.startsWith("5"));
    }

    void add(Row row, long nanos) {
        count++;
        sum += (double) nanos;
        if (failed.test(row)) {
            failures++;
            sumOfFailures += (double) nanos;
        }
    }

    /** Notes the failures if they are at least a hundredth of the requests, or of their total time. */
    void note() {
        if (failures > 0 && (100 * failures >= count || 100 * sumOfFailures > sum)) {
            file.note(
                    "includes the times of failed requests: " + failures + " of " + count + " in " + file.quoted(),
                    "delete their lines if you want only the times of successful requests");
        }
    }
}
