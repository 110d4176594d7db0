package dev.drydock.live.outcome;

import dev.drydock.live.process.LiveEvent;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TraceEvent.What;
import java.util.List;
import java.util.Optional;

/** Converts the events of a live trial to a trace in chronological order. */
public final class LiveTrace {
    private static final String NOBODY = "-";

    private LiveTrace() {}

    /** Returns the trace of a trial. */
    public static List<TraceEvent> of(TrialData data) {
        DisplayNames names = new DisplayNames(data);
        return TimedEvent.of(data).stream()
                .flatMap(timed -> event(timed, names).stream())
                .toList();
    }

    private static Optional<TraceEvent> event(TimedEvent timed, DisplayNames names) {
        return switch (timed.what()) {
            case LiveEvent event -> fromProcess(timed.time(), names.shown(event.process()), event);
            case ControllerAction action -> fromController(timed.time(), names.shown(action.subject()), action);
            default -> Optional.empty();
        };
    }

    private static Optional<TraceEvent> fromProcess(long time, String name, LiveEvent event) {
        String detail = event.detail();
        return switch (event.what()) {
            case STARTED -> plain(time, name, What.START, detail);
            case ROLE -> plain(time, name, What.ROLE, detail + " in term " + event.term());
            case LEADER ->
                Optional.of(new TraceEvent(
                        time, name, What.REMARK, detail, "follows " + detail + " in term " + event.term()));
            case MEMBERS -> plain(time, name, What.REMARK, "the members are " + detail);
            case REMARK -> plain(time, name, What.REMARK, detail);
            case HALTED, HALTED_ITSELF -> plain(time, name, What.HALT, detail);
            case REFUSED -> plain(time, name, What.REMARK, "refused: " + detail);
            case DROPPED -> plain(time, name, What.REMARK, "some events are missing");
            case ENDING, INTERNAL_ERROR -> plain(time, name, What.REMARK, "ends: " + detail);
            case TRACE ->
                Optional.of(new TraceEvent(
                        time,
                        name,
                        event.traced() == null ? What.REMARK : event.traced(),
                        event.peer() == null ? NOBODY : event.peer(),
                        detail));
            case CONDITION -> plain(time, name, What.REMARK, "has the condition " + detail);
            case LISTED -> plain(time, name, What.REMARK, "lists the servers " + detail + ", counted from 0");
            case READY -> Optional.empty();
        };
    }

    private static Optional<TraceEvent> fromController(long time, String name, ControllerAction action) {
        String text = action.text();
        return switch (action.what()) {
            case DOWN -> plain(time, name, What.CRASH, text);
            case PAUSED -> plain(time, name, What.PAUSE, text);
            case RESUMED -> plain(time, name, What.RESUME, text);
            case CUT, FAULT -> plain(time, NOBODY, What.FAULT, text);
            case OVER -> plain(time, NOBODY, What.HEAL, text);
            case UNREACHABLE, MEMBERS, LEARNERS, CONDITION, RECOVERING, HEALING, HANDOVER -> Optional.empty();
            case ASKED -> plain(time, NOBODY, What.REMARK, "asked: " + text);
            case DONE -> plain(time, NOBODY, What.REMARK, "done: " + text);
            case REFUSED -> plain(time, NOBODY, What.REMARK, "refused: " + text);
            case GIVEN_UP -> plain(time, NOBODY, What.REMARK, "given up: " + text);
            case REMARK -> plain(time, name, What.REMARK, text);
        };
    }

    private static Optional<TraceEvent> plain(long time, String name, What what, String detail) {
        return Optional.of(new TraceEvent(time, name, what, NOBODY, detail));
    }
}
