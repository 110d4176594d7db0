package dev.drydock.cli.run;

import dev.drydock.record.TraceEvent;
import dev.drydock.scenario.program.LogLine;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Prints events of a trace as text. */
final class TracePrinter implements Consumer<TraceEvent> {
    private static final int MOST = 100_000;

    private final PrintWriter out;
    private final Predicate<TraceEvent> filter;
    private int printed;

    TracePrinter(PrintWriter out, Predicate<TraceEvent> filter) {
        this.out = out;
        this.filter = filter;
    }

    @Override
    public void accept(TraceEvent event) {
        print(event, event::detail);
    }

    /** Prints an event with these words for its detail, if the filter selects it. */
    void print(TraceEvent event, Supplier<String> words) {
        if (filter.test(event) && ++printed <= MOST) {
            boolean isLog = event.peer().equals(TraceEvent.STDERR);
            String peer = isLog || event.peer().equals("-")
                    ? ""
                    : switch (event.what()) {
                        case DELIVER, REPLY -> " <- " + event.peer();
                        default -> " -> " + event.peer();
                    };
            out.println(String.format(
                            Locale.ROOT,
                            "%s  %-4s %-9s%-7s %s",
                            Timeline.time(event.timeNanos()),
                            event.node(),
                            isLog ? TraceEvent.STDERR : event.what().name().toLowerCase(Locale.ROOT),
                            peer,
                            LogLine.shown(words.get()))
                    .stripTrailing());
        }
    }

    /** Prints the number of omitted events, and what has them. */
    void finish(String whole) {
        if (printed > MOST) {
            out.println("... and " + (printed - MOST) + " more; " + whole + " has all of them");
        }
    }
}
