package dev.drydock.jvm.rewrite;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;

/** The calls of the JDK that have a counterpart in {@link Hooks}. */
final class Replacements {
    private static final Map<String, Handle> HOOKS = new HashMap<>();

    static {
        function("java/lang/System", "nanoTime", "()J");
        function("java/lang/System", "currentTimeMillis", "()J");
        function("java/time/Instant", "now", "()Ljava/time/Instant;");
        function("java/time/Clock", "systemUTC", "()Ljava/time/Clock;");
        add("java/time/Clock", "systemDefaultZone", "()Ljava/time/Clock;", "clock", "()Ljava/time/Clock;");
        String zoned = "(Ljava/time/ZoneId;)Ljava/time/Clock;";
        add("java/time/Clock", "system", zoned, "clock", zoned);
        function("java/time/InstantSource", "system", "()Ljava/time/InstantSource;");
        constructor("java/util/Date");

        function("java/lang/Math", "random", "()D");
        function("java/lang/StrictMath", "random", "()D");
        function("java/util/UUID", "randomUUID", "()Ljava/util/UUID;");
        function("java/util/Collections", "shuffle", "(Ljava/util/List;)V");
        function("java/util/random/RandomGenerator", "getDefault", "()Ljava/util/random/RandomGenerator;");
        constructor("java/util/Random");
        constructor("java/util/SplittableRandom");
        constructor("java/security/SecureRandom");

        String local = "java/lang/ThreadLocal";
        add(local, "get", "()Ljava/lang/Object;", "get", "(L" + local + ";)Ljava/lang/Object;");
        add(local, "set", "(Ljava/lang/Object;)V", "set", "(L" + local + ";Ljava/lang/Object;)V");
        add(local, "remove", "()V", "remove", "(L" + local + ";)V");
    }

    private Replacements() {}

    /** Returns what a method of {@link Hooks} asks of the process. */
    static RestorableCode.Use useOf(String hook) {
        if (hook.matches("nanoTime|currentTimeMillis|now|system(UTC)?|clock|newDate")) {
            return RestorableCode.Use.CLOCK;
        }
        return hook.matches("seed|shuffle|getDefault|random(UUID)?|new\\w*Random")
                ? RestorableCode.Use.RANDOM
                : RestorableCode.Use.OTHER;
    }

    private static void function(String owner, String name, String type) {
        add(owner, name, type, name, type);
    }

    private static void constructor(String owner) {
        add(owner, "<init>", "()V", "new" + owner.substring(owner.lastIndexOf('/') + 1), "()L" + owner + ";");
    }

    private static void add(String owner, String name, String type, String hook, String hookType) {
        HOOKS.put(
                owner + "." + name + type,
                new Handle(Opcodes.H_INVOKESTATIC, ClassRewriter.HOOKS, hook, hookType, false));
    }

    /** Returns the hook that takes the place of a method or a constructor. */
    static Optional<Handle> of(String owner, String name, String type) {
        return owner.startsWith("java/") ? Optional.ofNullable(HOOKS.get(owner + "." + name + type)) : Optional.empty();
    }

    /** Returns true for a method such as {@code LocalDate.now()}, which has a twin that takes a clock. */
    static boolean takesClock(String owner, String name, String type) {
        return owner.startsWith("java/time/") && name.equals("now") && !type.startsWith("(Ljava/time/Clock;");
    }
}
