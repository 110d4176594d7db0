package dev.drydock.jvm.rewrite;

import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Copies what an SLF4J logger gets, from the level INFO on, to the log of the current process. As a proxy, it fits any version.
 * The levels are enabled even if no log is kept, so that the library runs the same code in every run of a trial.
 */
public record LibraryLogger(String name, Object real) implements InvocationHandler, Serializable {
    private static final Set<String> LEVELS = Set.of("info", "warn", "error");
    private static final Set<String> ENABLED = Set.of("isInfoEnabled", "isWarnEnabled", "isErrorEnabled");
    private static final int MOST_CAUSES = 10;

    /** A placeholder. One backslash before it makes it text, and two give one backslash. */
    private static final Pattern PLACE = Pattern.compile("(\\\\{0,2})\\{}");

    /** Wraps what {@code LoggerFactory.getLogger} has returned for a class or a name. */
    public static Object of(Object key, Object real) throws ClassNotFoundException {
        Class<?> type = Class.forName("org.slf4j.Logger", false, real.getClass().getClassLoader());
        String name = key instanceof Class<?> owner ? owner.getName() : String.valueOf(key);
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new LibraryLogger(name, real));
    }

    /** Returns the real logger of a wrapped one, for a cast to a class of the backend; any other object as it is. */
    public static Object unwrapped(Object any) {
        return any instanceof Proxy && Proxy.getInvocationHandler(any) instanceof LibraryLogger logger
                ? logger.real
                : any;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        VirtualProcess process = VirtualProcess.current();
        if (method.getName().equals("equals")) {
            return real.equals(unwrapped(arguments[0]));
        } else if (process != null && process.log != null) {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            } else if (ENABLED.contains(method.getName())) {
                return true;
            } else if (LEVELS.contains(method.getName()) && process.log.keepsLog()) {
                process.log.log(method.getName().toUpperCase(Locale.ROOT) + " " + name + ": "
                        + text(process, method, arguments));
            }
        }
        return method.invoke(real, arguments);
    }

    /** An argument's {@code toString} must neither use up the node's random numbers nor stop it. */
    private static String text(VirtualProcess process, Method method, Object[] arguments) {
        List<Class<?>> types = List.of(method.getParameterTypes());
        int start = types.indexOf(String.class);
        String pattern = String.valueOf(arguments[start]);
        Object[] values = types.getLast().isArray()
                ? (Object[]) arguments[start + 1]
                : Arrays.copyOfRange(arguments, start + 1, arguments.length);
        try {
            return process.observer()
                    .call(() -> filled(pattern, values == null ? List.of() : new ArrayList<>(Arrays.asList(values))));
        } catch (OutOfMemoryError full) {
            throw full;
        } catch (Throwable failed) {
            return pattern + " (its arguments cannot be printed)";
        }
    }

    private static String filled(String pattern, List<Object> values) {
        Throwable thrown =
                !values.isEmpty() && values.getLast() instanceof Throwable ? (Throwable) values.removeLast() : null;
        Matcher place = PLACE.matcher(pattern);
        StringBuilder text = new StringBuilder();
        while (!values.isEmpty() && place.find()) {
            String slashes = place.group(1);
            place.appendReplacement(text, "");
            if (slashes.length() == 1) {
                text.append("{}");
            } else {
                String inBrackets = Arrays.deepToString(new Object[] {values.removeFirst()});
                text.append(slashes, 0, slashes.length() / 2).append(inBrackets, 1, inBrackets.length() - 1);
            }
        }
        place.appendTail(text);
        for (int depth = 0; thrown != null && depth < MOST_CAUSES; depth++, thrown = thrown.getCause()) {
            text.append(depth == 0 ? "\n" : "\nCaused by: ").append(thrown);
            Arrays.stream(thrown.getStackTrace())
                    .takeWhile(frame -> !frame.getClassName().startsWith("dev.drydock.jvm.guest."))
                    .forEach(frame -> text.append("\n    at ").append(frame));
        }
        return text.toString();
    }
}
