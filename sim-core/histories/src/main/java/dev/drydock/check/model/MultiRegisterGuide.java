package dev.drydock.check.model;

import dev.drydock.check.model.MultiRegisterSpec.Access;
import dev.drydock.check.model.MultiRegisterSpec.Registers;
import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A value that is written only once must stay in its register until all that read it have done so. */
final class MultiRegisterGuide implements Guide<Registers> {
    /** A value in a register. */
    private record Content(Object key, Object value) {
        boolean isIn(Registers registers) {
            return Objects.equals(registers.get(key), value);
        }
    }

    private final Registers initial;

    /** By call: its reads and writes; none if it failed. */
    private final List<List<Access>> accesses = new ArrayList<>();

    /** By call: the last value that it writes to each key, and what it reads before it writes that key. */
    private final List<List<Content>> written = new ArrayList<>();

    private final List<List<Content>> found = new ArrayList<>();

    private final Map<Content, Integer> writers = new LinkedHashMap<>();

    /** When the last call began that found a content. */
    private final Map<Content, Long> lastFound = new LinkedHashMap<>();

    MultiRegisterGuide(List<Call> calls, Registers initial) {
        this.initial = initial;
        calls.forEach(this::add);
    }

    private void add(Call call) {
        Map<Object, Content> writes = new LinkedHashMap<>();
        Set<Content> reads = new LinkedHashSet<>();
        accesses.add(call.outcome() == Outcome.FAIL ? List.of() : List.copyOf(MultiRegisterSpec.accesses(call)));
        for (Access access : accesses.getLast()) {
            Content content = new Content(access.key(), access.value());
            if (access.writes()) {
                writes.put(access.key(), content);
            } else if (!writes.containsKey(access.key())) {
                reads.add(content);
            }
        }
        written.add(List.copyOf(writes.values()));
        found.add(List.copyOf(reads));
        writes.values().forEach(content -> writers.merge(content, 1, Integer::sum));
        reads.forEach(content ->
                lastFound.merge(content, call.isAnswered() ? call.invokedNanos() : Long.MIN_VALUE, Math::max));
    }

    /** Returns true if a content cannot come back once it is overwritten. */
    private boolean isUnique(Content content) {
        return writers.getOrDefault(content, 0) + (content.isIn(initial) ? 1 : 0) <= 1;
    }

    @Override
    public Optional<Registers> step(Spec<Registers> spec, Registers before, Call call, int position) {
        return MultiRegisterSpec.step(before, accesses.get(position));
    }

    @Override
    public boolean isNeedless(int call) {
        return written.get(call).stream().noneMatch(lastFound::containsKey);
    }

    @Override
    public boolean isHopeless(int call, Registers before, long now) {
        for (Content write : written.get(call)) {
            Content old = new Content(write.key(), before.get(write.key()));
            if (!old.equals(write) && lastFound.getOrDefault(old, Long.MIN_VALUE) > now && isUnique(old)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean spoils(int call, Registers before, Registers after, int other) {
        for (Content read : found.get(other)) {
            if (read.isIn(before) && !read.isIn(after) && isUnique(read)) {
                return true;
            }
        }
        return false;
    }
}
