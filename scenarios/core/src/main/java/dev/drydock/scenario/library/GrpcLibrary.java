package dev.drydock.scenario.library;

import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.scenario.text.Unclear;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One version of grpc-java, loaded. */
public interface GrpcLibrary {
    /**
     * What gRPC makes of a configuration.
     *
     * @param policies the name of the policy that it chooses, followed by those of its children
     * @param hasOwnCode whether one of them is the user's, which may have the name of one of gRPC's
     * @param warnings about what it ignores
     */
    record Reading(List<String> policies, boolean hasOwnCode, List<Unclear> warnings) {
        public Reading {
            policies = List.copyOf(policies);
            warnings = List.copyOf(warnings);
        }
    }

    String version();

    /** Returns its jars, apart from the plug-ins. */
    List<Path> jars();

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

    Policy create(GrpcOptions options, Setup setup);
}
