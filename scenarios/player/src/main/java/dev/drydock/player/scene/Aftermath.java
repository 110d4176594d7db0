package dev.drydock.player.scene;

import dev.drydock.player.tape.Messages;
import dev.drydock.player.tape.Tape;
import dev.drydock.record.FaultBand;
import dev.drydock.report.wording.FaultEvents;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Describes what happens between the steps of a simulated trial: faults begin and end, and messages are lost. */
public final class Aftermath {
    /** The loss of a message, or else the beginning or end of a fault. */
    public record Event(long nanos, String text, boolean isLoss) {}

    private Aftermath() {}

    /**
     * Returns the events from the step before a position up to the next step, in order.
     *
     * @param end of the trial
     */
    public static List<Event> of(Course course, int position, List<FaultBand> faults, long end) {
        Tape tape = course.tape();
        long from = position == 0 ? 0 : tape.time(position - 1);
        long until = position < tape.count() ? tape.time(position) : Long.MAX_VALUE;
        List<Event> events = new ArrayList<>();
        faults.stream()
                .filter(band -> !band.disruption().stopsNodes())
                .flatMap(band -> FaultEvents.of(band, end).stream())
                .filter(event -> event.nanos() >= from && event.nanos() < until)
                .forEach(event -> events.add(new Event(event.nanos(), event.text(), false)));
        Messages messages = tape.messages();
        for (Messages.Loss loss : messages.losses(from, until)) {
            int row = loss.row();
            String text = loss.why()
                    .sentence(course.message(row), tape.name(messages.from(row)), tape.name(messages.to(row)));
            events.add(new Event(messages.endedAt(row), text + ".", true));
        }
        events.sort(Comparator.comparingLong(Event::nanos));
        return events;
    }
}
