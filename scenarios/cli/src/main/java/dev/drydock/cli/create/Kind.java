package dev.drydock.cli.create;

import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.scenario.Protocols;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What a project can contain. */
enum Kind {
    PROTOCOL(ProtocolProvider.class, "run"),
    POLICY(PolicyProvider.class, "compare");

    private final Class<?> provider;
    private final String command;

    Kind(Class<?> provider, String command) {
        this.provider = provider;
        this.command = command;
    }

    /** Returns the interface that makes it available in scenario files. */
    Class<?> provider() {
        return provider;
    }

    /** Returns the command that shows what it can do. */
    String command() {
        return command;
    }

    /** Returns the templates of its Java files. */
    List<String> sources() {
        return switch (this) {
            case PROTOCOL -> List.of("MyName.java", "MyNameDisplay.java", "MyNameProvider.java", "MyNameTest.java");
            case POLICY -> List.of("MyName.java", "MyNameProvider.java", "MyNameTest.java");
        };
    }

    /** Returns the names that are taken. */
    Set<String> builtIn() {
        Protocols all = Protocols.builtIn();
        return switch (this) {
            case PROTOCOL -> all.byName().keySet();
            case POLICY -> all.policies().keySet();
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
