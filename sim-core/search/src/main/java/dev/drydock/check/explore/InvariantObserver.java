package dev.drydock.check.explore;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.WatchedParts;
import dev.drydock.protocol.Watchers;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Some of a protocol's invariants: one, or those that share an object which can change. */
final class InvariantObserver<S> implements Observer<S> {
    private final Supplier<List<Invariant<S>>> invariants;
    private final List<Integer> places;
    private final List<String> names;
    private final List<Optional<WatchedParts<S>>> watched;
    private final List<Invariant<S>> unused;
    private final List<Optional<Contents>> sharedAtFirst;

    private InvariantObserver(Supplier<List<Invariant<S>>> invariants, List<Integer> places) {
        this.invariants = invariants;
        this.places = places;
        unused = own();
        names = unused.stream().map(Invariant::name).toList();
        watched = own().stream().map(Invariant::watches).toList();
        sharedAtFirst = shared();
    }

    /** Divides invariants into observers. Each has far fewer memories than all together have. */
    static <S> List<Observer<S>> of(Supplier<List<Invariant<S>>> invariants) {
        List<Invariant<S>> all = invariants.get();
        int[] group = IntStream.range(0, all.size()).toArray();
        IdentityHashMap<Object, Integer> owners = new IdentityHashMap<>();
        for (int place = 0; place < all.size(); place++) {
            int own = place;
            try {
                Contents.of(all.get(place).memory(), part -> {
                    int other = group[owners.computeIfAbsent(part, any -> own)];
                    int mine = group[own];
                    Arrays.setAll(group, each -> group[each] == mine ? other : group[each]);
                });
            } catch (Contents.Unreadable unreadable) {
                // Its observer reports this when the search begins.
            }
        }
        Map<Integer, List<Integer>> groups = new LinkedHashMap<>();
        for (int place = 0; place < all.size(); place++) {
            groups.computeIfAbsent(group[place], any -> new ArrayList<>()).add(place);
        }
        return groups.values().stream()
                .<Observer<S>>map(places -> new InvariantObserver<>(invariants, places))
                .toList();
    }

    private List<Invariant<S>> own() {
        List<Invariant<S>> all = invariants.get();
        return places.stream().map(all::get).toList();
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public boolean looksAt(Sight<S> sight) {
        if (!(sight instanceof Sight.Stepped<S> step)) {
            return sight instanceof Sight.Started<S>
                    || (sight instanceof Sight.Acted<S> && unused.stream().anyMatch(Watchers::seesEffects));
        }
        for (Optional<WatchedParts<S>> parts : watched) {
            if (parts.isEmpty() || parts.get().sees(step.before(), step.after())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Instance<S> fresh() {
        List<Invariant<S>> own = own();
        List<String> broken = new ArrayList<>();
        Watchers<S> watchers = new Watchers<>(own, (place, node, sentence) -> broken.add(names.get(place)));
        return new Instance<>() {
            @Override
            public String see(Sight<S> sight) {
                if (sight instanceof Sight.Started<S> start) {
                    watchers.started(start.node(), start.state());
                } else if (sight instanceof Sight.Stepped<S> step) {
                    watchers.stepped(step.node(), step.before(), step.after());
                } else if (sight instanceof Sight.Acted<S> step) {
                    step.seen().showTo(watchers, step.node(), step.state());
                }
                return broken.isEmpty() ? null : broken.getFirst();
            }

            @Override
            public Object memory() {
                Object[] memories = new Object[own.size()];
                Arrays.setAll(memories, place -> own.get(place).memory());
                return memories;
            }
        };
    }

    /** Returns what an instance that is never used holds, and the static fields of its class, where that can be read. */
    private List<Optional<Contents>> shared() {
        List<Optional<Contents>> all = new ArrayList<>();
        for (Invariant<S> invariant : unused) {
            all.add(Purity.read(invariant.memory()));
            for (Class<?> type = invariant.getClass(); type != null; type = type.getEnclosingClass()) {
                Field[] fields = Contents.fields(type, true);
                for (Field field : fields == null ? new Field[0] : fields) {
                    all.add(Purity.read(Contents.get(field, null)));
                }
            }
        }
        return all;
    }

    @Override
    public boolean remembersElsewhere() {
        return !shared().equals(sharedAtFirst);
    }
}
