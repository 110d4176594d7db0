package dev.drydock.scenario.remark;

import java.util.stream.Stream;

/** Distinguishes built-in providers from plug-ins, which may use any key and so get no remarks about what they ignore. */
final class Providers {
    private Providers() {}

    static boolean isBuiltIn(Object provider) {
        return Stream.of("raft", "paxos", "balance", "orchestrator")
                .anyMatch(name -> provider.getClass().getName().startsWith("dev.drydock." + name + "."));
    }
}
