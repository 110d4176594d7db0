package dev.drydock.cli.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A small random history with its options, and a brute-force verdict that follows the manual and uses no product code. */
final class DrawnHistory {
    static final String NO_KEY = "key-does-not-exist";
    static final String MISMATCH = "precondition-failed";

    /** The functions of each model; the first changes the object, and the second observes it. */
    static final Map<String, List<String>> FUNCTIONS = Map.of(
            "register", List.of("write", "read", "delete"),
            "cas-register", List.of("write", "read", "cas", "cas", "delete"),
            "kv", List.of("write", "read", "cas", "cas", "delete"),
            "mutex", List.of("acquire", "release"),
            "queue", List.of("enqueue", "dequeue", "drain"),
            "set", List.of("add", "contains", "remove", "read"),
            "counter", List.of("add", "read", "inc", "dec", "add-and-get", "get-and-add"),
            "multi-register", List.of("write", "read", "txn"),
            "string", List.of("append", "get", "put", "get-and-append", "delete"));

    static final class Op {
        int process;
        String key;
        String function;
        Object input;
        Object output;
        int start;
        int end;
        double effect;
        String type = "ok";
        String error;
    }

    private record Effect(Object state, Object output) {}

    /** In the order of each process, one process after the other. */
    final List<Op> ops = new ArrayList<>();

    final String model;
    final boolean ofRegisters;
    final boolean ignoresMissingKeys;

    /** Null if the option is not given. */
    final String failedCas;

    /** Null if the option is not given. */
    final String initial;

    private final SplittableRandom random;

