package dev.drydock.check.model;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Call;

/** A model cannot interpret a call. The message is for the user. */
public final class CallException extends InputException {
    private static final long serialVersionUID = 1;

    private final transient Call call;

    CallException(Call call, String message, Throwable cause) {
        super(message, cause);
        this.call = call;
    }

    public Call call() {
        return call;
    }
}
