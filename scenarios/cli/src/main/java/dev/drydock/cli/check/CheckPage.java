package dev.drydock.cli.check;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.Verdict;
import dev.drydock.report.history.CheckedHistory;
import dev.drydock.report.history.HistoryPage;
import dev.drydock.scenario.run.DrydockVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Page written by {@code check --html}: the key with the violation or, for a linearizable history, as many keys as fit
 * on a page.
 */
record CheckPage(Decision decision) {
    /** Number of operations that a browser shows without delay. */
    private static final int MAX_OPERATIONS = 50_000;

    private static final int MAX_NAMES = 20;

    private static final int MAX_KEYS = 100;

    String text(Optional<Explained> why) {
        HistoryVerdict verdict = decision.verdict();
        Map<String, List<ClientOperation>> byKey = decision.history().byKey();
        List<CheckedHistory.Key> keys = verdict instanceof HistoryVerdict.NotLinearizable
                ? List.of(wrongKey(byKey, why.orElseThrow()))
                : otherKeys(byKey, verdict);
        return HistoryPage.render(new CheckedHistory(
                decision.file().name().substring(decision.file().name().lastIndexOf('/') + 1),
                status(verdict),
                headline(verdict),
                sentences(why, verdict),
                facts(byKey, keys),
                keys,
                decision.history().source().nemesis(),
                decision.history().source().isTimed(),
                decision.history().source()::origin,
                DrydockVersion.number()));
    }

    private static Verdict.Status status(HistoryVerdict verdict) {
        return switch (verdict) {
            case HistoryVerdict.Linearizable yes -> Verdict.Status.HELD;
            case HistoryVerdict.NotLinearizable no -> Verdict.Status.BROKEN;
            case HistoryVerdict.Undecided open -> Verdict.Status.UNDECIDED;
        };
    }

    private String headline(HistoryVerdict verdict) {
        return switch (verdict) {
            case HistoryVerdict.Linearizable yes -> "Linearizable";
            case HistoryVerdict.NotLinearizable no -> "Not linearizable";
            case HistoryVerdict.Undecided open -> "Undecided: " + decision.why(open, "");
        };
    }

    private List<String> sentences(Optional<Explained> why, HistoryVerdict verdict) {
        List<String> sentences = new ArrayList<>();
        if (why.isPresent()) {
            Explained found = why.get();
            if (verdict instanceof HistoryVerdict.Linearizable) {
                sentences.add(CheckText.OTHER_READING);
            }
            sentences.add(found.title() + ": " + found.sentence());
            found.remedy().ifPresent(sentences::add);
        }
        sentences.addAll(decision.notes());
        return sentences;
    }

    private List<CheckedHistory.Fact> facts(Map<String, List<ClientOperation>> byKey, List<CheckedHistory.Key> keys) {
        List<CheckedHistory.Fact> facts = new ArrayList<>();
        facts.add(new CheckedHistory.Fact("Model", decision.history().model()));
        facts.add(new CheckedHistory.Fact(
                "Operations",
                String.format(
                        Locale.ROOT, "%,d", decision.history().operations().size())));
        if (decision.history().isKeyed()) {
            String shown = keys.size() == 1
                    ? keys.getFirst().name() + " of " + byKey.size()
                    : keys.size() + " of " + byKey.size();
            facts.add(new CheckedHistory.Fact(keys.size() == 1 ? "Key" : "Keys on this page", shown));
        }
        String names = keys.stream()
                .flatMap(key -> (key.conflict().isEmpty() ? key.operations() : key.conflict()).stream())
                .flatMap(each ->
                        decision
                                .history()
                                .source()
                                .processName(each)
                                .map(name -> each.process() + " is " + name)
                                .stream())
                .distinct()
                .limit(MAX_NAMES)
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            facts.add(new CheckedHistory.Fact("Processes", names));
        }
        return facts;
    }

    private CheckedHistory.Key wrongKey(Map<String, List<ClientOperation>> byKey, Explained why) {
        String name = why.key();
        ClientOperation culprit = why.culprit();
        List<ClientOperation> operations = byKey.get(name);
        int last = Math.min(operations.size(), operations.indexOf(culprit) + MAX_OPERATIONS / 4);
        List<ClientOperation> around = operations.subList(Math.max(0, last - MAX_OPERATIONS), last);
        List<ClientOperation> shown = Stream.concat(why.shown().stream(), around.stream())
                .distinct()
                .sorted(Comparator.comparingLong(ClientOperation::invokedNanos))
                .toList();
        List<ClientOperation> order = decision.history().order(operations, Optional.of(culprit));
        return new CheckedHistory.Key(name, shown, why.shown(), Optional.of(culprit), order);
    }

    /** Other keys: the undecided one first, then those with the most operations. */
    private List<CheckedHistory.Key> otherKeys(Map<String, List<ClientOperation>> byKey, HistoryVerdict verdict) {
        String open = verdict instanceof HistoryVerdict.Undecided undecided ? undecided.key() : null;
        List<String> names = byKey.keySet().stream()
                .sorted(Comparator.comparing((String name) -> !name.equals(open))
                        .thenComparingInt(name -> -byKey.get(name).size()))
                .limit(MAX_KEYS)
                .toList();
        List<CheckedHistory.Key> keys = new ArrayList<>();
        int left = MAX_OPERATIONS;
        for (String name : names) {
            List<ClientOperation> operations = byKey.get(name);
            if (operations.size() <= left || keys.isEmpty()) {
                List<ClientOperation> order =
                        name.equals(open) ? List.of() : decision.history().order(operations, Optional.empty());
                List<ClientOperation> shown = operations.subList(0, Math.min(operations.size(), MAX_OPERATIONS));
                keys.add(new CheckedHistory.Key(name, shown, List.of(), Optional.empty(), order));
                left -= shown.size();
            }
        }
        return keys;
    }
}
