package dev.drydock.cli.terminal;

import java.lang.reflect.Proxy;

/**
 * Handlers of the operating system's signals. Java has them in {@code sun.misc}, which is used through reflection because
 * the compiler warns of it. Where they are missing, signals do what they usually do.
 */
final class Signals {
    private Signals() {}

    /**
     * Runs the handler whenever the signal arrives.
     *
     * @param name such as {@code INT}
     * @return the previous handler, for {@link #restore}; null if the signal cannot be handled
     */
    static Object handle(String name, Runnable handler) {
        try {
            Class<?> type = Class.forName("sun.misc.SignalHandler");
            Object proxy =
                    Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                        if (method.getDeclaringClass() == Object.class) {
                            return method.invoke(handler, arguments);
                        }
                        handler.run();
                        return null;
                    });
            return set(name, proxy);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /** Reinstates a previous handler. */
    static void restore(String name, Object previous) {
        if (previous != null) {
            try {
                set(name, previous);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static Object set(String name, Object handler) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        return signal.getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
                .invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
    }
}
