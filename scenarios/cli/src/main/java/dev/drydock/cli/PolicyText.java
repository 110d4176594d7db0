package dev.drydock.cli;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.leader.LeaderPolicyProvider;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.ProxyPolicies;
import dev.drydock.scenario.keys.OptionText;
import dev.drydock.scenario.text.Unknown;
import java.util.List;

/** Details of one policy. */
final class PolicyText {
    private PolicyText() {}

    static void describe(Screen screen, String name, Protocols protocols) {
        PolicyProvider<?> policy = protocols.policiesAndBrokers().get(name);
        if (policy == null && protocols.leaderPolicies().containsKey(name)) {
            describeLeaders(screen, name, protocols);
            return;
        }
        if (policy == null) {
            throw new InputException("unknown policy '" + name + "'"
                    + ProxyPolicies.question(name)
                            .orElse(Unknown.question(
                                    name, protocols.policiesAndBrokers().keySet(), "policies")));
        }
        heading(screen, name, policy.summary(), policy.source());
        screen.add(Need.MAIN, weights(policy)).joined();
        options(screen, "policy:", name, OptionText.of(policy));
    }

    private static <O extends Record> String weights(PolicyProvider<O> policy) {
        return switch (policy.weights(policy.defaults())) {
            case IGNORED -> "It ignores server weights and slow start";
            case CONFIGURED -> "It uses server weights, but ignores slow start";
            case CURRENT -> "It uses server weights and supports slow start";
        };
    }

    static void describePlacement(Screen screen, String name, Protocols protocols) {
        PlacementPolicyProvider<?> policy = protocols.placements().get(name);
        if (policy == null) {
            throw new InputException("unknown placement policy '" + name + "'"
                    + Unknown.question(name, protocols.placements().keySet(), "placements"));
        }
        heading(screen, name, policy.summary(), policy.source());
        options(screen, "placement:", name, OptionText.of(policy));
    }

    static void describeLeaders(Screen screen, String name, Protocols protocols) {
        LeaderPolicyProvider<?> policy = protocols.leaderPolicies().get(name);
        if (policy == null) {
            throw new InputException("unknown leader policy '" + name + "'"
                    + Unknown.question(name, protocols.leaderPolicies().keySet(), "leader-policies"));
        }
        heading(screen, name, policy.summary(), policy.source());
        options(screen, "policy:", name, OptionText.of(policy));
    }

    private static void heading(Screen screen, String name, String summary, String source) {
        screen.add(Need.ESSENTIAL, Console.wrapped(name + ": " + summary, "")).last();
        screen.add(Need.MAIN, Console.wrapped("Source: " + source, "")).joined();
    }

    private static void options(Screen screen, String key, String name, List<OptionText> options) {
        if (options.isEmpty()) {
            screen.add(Need.MAIN, "No options.").joined();
            return;
        }
        int width = options.stream()
                .mapToInt(option -> (option.name() + option.value()).length())
                .max()
                .orElse(0);
        Listing.of(
                screen,
                Need.MAIN,
                key + "\n  " + name + ":\n",
                options.stream().map(option -> line(option, width)).toList());
    }

    /** A comment that is too long for the terminal goes above its option, so that the text stays YAML. */
    private static String line(OptionText option, int width) {
        String setting = option.name() + ": " + option.value();
        String line = "    " + setting + " ".repeat(width + 2 - setting.length()) + "   # " + option.about();
        return !Console.wraps() || line.length() <= Console.width()
                ? line + "\n"
                : "    # " + TextStyle.wrap(option.about(), Console.width() - 6, "    # ") + "\n    " + setting + "\n";
    }
}
