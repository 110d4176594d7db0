package dev.drydock.scenario.recount;

import dev.drydock.engine.node.NodeWorld;
import dev.drydock.sim.node.SimNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.BiConsumer;

/** Reads the private state of the model of a group. */
final class GroupModel {

    private GroupModel() {}

    /** Follows these fields, one after the other. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // A wrong type fails the test.
    static <T> T read(Object from, String... names) {
        return (T) Fields.read(from, names);
    }

    static long number(Object from, String... names) {
        return GroupModel.<Number>read(from, names).longValue();
    }

    /** Shows a listener the name and the arguments of each effect of a node. */
    static void overhear(SimNode<?, ?> node, BiConsumer<String, Object[]> listener) {
        Object effects = read(node, "steps", "effects");
        Object world = read(effects, "world");
        try {
            Fields.of(effects, "world").set(effects, proxy(NodeWorld.class, (self, method, arguments) -> {
                listener.accept(method.getName(), arguments);
                return method.invoke(world, arguments);
            }));
        } catch (IllegalAccessException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
