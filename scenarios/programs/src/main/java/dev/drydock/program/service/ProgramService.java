package dev.drydock.program.service;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The services to which programs can send. */
public enum ProgramService {
    LIN_KV,
    SEQ_KV,
    LWW_KV,
    LIN_TSO;

    private static final Map<String, ProgramService> BY_ID =
            Stream.of(values()).collect(Collectors.toMap(ProgramService::id, each -> each));

    private final String id = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Returns the service with this node id. */
    public static Optional<ProgramService> named(String id) {
        return Optional.ofNullable(BY_ID.get(id));
    }

    /** Returns its node id, such as {@code seq-kv}. */
    public String id() {
        return id;
    }

    /** Returns a new one, which is empty. */
    public Handler create(long seed) {
        return switch (this) {
            case LIN_KV -> new LinearizableStore();
            case SEQ_KV -> new SequentialStore(seed);
            case LWW_KV -> new LastWriteWinsStore(seed);
            case LIN_TSO -> new Timestamps();
        };
    }
}
