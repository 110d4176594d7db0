package dev.drydock.cli;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.keys.OptionText;
import dev.drydock.scenario.text.Unknown;
import java.io.PrintWriter;
import java.util.List;

/** Details of one policy. */
final class PolicyText {
    private PolicyText() {}

    static void print(PrintWriter out, String name, Protocols protocols) {
        PolicyProvider<?> policy = protocols.policiesAndBrokers().get(name);
        if (policy == null) {
            throw new InputException("unknown policy '" + name + "'"
                    + Unknown.question(name, protocols.policiesAndBrokers().keySet(), "policies"));
        }
        out.println(name + ": " + policy.summary());
        out.println("Source: " + policy.source());
        out.println("Weights of servers: " + weights(policy));
        options(out, "policy:", name, OptionText.of(policy));
    }

    private static <O extends Record> String weights(PolicyProvider<O> policy) {
        return switch (policy.weights(policy.defaults())) {
            case IGNORED -> "ignored, as is slow start";
            case CONFIGURED -> "used, but slow start is ignored";
            case CURRENT -> "used, as is slow start";
        };
    }

    static void printPlacement(PrintWriter out, String name, Protocols protocols) {
        PlacementPolicyProvider<?> policy = protocols.placements().get(name);
        if (policy == null) {
            throw new InputException("unknown placement policy '" + name + "'"
                    + Unknown.question(name, protocols.placements().keySet(), "placements"));
        }
        out.println(name + ": " + policy.summary());
        out.println("Source: " + policy.source());
        options(out, "placement:", name, OptionText.of(policy));
    }

    private static void options(PrintWriter out, String key, String name, List<OptionText> options) {
        if (options.isEmpty()) {
            out.println("No options.");
            return;
        }
        out.println();
        out.println(key);
        out.println("  " + name + ":");
        int width = options.stream()
                .mapToInt(option -> (option.name() + option.value()).length())
                .max()
                .orElse(0);
        for (OptionText option : options) {
            String setting = option.name() + ": " + option.value();
            out.println("    " + setting + " ".repeat(width + 2 - setting.length()) + "   # " + option.about());
        }
    }
}
