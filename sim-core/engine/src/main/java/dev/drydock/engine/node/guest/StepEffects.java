package dev.drydock.engine.node.guest;

import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Hosting;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes on what a guest does in one step, and lists it for a {@link GuestStep}. */
final class StepEffects extends ForwardingEffects<GuestMessage> {
    final List<Effect<GuestMessage>> done = new ArrayList<>();
    final List<String> logged = new ArrayList<>();

    StepEffects(Effects<GuestMessage> effects) {
        super(effects);
    }

    /** Takes text for the guest's log; each of its lines becomes one there. */
    void log(String text) {
        if (text.indexOf('\n') < 0 && text.indexOf('\r') < 0) {
            logLine(text);
        } else {
            text.lines().forEach(this::logLine);
        }
    }

    private void logLine(String line) {
        logged.add(line);
        Optional<Hosting> driver = hosting();
        if (driver.isPresent()) {
            driver.get().logged(line);
        }
        explain(() -> "logs: " + line);
    }

    @Override
    public void send(NodeId to, GuestMessage message) {
        done.add(new Effect.Send<>(to, message));
        super.send(to, message);
    }

    @Override
    public void persist(JournalRecord record) {
        done.add(new Effect.Persist<>(record));
        super.persist(record);
    }

    @Override
    public void reply(RequestId request, Reply reply) {
        done.add(new Effect.Answer<>(request, reply));
        super.reply(request, reply);
    }

    @Override
    public void note(Note note) {
        done.add(new Effect.Remember<>(note));
        super.note(note);
    }

    @Override
    public void halt(String reason) {
        done.add(new Effect.Halt<>(reason));
        super.halt(reason);
    }
}
