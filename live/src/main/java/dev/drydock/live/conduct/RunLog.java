package dev.drydock.live.conduct;

import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.record.Disruption;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.fault.FaultObserver;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/** Actions of a run's controller, in order, and notes on its results. Thread-safe. */
final class RunLog implements FaultObserver {
    private final List<ControllerAction> actions = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<Miss> missing = new LinkedHashSet<>();
    private LongSupplier instant = () -> 0;

    /** Sets what supplies the {@link ControllerAction#instant} of each action. */
    synchronized void follow(LongSupplier instants) {
        instant = instants;
    }

    /** Returns the {@link ControllerAction#instant} of an action that is taken now. */
    synchronized long instant() {
        return instant.getAsLong();
    }

    void log(What what, String subject, String text) {
        log(System.nanoTime(), what, subject, text);
    }

    /**
     * @param at by {@link System#nanoTime}
     */
    synchronized void log(long at, What what, String subject, String text) {
        add(new ControllerAction(at, what, subject, text, null, instant.getAsLong()));
    }

    private synchronized void add(ControllerAction action) {
        actions.add(action);
    }

    @Override
    public synchronized Runnable began(String what, Disruption disruption, boolean cuts) {
        long began = instant.getAsLong();
        add(new ControllerAction(System.nanoTime(), cuts ? What.CUT : What.FAULT, "-", what, disruption, began));
        return () -> add(new ControllerAction(System.nanoTime(), What.OVER, "-", what, null, began));
    }

    @Override
    public void remarked(String text) {
        log(What.REMARK, "-", text);
    }

    @Override
    public void traced(TraceEvent.What what, String text) {
        // Each process that is killed, started, paused or resumed has its own entry.
    }

    /** Adds a note, a whole sentence, that readers of the results must know. */
    synchronized void addNote(String sentence) {
        if (!notes.contains(sentence)) {
            notes.add(sentence);
        }
    }

    /** Adds something planned that did not take place. */
    synchronized void addMissing(Miss what) {
        missing.add(what);
    }

    synchronized List<Miss> missing() {
        return List.copyOf(missing);
    }

    synchronized List<ControllerAction> actions() {
        return List.copyOf(actions);
    }

    synchronized List<String> notes() {
        return List.copyOf(notes);
    }
}
