package dev.drydock.spark;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.spark.SparkConf;
import org.apache.spark.util.Utils;

/** Spark's properties: the user's, and Drydock's defaults for the others. */
final class SparkSettings {
    private static final String MASTER = "spark.master";

    private static final Map<String, String> DEFAULTS = Map.of(
            "spark.ui.enabled",
            "false",
            "spark.ui.showConsoleProgress",
            "false",
            // Even without its pages, Spark remembers jobs for them.
            "spark.ui.retainedJobs",
            "50",
            "spark.ui.retainedStages",
            "50",
            "spark.ui.retainedTasks",
            "1000",
            // The limit counts results that are long gone; a Round bounds those that are not.
            "spark.driver.maxResultSize",
            "0",
            // They are small, and the codec would load a native library.
            "spark.broadcast.compress",
            "false",
            ExecutorWait.LIMIT,
            "10min");

    private SparkSettings() {}

    /**
     * Combines, from the strongest: the master that was given, the system properties {@code spark.*}, which
     * {@code spark-submit} also sets, the file of defaults, and Drydock's own.
     *
     * @throws InputException if none of them names a master
     */
    static SparkConf of(Optional<String> given, Optional<Path> defaults) {
        Properties properties = new Properties();
        properties.putAll(DEFAULTS);
        defaults.filter(Files::isRegularFile).ifPresent(file -> load(file, properties));
        properties.putAll(System.getProperties());
        given.ifPresent(url -> properties.setProperty(MASTER, url));
        if (!properties.containsKey(MASTER)) {
            throw new InputException("--engine spark needs --master: " + Master.FORMS);
        }
        if (new Master(properties.getProperty(MASTER).strip()).isOnLoopback()) {
            String host = (String) properties.computeIfAbsent("spark.driver.host", key -> "127.0.0.1");
            // Otherwise Spark looks up this machine's name, which may be slow or unknown.
            Utils.setCustomHostname(host);
        }
        SparkConf conf = new SparkConf(false);
        for (String key : properties.stringPropertyNames()) {
            if (key.startsWith("spark.")) {
                conf.set(key, properties.getProperty(key).strip());
            }
        }
        return conf;
    }

    private static void load(Path file, Properties properties) {
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    static Master master(SparkConf conf) {
        return new Master(conf.get(MASTER));
    }

    /** Returns how long to wait for an executor. */
    static Duration executorTimeout(SparkConf conf) {
        try {
            return Duration.ofSeconds(conf.getTimeAsSeconds(ExecutorWait.LIMIT));
        } catch (NumberFormatException e) {
            throw new InputException(
                    ExecutorWait.LIMIT + " must be a time such as 30s or 2h, not " + conf.get(ExecutorWait.LIMIT), e);
        }
    }

    /** Turns off the driver's log, unless {@code DRYDOCK_DEBUG} is set. {@code spark.log.level} turns it on again. */
    static void silenceLog() {
        if (System.getenv("DRYDOCK_DEBUG") == null) {
            URI silent = URI.create(
                    SparkSettings.class.getResource("log4j2.properties").toString());
            Configurator.reconfigure(silent);
            // Under spark-submit, Spark installs its own configuration when it first needs a logger.
            new SparkConf(false).log();
            Configurator.reconfigure(silent);
        }
    }
}
