package dev.drydock.jvm.rewrite;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The calls of the JDK that would let a library escape from the simulation, and that nothing replaces. */
final class Uncontrolled {
    private static final String CONCURRENT = "java/util/concurrent/";

    /** @param calls matches {@code owner.name(descriptor)} from its beginning. A library's own methods come under the name of its base class */
    private record Kind(String effect, Pattern calls) {
        Kind(String effect, String... calls) {
            this(effect, Pattern.compile(String.join("|", calls)));
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind(
                    "starts a thread",
                    "java/lang/Thread(\\$Builder[\\w$]*)?\\.start(VirtualThread)?\\(",
                    "java/util/Timer\\.<init>",
                    CONCURRENT + "Executors\\.new",
                    CONCURRENT + "((Scheduled)?ThreadPoolExecutor|ForkJoinPool)\\.(<init>|commonPool)",
                    CONCURRENT + "(ForkJoinTask|Recursive\\w+)\\.(fork|invokeAll)\\(",
                    CONCURRENT + "Completable\\w+\\.(delayedExecutor|orTimeout|completeOnTimeout)",
                    CONCURRENT + "Complet(ableFuture|ionStage)\\.\\w+Async\\((?!.*/Executor;)",
                    "java/util/[\\w/]+\\.parallel(Stream)?\\("),
            new Kind(
                    "waits in real time",
                    "java/lang/Thread\\.sleep\\(",
                    "java/lang/Object\\.wait\\(",
                    CONCURRENT + "TimeUnit\\.(sleep|timedWait|timedJoin)",
                    CONCURRENT + "locks/(LockSupport\\.park|Condition\\.await)"),
            new Kind(
                    "reads a clock",
                    "java/util/Calendar\\.getInstance",
                    "java/util/GregorianCalendar\\.<init>\\((?!I)",
                    "java/time/Clock\\.tick(Millis|Seconds|Minutes)",
                    "java/lang/management/\\w+\\.get(Uptime|StartTime|\\w*(Cpu|User)Time)"),
            new Kind(
                    "draws random numbers",
                    "java/security/SecureRandom\\.(getInstance|getSeed|<init>\\(\\[)",
                    "java/util/random/RandomGenerator[\\w$]*\\.(of\\(Ljava/lang/String;\\)(?!.*Factory)|create\\(\\))"),
            new Kind(
                    "uses the real network",
                    "java/net/(Server|Datagram|Multicast)?Socket\\.<init>",
                    "java/nio/channels/\\w*(Socket|Datagram)Channel\\.open",
                    "java/net/http/HttpClient\\.new"),
            new Kind("starts a process", "java/lang/ProcessBuilder\\.start", "java/lang/Runtime\\.exec"));

    /** One pattern for all, since nearly no call matches. */
    private static final Pattern ANY = Pattern.compile(
            String.join("|", KINDS.stream().map(kind -> kind.calls().pattern()).toList()));

    private Uncontrolled() {}

    /** Returns words such as {@code starts a thread (Thread.start)}; empty if a call is harmless. */
    static Optional<String> effectOf(String owner, String name, String type) {
        String call = owner + "." + name + type;
        if (!owner.startsWith("java/") || !ANY.matcher(call).lookingAt()) {
            return Optional.empty();
        }
        String simple = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
        return KINDS.stream()
                .filter(kind -> kind.calls().matcher(call).lookingAt())
                .findFirst()
                .map(kind ->
                        kind.effect() + " (" + (name.equals("<init>") ? "new " + simple : simple + "." + name) + ")");
    }
}
