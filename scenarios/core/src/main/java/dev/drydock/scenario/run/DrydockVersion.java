package dev.drydock.scenario.run;

import dev.drydock.record.files.Build;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Properties;

/** The version and the build of Drydock, which records and trials name. */
public final class DrydockVersion {
    /** Computes the build at its first use. */
    private static final class Running {
        static final Build BUILD = new Build(ProviderCode.digest(Protocols.builtIn()), commit());
    }

    private DrydockVersion() {}

    /** Returns the version number, such as {@code 0.1.0}. */
    public static String number() {
        Properties properties = new Properties();
        try (InputStream in = DrydockVersion.class.getResourceAsStream("version.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version");
    }

    /** Returns the commit of the installation or checkout that the launcher names; empty for a library. */
    public static String commit() {
        String home = System.getProperty("drydock.home");
        return home == null ? "" : Commit.of(Path.of(home));
    }

    /** Returns the build that is running. */
    public static Build build() {
        return Running.BUILD;
    }
}
