package dev.drydock.scenario.data;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Separates JMeter's requests from its rows that are sums of other rows: transactions, and samples that are followed by
 * their parts, such as redirects and embedded resources.
 */
final class JMeterRows {
    private static final String REQUESTS = "requests";
    private static final String TRANSACTIONS = "transactions";

    private final Table table;
    private final Column label;
    private final Optional<Column> message;
    private final Optional<Column> thread;
    private final Optional<Column> url;
    private final Optional<Column> type;
    /** The last request, which the next row may show to be a sum; null if there is none. */
    private Row held;

    private int requests;
    private int transactions;
    private int parents;

    JMeterRows(Table table) {
        this.table = table;
        this.label = table.column("label");
        this.message = table.find("responseMessage");
        this.thread = table.find("threadName");
        this.url = table.find("URL");
        this.type = table.find("dataType");
    }

    /** Visits the requests, or the transactions if the user asks for them or there is nothing else. */
    void each(Optional<String> series, Consumer<Row> reader) {
        String wanted = series.orElse(REQUESTS);
        if (!wanted.equals(REQUESTS) && !wanted.equals(TRANSACTIONS)) {
            throw table.wrong("has the series requests and transactions, not " + Cells.shown(wanted));
        }
        if (wanted.equals(REQUESTS)) {
            requests(reader);
        }
        if (requests == 0 && !series.equals(Optional.of(REQUESTS))) {
            table.each(row -> {
                if (isTransaction(row)) {
                    requests++;
                    reader.accept(row);
                }
            });
            if (series.isEmpty()) {
                note(
                        "takes each transaction in " + table.data().quoted() + " for one request, although it is the"
                                + " sum of several",
                        "record without 'Generate parent sample', or add 'series: transactions' beside 'file:'");
            }
        } else if (series.isEmpty() && transactions + parents > 0) {
            note(
                    "leaves out " + (transactions + parents) + " of " + (transactions + parents + requests)
                            + " rows of " + table.data().quoted() + ": JMeter's "
                            + (transactions > 0 ? "transactions" : "parent samples") + " are sums of other rows",
                    "add 'series: requests' beside 'file:' to confirm this"
                            + (transactions > 0 ? ", or 'series: transactions' to use only those" : ""));
        }
        if (requests == 0) {
            throw table.wrong("has no " + wanted + ": remove 'series'")
                    .because("the results of JMeter must have single requests");
        }
    }

    private void note(String what, String advice) {
        table.data().note(what, advice);
    }

    private void requests(Consumer<Row> reader) {
        table.eachUnchecked(row -> {
            if (held != null && isFirstPart(row, held)) {
                parents++;
            } else {
                release(reader);
            }
            held = isTransaction(row) ? null : row;
            transactions += held == null ? 1 : 0;
        });
        release(reader);
    }

    private void release(Consumer<Row> reader) {
        if (held != null) {
            requests++;
            table.read(held, reader);
        }
    }

    private boolean isTransaction(Row row) {
        return message.isPresent()
                ? row.of(message.get()).startsWith("Number of samples in transaction")
                : url.isPresent()
                        && type.isPresent()
                        && row.of(url.get()).equals("null")
                        && row.of(type.get()).isEmpty();
    }

    /** JMeter writes the parts of a sample below it, numbered from 0. */
    private boolean isFirstPart(Row row, Row above) {
        return row.of(label).endsWith("-0")
                && row.of(label).equals(above.of(label) + "-0")
                && thread.map(column -> row.of(column).equals(above.of(column))).orElse(true);
    }
}