    DrawnHistory(String model, SplittableRandom random) {
        this.model = model;
        this.random = random;
        ofRegisters = List.of("register", "cas-register", "kv").contains(model);
        ignoresMissingKeys = oneIn(4);
        failedCas = ofRegisters ? any(Arrays.asList(null, "observed", "ignored")) : null;
        initial = List.of("mutex", "queue").contains(model) || !oneIn(3) ? null : model.equals("set") ? "[1]" : "1";
        int keys = random.nextInt(model.equals("kv") ? 1 : 0, 4);
        boolean inStep = oneIn(3);
        for (int process = random.nextInt(1, 3); process >= 0; process--) {
            int time = inStep ? 1 : random.nextInt(1, 3);
            for (int i = 0, count = random.nextInt(2, 4); i < count; i++) {
                Op op = new Op();
                op.process = process;
                op.key = keys == 0 ? null : "k" + (inStep ? process + i : random.nextInt(keys)) % keys;
                op.function = inStep && i < 2 ? FUNCTIONS.get(model).get(i) : any(FUNCTIONS.get(model));
                op.input = input(op.function);
                op.start = time + (!inStep && oneIn(4) ? 1 : 0);
                op.end = op.start + (inStep ? 1 : any(List.of(0, 0, 1, 2)));
                // The store ignores the order of a process at equal times, and sometimes the times too.
                op.effect = inStep && i < 2 ? 2 - i / 2.0 : random.nextInt(op.start, op.end + 1);
                op.effect += random.nextDouble() - (oneIn(8) ? 3 : 0);
                time = op.end;
                ops.add(op);
            }
        }
        Map<String, Object> store = new HashMap<>();
        ops.stream().sorted(Comparator.comparingDouble(op -> op.effect)).forEach(op -> answer(op, store));
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Object input(String function) {
        int value = random.nextInt(1, model.equals("set") ? 3 : 4);
        if (model.equals("multi-register")) {
            List<Object> read = Arrays.asList("r", random.nextInt(2), null);
            List<Object> write = List.of("w", random.nextInt(2), value);
            return function.equals("txn") ? List.of(read, write) : List.of(function.equals("read") ? read : write);
        }
        return switch (function) {
            case "read", "get", "delete", "acquire", "release", "dequeue", "drain", "inc", "dec" -> null;
            case "cas" -> List.of(random.nextInt(1, 3), value);
            default -> model.equals("string") ? "v" + value : value;
        };
    }

    private void answer(Op op, Map<String, Object> store) {
        Object before = store.getOrDefault(op.key, start());
        Effect effect = apply(op, before);
        boolean looks = List.of("read", "get", "contains", "cas", "delete").contains(op.function);
        if (oneIn(6)) {
            op.type = oneIn(3) ? "fail" : "info";
            op.error = oneIn(2) ? "timeout" : null;
        } else if (looks && oneIn(Objects.equals(before, start()) ? 3 : 12)) {
            op.type = "fail";
            op.error = NO_KEY;
        } else if (effect == null) {
            op.type = "fail";
            op.error = ofRegisters && oneIn(2) ? MISMATCH : null;
        } else {
            op.output = effect.output();
        }
        if (effect != null && (op.type.equals("ok") || oneIn(op.type.equals("info") ? 2 : 10))) {
            store.put(op.key, effect.state());
        }
    }

    private Object start() {
        Integer value = initial == null ? null : 1;
        return switch (model) {
            case "mutex" -> false;
            case "queue", "set" -> Stream.ofNullable(value).toList();
            case "counter" -> Objects.requireNonNullElse(value, 0);
            case "string" -> Objects.toString(value, "");
            case "multi-register" -> Arrays.asList(value, value);
            default -> value;
        };
    }

    /** Returns null if the operation cannot succeed in this state. */
    private Effect apply(Op op, Object state) {
        if (state instanceof List<?> list) {
            List<Object> after = new ArrayList<>(list);
            Object output = model.equals("multi-register") ? transact(op, after) : change(op, after);
            return new Effect(after, output);
        }
        return switch (op.function) {
            case "read", "get" -> new Effect(state, state);
            case "write", "put" -> new Effect(op.input, op.input);
            case "delete" -> new Effect(ofRegisters ? null : "", null);
            case "cas" ->
                ((List<?>) op.input).get(0).equals(state) ? new Effect(((List<?>) op.input).get(1), op.input) : null;
            case "acquire" -> state.equals(false) ? new Effect(true, null) : null;
            case "release" -> state.equals(true) ? new Effect(false, null) : null;
            case "append" -> new Effect((String) state + op.input, op.input);
            case "get-and-append" -> new Effect((String) state + op.input, state);
            case "inc" -> new Effect((int) state + 1, null);
            case "dec" -> new Effect((int) state - 1, null);
            case "add" -> new Effect((int) state + (int) op.input, op.input);
            case "get-and-add" -> new Effect((int) state + (int) op.input, state);
            case "add-and-get" -> new Effect((int) state + (int) op.input, (int) state + (int) op.input);
            default -> throw new AssertionError(op.function);
        };
    }

    private static Object change(Op op, List<Object> elements) {
        return switch (op.function) {
            case "enqueue" -> elements.add(op.input);
            case "dequeue" -> elements.isEmpty() ? null : elements.removeFirst();
            case "drain" -> {
                List<Object> all = List.copyOf(elements);
                elements.clear();
                yield all;
            }
            case "add" -> !elements.contains(op.input) && elements.add(op.input);
            case "remove" -> elements.remove(op.input);
            case "contains" -> elements.contains(op.input);
            case "read" -> elements.stream().sorted().toList();
            default -> throw new AssertionError(op.function);
        };
    }

    private static Object transact(Op op, List<Object> registers) {
        List<Object> done = new ArrayList<>();
        for (Object each : (List<?>) op.input) {
            List<?> step = (List<?>) each;
            if (step.get(0).equals("w")) {
                registers.set((int) step.get(1), step.get(2));
            }
            done.add(Arrays.asList(step.get(0), step.get(1), registers.get((int) step.get(1))));
        }
        return done;
    }

    /** Returns the exit status that {@code check} must have. */
    int status() {
        if (!hasOrder(ops.stream().filter(this::counts).toList(), new HashMap<>())) {
            return 1;
        }
        return ops.stream().anyMatch(op -> op.type.equals("ok")) ? 0 : 3;
    }

    private boolean counts(Op op) {
        boolean cas = op.function.equals("cas");
        if (!op.type.equals("fail")) {
            return true;
        } else if (cas && "ignored".equals(failedCas)) {
            return false;
        } else if (!NO_KEY.equals(op.error)) {
            return cas && (op.error == null ? "observed".equals(failedCas) : op.error.equals(MISMATCH));
        } else if (!ofRegisters) {
            return !ignoresMissingKeys && initial == null && !op.function.equals("delete");
        }
        return !ignoresMissingKeys && (initial == null || ops.stream().anyMatch(other -> showsAWriteBefore(other, op)));
    }

    private boolean showsAWriteBefore(Op other, Op op) {
        return other.type.equals("ok")
                && Objects.equals(other.key, op.key)
                && precedes(other, op)
                && !(other.function.equals("read") && start().equals(other.output));
    }

    private boolean precedes(Op one, Op other) {
        return !one.type.equals("info")
                && (one.end < other.start || (one.process == other.process && ops.indexOf(one) < ops.indexOf(other)));
    }

    /** Tries every order of all keys together. */
    private boolean hasOrder(List<Op> left, Map<String, Object> store) {
        for (Op op : left) {
            Object before = store.getOrDefault(op.key, start());
            Effect effect = apply(op, before);
            if (fits(op, before, effect) && left.stream().noneMatch(other -> precedes(other, op))) {
                Map<String, Object> after = new HashMap<>(store);
                after.put(op.key, op.type.equals("fail") ? before : effect.state());
                if (hasOrder(left.stream().filter(other -> !other.equals(op)).toList(), after)) {
                    return true;
                }
            }
        }
        return left.stream().allMatch(op -> op.type.equals("info"));
    }

    private boolean fits(Op op, Object before, Effect effect) {
        if (NO_KEY.equals(op.error)) {
            return ofRegisters
                    ? before == null
                    : effect.output().equals(apply(op, start()).output());
        }
        return op.type.equals("fail")
                ? effect == null
                : effect != null && (op.type.equals("info") || Objects.equals(effect.output(), op.output));
    }
}
