package dev.drydock.cli.terminal;

import dev.drydock.scenario.run.DrydockVersion;
import picocli.CommandLine.IVersionProvider;

/** Version of Drydock. */
public final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String commit = DrydockVersion.commit();
        return new String[] {
            "drydock " + DrydockVersion.number() + (commit.isEmpty() ? "" : " (" + commit + ")"),
            "java " + Runtime.version() + " on " + System.getProperty("os.name") + " " + System.getProperty("os.arch")
        };
    }
}
