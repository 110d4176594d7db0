package dev.drydock.jvm.grpc.channel;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.library.GrpcOptions;
import io.grpc.NameResolver.ServiceConfigParser;
import java.lang.reflect.InvocationTargetException;

/** The parsers of a real channel. They are found by reflection, because their signatures differ between versions. */
final class Parsers {
    /** A channel's default limit for retries and for hedges. */
    private static final int MOST_ATTEMPTS = 5;

    private Parsers() {}

    /** Parses JSON; throws an {@link InputException} if it is invalid. */
    static Object json(String text) {
        try {
            return internal("JsonParser").getMethod("parse", String.class).invoke(null, text);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            // Gson's advice is for the programmer who calls it.
            throw new InputException(
                    String.valueOf(e.getCause().getMessage()).replaceAll("^Use JsonReader.* to accept |\\nSee .*", ""),
                    e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("JsonParser has changed", e);
        }
    }

    /** Returns the parser of a channel with default settings, in which retries are enabled. */
    static ServiceConfigParser ofServiceConfigs() {
        try {
            Object policies = internal("AutoConfiguredLoadBalancerFactory")
                    .getConstructor(String.class)
                    .newInstance(GrpcOptions.USUAL_POLICY);
            return (ServiceConfigParser)
                    internal("ScParser").getConstructors()[0].newInstance(true, MOST_ATTEMPTS, MOST_ATTEMPTS, policies);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("ScParser has changed", e);
        }
    }

    private static Class<?> internal(String name) throws ClassNotFoundException {
        return ServiceConfigParser.class.getClassLoader().loadClass("io.grpc.internal." + name);
    }
}
