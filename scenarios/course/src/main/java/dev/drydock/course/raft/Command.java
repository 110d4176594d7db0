package dev.drydock.course.raft;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import java.util.Objects;

/** A client's command for the state machine. Raft stores it and passes it on, and never looks inside. */
public final class Command {
    /** The command of an empty entry, which a new leader may append (section 8). Applying it does nothing. */
    public static final Command NONE = new Command(null);

    /** Null for {@link #NONE}. */
    private final ClientRequest request;

    /** Kept once it is known, because laws and searches compare logs by their texts in every step. */
    private transient String text;

    Command(ClientRequest request) {
        this.request = request;
    }

    ClientRequest request() {
        return request;
    }

    boolean isNone() {
        return request == null;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Command command && Objects.equals(request, command.request);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(request);
    }

    @Override
    public String toString() {
        if (text == null) {
            text = isNone() ? "no-op" : CommandText.brief(request.command());
        }
        return text;
    }
}
