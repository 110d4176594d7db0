package dev.drydock.check.schedule.contract;

import static dev.drydock.check.schedule.contract.BrokenPromise.require;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.text.CountText;
import java.lang.reflect.RecordComponent;
import java.util.List;

/** Checks what a provider says about its protocol or policy. */
final class Description {
    private Description() {}

    /** Finds what is missing or wrong. */
    static <S, M extends Message, O extends Record> Finding finding(ProtocolProvider<S, M, O> provider) {
        try {
            checkNames(provider.name(), provider.summary());
            checkOptions(provider.defaults(), provider.defaults());
            checkInvariants(provider);
            checkJournal(provider);
            return Finding.kept(described(provider.defaults()) + " and "
                    + CountText.grouped(provider.invariants(provider.defaults()).size(), "invariant"));
        } catch (BrokenPromise broken) {
            return Finding.broken(broken.getMessage());
        }
    }

    /** Finds what is missing or wrong. */
    static Finding finding(PolicyProvider<?> provider) {
        try {
            checkNames(provider.name(), provider.summary());
            require(!provider.source().isBlank(), "source() must say where the policy comes from");
            checkOptions(provider.defaults(), provider.defaults());
            return Finding.kept(described(provider.defaults()));
        } catch (BrokenPromise broken) {
            return Finding.broken(broken.getMessage());
        }
    }

    private static String described(Record options) {
        return "a description with " + CountText.grouped(options.getClass().getRecordComponents().length, "option");
    }

    private static void checkNames(String name, String summary) {
        require(name.matches("[a-z0-9][a-z0-9-]*"), "name() must be lower case: '" + name + "'");
        require(!summary.isBlank() && summary.lines().count() == 1, "summary() must be one line: '" + summary + "'");
    }

    private static void checkOptions(Record defaults, Record again) {
        require(defaults.equals(again), "defaults() must be a value that compares");
        for (RecordComponent option : defaults.getClass().getRecordComponents()) {
            checkOption(option);
        }
    }

    private static void checkOption(RecordComponent option) {
        Class<?> type = option.getType();
        require(OptionWords.isAllowed(type), "option " + option.getName() + " cannot be of " + type);
        About about = option.getAnnotation(About.class);
        require(about != null && !about.value().isBlank(), "option " + option.getName() + " needs @About");
    }

    /** Invariants remember what they saw, so two runs must not share them. */
    @SuppressWarnings("ReferenceEquality") // two runs need two instances, even if they are equal
    private static <S, O extends Record> void checkInvariants(ProtocolProvider<S, ?, O> provider) {
        List<Invariant<S>> first = provider.invariants(provider.defaults());
        List<Invariant<S>> second = provider.invariants(provider.defaults());
        for (int i = 0; i < first.size(); i++) {
            require(
                    !first.get(i).name().isBlank() && first.get(i) != second.get(i),
                    "invariants() must return named and new instances: "
                            + first.get(i).name());
        }
    }

    private static <S, M extends Message, O extends Record> void checkJournal(ProtocolProvider<S, M, O> provider) {
        List<JournalRecord> journal;
        try {
            journal = provider.journalHolding(2);
        } catch (IllegalArgumentException refused) {
            require(refused.getMessage() != null, "journalHolding(2) was refused without a message");
            return;
        }
        NodeId first = new NodeId(1);
        Start start = new Start(first, List.of(first), journal, Start.Condition.INTACT);
        provider.create(provider.defaults()).start(start, new RecordedEffects<>());
    }
}
