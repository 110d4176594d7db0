package dev.drydock.engine.node.guest;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.Hosting;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.protocol.guest.Host;
import dev.drydock.protocol.guest.Service;
import dev.drydock.protocol.text.ThrowSite;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** A guest with its tasks. It turns the calls of its host into the effects of the current step. */
final class LiveGuest implements Host, ClientTrace, GuestLog {
    /** The time of day when a clock without an offset shows 0: 14 November 2023. */
    private static final long EPOCH_NANOS = 1_700_000_000_000_000_000L;

    private final Start start;
    private final long seed;
    private final Function<Host, Guest> boot;
    private final ToIntFunction<Object> sizes;
    private final Tasks tasks = new Tasks();

    /** Null before the first step. */
    private Guest guest;

    /** Null between steps. */
    private Effects<GuestMessage> effects;

    private Moment moment;
    private boolean closed;

    LiveGuest(Start start, long seed, Function<Host, Guest> boot, ToIntFunction<Object> sizes) {
        this.start = start;
        this.seed = seed;
        this.boot = boot;
        this.sizes = sizes;
    }

    /** Handles an input, and runs the tasks that are due. Returns when the next one is, or {@link Tasks#NEVER}. */
    long step(Input<GuestMessage> input, Moment at, Effects<GuestMessage> out) {
        moment = at;
        effects = out;
        try {
            if (guest == null) {
                guest = boot.apply(this);
                tasks.runUntil(now());
            }
            if (input instanceof Input.Receive<GuestMessage> received) {
                if (received.message().body() instanceof ServiceCall call) {
                    throw new InputException(start.self() + " uses the service "
                            + call.kind().id() + ", which only a simulated trial has; run it from a scenario");
                }
                guest.receive(received.from(), received.message().body());
            } else if (input instanceof Input.Request<GuestMessage> asked) {
                guest.request(asked.request());
            }
            tasks.runUntil(now());
            return tasks.due();
        } catch (Throwable thrown) {
            throw explained(thrown);
        } finally {
            effects = null;
        }
    }

    /** Returns what ends the trial. Other JVM languages also throw checked exceptions without declaring them. */
    private RuntimeException explained(Throwable thrown) {
        if (thrown instanceof OutOfMemoryError full) {
            throw full;
        } else if (thrown instanceof InputException || thrown instanceof EnvironmentException) {
            return (RuntimeException) thrown;
        } else if (thrown instanceof NoClassDefFoundError
                && !(thrown.getCause() instanceof ExceptionInInitializerError)) {
            return new InputException(
                    start.self() + " needs a class that cannot be loaded (" + thrown.getMessage()
                            + "); give the library's jars with --plugin too",
                    thrown);
        }
        return new GuestFailure(start.self() + " threw " + ThrowSite.describe(thrown), thrown);
    }

    StateView view() {
        try {
            return guest.view();
        } catch (Throwable thrown) {
            throw explained(thrown);
        }
    }

    Optional<String> reached() {
        try {
            return guest.reached();
        } catch (Throwable thrown) {
            throw explained(thrown);
        }
    }

    boolean isReady() {
        return !(guest instanceof PreparedGuest prepared) || prepared.isReady();
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        if (!closed) {
            closed = true;
            if (guest != null) {
                try {
                    guest.close();
                } catch (Throwable thrown) {
                    throw explained(thrown);
                }
            }
        }
    }

    private Effects<GuestMessage> effects() {
        if (effects == null) {
            throw new IllegalStateException("a guest may call its host only while it handles an input or runs a task,"
                    + " but " + start.self() + " called it in between; give its work to Host.execute, not to a thread");
        }
        return effects;
    }

    @Override
    public long now() {
        return moment.sinceBoot();
    }

    @Override
    public long wallClock() {
        return EPOCH_NANOS + moment.clock();
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public Scheduled schedule(long delayNanos, Runnable task) {
        effects();
        return tasks.add(now() + Math.max(0, Math.min(delayNanos, Long.MAX_VALUE / 4)), task);
    }

    @Override
    public void send(NodeId to, Object message) {
        if (!start.members().contains(to)) {
            throw new GuestFailure(start.self() + " sent a message to " + to + ", but the nodes are n1 to "
                    + start.members().getLast());
        } else if (to.equals(start.self())) {
            execute(() -> guest.receive(to, message));
        } else {
            effects().send(to, new GuestMessage(message, sizes.applyAsInt(message)));
            effects().hosting().ifPresent(driver -> driver.sent(to, Content.of(message)));
        }
    }

    @Override
    public void ask(Service.Kind service, Object request) {
        effects()
                .send(
                        start.self(),
                        new GuestMessage(new ServiceCall(service, request, sizes), sizes.applyAsInt(request)));
        effects().hosting().ifPresent(driver -> driver.sent(start.self(), service.id() + " " + Content.of(request)));
    }

    @Override
    public void persist(JournalRecord record) {
        effects().persist(record);
    }

    @Override
    public void reply(RequestId request, Reply reply) {
        effects().reply(request, reply);
        effects().hosting().ifPresent(driver -> driver.replied(request, Content.of(reply)));
    }

    @Override
    public void note(Note note) {
        effects().note(note);
    }

    @Override
    public boolean keepsLog() {
        return effects instanceof StepEffects step
                && step.hosting().map(Hosting::keepsLog).orElse(true);
    }

    @Override
    public void log(String line) {
        // Steps that are only repeated log nothing.
        if (effects() instanceof StepEffects step) {
            step.log(line);
        }
    }

    @Override
    public void fromClient(String client, Object message) {
        trace().ifPresent(trace -> trace.fromClient(client, message));
    }

    @Override
    public void toClient(String client, Object message) {
        trace().ifPresent(trace -> trace.toClient(client, message));
    }

    /** Steps that are only repeated have no trace. */
    private Optional<ClientTrace> trace() {
        return effects() instanceof StepEffects step && step.hosting().orElse(null) instanceof ClientTrace trace
                ? Optional.of(trace)
                : Optional.empty();
    }

    @Override
    public void count(String name, long amount) {
        effects().count(name, amount);
    }

    @Override
    public void halt(String reason) {
        effects().halt(reason);
    }
}
