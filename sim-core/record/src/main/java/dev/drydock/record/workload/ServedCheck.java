package dev.drydock.record.workload;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that each kind of request has succeeded at least once. Without that, the other checks say little. */
public final class ServedCheck {
    private final Map<String, Tally> kinds = new TreeMap<>();

    private static final class Tally {
        long sent;
        boolean succeeded;
    }

    /** Takes a request that has ended, given by its type, such as {@code cas}. */
    public void ended(String kind, boolean succeeded) {
        Tally tally = kinds.computeIfAbsent(kind, any -> new Tally());
        tally.sent++;
        tally.succeeded |= succeeded;
    }

    /**
     * Returns the verdict; empty without requests. It is never broken, because faults or a short trial can have this effect
     * on correct nodes.
     */
    public Optional<Verdict> verdict() {
        if (kinds.isEmpty()) {
            return Optional.empty();
        }
        List<String> never = kinds.entrySet().stream()
                .filter(kind -> !kind.getValue().succeeded)
                .map(kind -> "no " + kind.getKey() + " (of " + CountText.grouped(kind.getValue().sent) + ")")
                .toList();
        long sent = kinds.values().stream().mapToLong(tally -> tally.sent).sum();
        return Optional.of(
                never.isEmpty()
                        ? Verdict.held(Checks.SERVED, new Evidence(sent, "request"), "each kind succeeded among %s")
                        : Verdict.notChecked(Checks.SERVED, WorkloadCheck.listed(never) + " succeeded"));
    }
}
