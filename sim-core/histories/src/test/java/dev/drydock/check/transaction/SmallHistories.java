package dev.drydock.check.transaction;

import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Draws small histories near the borders between the levels: a serial run in which some reads see other states. */
final class SmallHistories {
    private final SplittableRandom random;
    private final int keys;
    private final int listKeys;
    private final double wildness;
    private final double staleness;
    private final List<Map<Object, List<Object>>> states = new ArrayList<>(List.of(new TreeMap<>()));
    private final List<Access> written = new ArrayList<>();

    private SmallHistories(long seed) {
        random = new SplittableRandom(seed);
        keys = 1 + random.nextInt(4);
        listKeys = List.of(0, 0, keys, keys / 2).get(random.nextInt(4));
        wildness = random.nextInt(3) == 0 ? 0.25 : 0;
        staleness = random.nextDouble();
    }

    static List<Txn> draw(long seed, int most) {
        return new SmallHistories(seed).draw(most);
    }

    /**
     * Draws concurrent transactions that either write registers or read them. No read shows the order of two writes, so only
     * a search can decide them, and it must often go back.
     */
    static List<Txn> blind(long seed, int writers) {
        SplittableRandom random = new SplittableRandom(seed);
        int keys = 2 + random.nextInt(writers);
        List<Access> writes = new ArrayList<>();
        List<Txn> all = new ArrayList<>();
        for (int i = 0; i < writers; i++) {
            int value = i;
            List<Access> steps = random.ints(2, 0, keys)
                    .distinct()
                    .mapToObj(key -> Access.write(key, value))
                    .toList();
            writes.addAll(steps);
            all.add(new Txn(i, 0, 1, Outcome.OK, steps));
        }
        for (int i = 0; i < writers; i++) {
            Map<Object, Access> steps = new LinkedHashMap<>();
            random.ints(2, 0, writes.size())
                    .mapToObj(writes::get)
                    .forEach(write -> steps.put(write.key(), Access.read(write.key(), write.value())));
            all.add(random.nextInt(all.size()), new Txn(writers + i, 0, 1, Outcome.OK, List.copyOf(steps.values())));
        }
        return all;
    }

    @SuppressWarnings("DistinctVarargsChecker")
    private List<Txn> draw(int most) {
        int count = 2 + Math.max(random.nextInt(most - 1), random.nextInt(most - 1));
        int spread = 1 + random.nextInt(12);
        List<Txn> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int fate = random.nextInt(14);
            Outcome outcome = fate == 0 ? Outcome.FAIL : fate <= 2 ? Outcome.INFO : Outcome.OK;
            List<Access> steps = steps();
            Map<Object, List<Object>> state = new TreeMap<>(states.getLast());
            steps.forEach(step -> EveryExecution.apply(step, state));
            if (fate > 1 || random.nextDouble() < wildness) {
                states.add(state);
            }
            all.add(new Txn(0, 2L * i - random.nextInt(spread), 2L * i + random.nextInt(spread), outcome, steps));
        }
        all.sort(Comparator.comparingLong(Txn::began));
        long[] free = new long[count];
        Arrays.fill(free, Long.MIN_VALUE);
        List<Txn> history = new ArrayList<>();
        for (Txn one : all) {
            int session = 0;
            while (free[session] > one.began()) {
                session++;
            }
            free[session] = one.ended() + random.nextInt(2);
            List<Access> steps = one.steps().stream().map(this::spoiled).toList();
            // Equal transactions could not be told apart.
            Txn next = new Txn(session, one.began(), one.ended(), one.outcome(), steps);
            if (!history.contains(next)) {
                history.add(next);
            }
        }
        return history;
    }

    private List<Access> steps() {
        Map<Object, List<Object>> view = new TreeMap<>(someState());
        boolean torn = random.nextInt(4) == 0;
        List<Access> steps = new ArrayList<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            int key = random.nextInt(keys);
            if (random.nextBoolean()) {
                int value = written.size() + 1;
                steps.add(key < listKeys ? Access.append(key, value) : Access.write(key, value));
                written.add(steps.getLast());
                EveryExecution.apply(steps.getLast(), view);
            } else {
                boolean own = steps.stream().anyMatch(step -> step.key().equals(key));
                steps.add(read(key, (torn && !own ? someState() : view).getOrDefault(key, List.of())));
            }
        }
        return steps;
    }

    private Map<Object, List<Object>> someState() {
        return random.nextDouble() < staleness ? states.get(random.nextInt(states.size())) : states.getLast();
    }

    private Access read(int key, List<Object> values) {
        return key < listKeys
                ? Access.readList(key, values)
                : Access.read(key, values.isEmpty() ? null : values.getLast());
    }

    /** Replaces some reads by any values of the key, now and then with one too many. */
    private Access spoiled(Access step) {
        if (Txn.writes(step) || random.nextDouble() >= wildness) {
            return step;
        }
        List<Object> values = new ArrayList<>();
        for (Access write : written) {
            if (write.key().equals(step.key()) && random.nextInt(3) > 0) {
                values.add(random.nextBoolean() ? values.size() : random.nextInt(values.size() + 1), write.value());
            }
        }
        if (random.nextInt(12) == 0) {
            values.add(1 + random.nextInt(written.size() + 1));
        }
        return read((Integer) step.key(), values);
    }
}
