package dev.drydock.live.node;

import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.Plans;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import java.util.List;
import java.util.ServiceLoader;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The protocol named by a plan, with the plan's options.
 *
 * @param initial content of the journal before the very first start
 */
record SelectedProtocol<S, M extends Message>(
        ProtocolProvider<S, M, ?> provider, Protocol<S, M> protocol, List<JournalRecord> initial) {

    /**
     * Finds the protocol.
     *
     * @throws IllegalArgumentException when no provider has this name, or the options are invalid; the message is for
     *     the user
     */
    static SelectedProtocol<?, ?> of(NodePart part) {
        for (ProtocolProvider<?, ?, ?> provider : ServiceLoader.load(ProtocolProvider.class)) {
            if (provider.name().equals(part.protocol())) {
                return configured(provider, part);
            }
        }
        throw new IllegalArgumentException(
                "unknown protocol '" + part.protocol() + "'; add the jar that provides it to the class path");
    }

    private static <S, M extends Message, O extends Record> SelectedProtocol<S, M> configured(
            ProtocolProvider<S, M, O> provider, NodePart part) {
        O options = options(provider, part.options());
        // The members are only those that vote.
        provider.check(provider.withLearners(options, List.of()), part.members().size());
        return new SelectedProtocol<>(provider, provider.create(options), provider.journalHolding(part.initialLog()));
    }

    /** Returns the plan's options, completed with the protocol's defaults. */
    @SuppressWarnings("unchecked") // The class of a protocol's default options is that of its options.
    private static <O extends Record> O options(ProtocolProvider<?, ?, O> provider, JsonNode given) {
        O defaults = provider.defaults();
        if (given == null || given.isNull()) {
            return defaults;
        }
        try {
            ObjectNode all = Plans.json().valueToTree(defaults);
            given.properties().forEach(option -> all.set(option.getKey(), option.getValue()));
            return (O) Plans.json().treeToValue(all, defaults.getClass());
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "invalid options for protocol " + provider.name() + ": " + e.getOriginalMessage(), e);
        }
    }
}
