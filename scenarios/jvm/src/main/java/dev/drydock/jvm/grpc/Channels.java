package dev.drydock.jvm.grpc;

import dev.drydock.protocol.balance.Policy;
import dev.drydock.scenario.library.GrpcLibrary.Reading;
import dev.drydock.scenario.library.GrpcOptions;
import java.util.Map;
import java.util.Optional;

/** The entry to the package {@code channel}, which is loaded with gRPC. Each call must be made in a virtual process. */
public interface Channels {
    /**
     * Lets gRPC parse a configuration.
     *
     * @throws IllegalArgumentException if it rejects it
     */
    Reading read(GrpcOptions options);

    /**
     * Lets gRPC parse JSON; returns maps, lists, texts, doubles, booleans and nulls.
     *
     * @throws IllegalArgumentException with its reason if it rejects the text
     */
    Object json(String text);

    /** Returns the reason for which gRPC rejects a whole service config; empty if it accepts it. */
    Optional<String> rejection(Map<String, ?> serviceConfig);

    /** Creates the channel of one client, which keeps the time of its process. */
    Policy open(GrpcOptions options, Timers timers);
}
