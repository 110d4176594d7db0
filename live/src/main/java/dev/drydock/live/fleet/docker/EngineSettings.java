package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import dev.drydock.live.fleet.FleetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the engine that the user has selected: {@code DOCKER_HOST}, else a Docker context, else the default socket,
 * else the rootless engine of the user.
 *
 * @param folder of Docker's settings, with {@code config.json}
 * @param context named by {@code DOCKER_CONTEXT}
 * @param usual socket of the system's engine
 * @param rootless socket of the user's own engine
 */
record EngineSettings(Path folder, Optional<String> context, Path usual, Optional<Path> rootless) {
    private static final Pattern POSITION = Pattern.compile("line: (\\d+)(?:, column: (\\d+))?");

    /** Returns the settings of this process's environment. */
    static EngineSettings ofEnvironment() {
        return new EngineSettings(
                variable("DOCKER_CONFIG").map(Path::of).orElse(Path.of(System.getProperty("user.home"), ".docker")),
                variable("DOCKER_CONTEXT"),
                Path.of("/var/run/docker.sock"),
                variable("XDG_RUNTIME_DIR").map(runtime -> Path.of(runtime, "docker.sock")));
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(text -> !text.isBlank());
    }

    /**
     * Reads the settings.
     *
     * @throws FleetException when they are invalid; the message says where
     */
    DefaultDockerClientConfig read() {
        DefaultDockerClientConfig.Builder builder;
        try {
            builder = DefaultDockerClientConfig.createDefaultConfigBuilder();
        } catch (IllegalArgumentException e) {
            throw new FleetException(
                    "DOCKER_HOST must be an address such as unix:///var/run/docker.sock: " + e.getMessage(), e);
        }
        return read(builder);
    }

    /** Reads the settings into a builder, which may already have a host. */
    DefaultDockerClientConfig read(DefaultDockerClientConfig.Builder builder) {
        try {
            DefaultDockerClientConfig config = withoutTls(builder.withDockerConfig(folder.toString()));
            // A host from a context has been copied to the builder at this point.
            if (builder.isDockerHostSetExplicitly()) {
                return config;
            }
            context.or(() -> Optional.ofNullable(config.getDockerConfig().getCurrentContext()))
                    .filter(name -> !name.isEmpty() && !name.equals("default"))
                    .ifPresent(this::refuse);
            return !Files.exists(usual) && rootless.filter(Files::exists).isPresent()
                    ? builder.withDockerHost("unix://" + rootless.get()).build()
                    : config;
        } catch (DockerClientException | IllegalArgumentException e) {
            if (e instanceof DockerClientException && e.getCause() == null) {
                throw new FleetException("Docker's settings are invalid: " + e.getMessage(), e);
            }
            throw new FleetException(
                    "cannot read Docker's settings in " + folder.resolve("config.json") + " (" + reason(e)
                            + "): correct or remove the file, or set DOCKER_CONFIG to another folder",
                    e);
        }
    }

    /**
     * Builds settings without TLS, for which docker-java needs Bouncy Castle: 10 MB that are left out, because live runs
     * need an engine on this machine. A socket in the file system never uses TLS.
     *
     * @throws FleetException when TLS is configured for an engine on the network
     */
    private static DefaultDockerClientConfig withoutTls(DefaultDockerClientConfig.Builder builder) {
        try {
            DefaultDockerClientConfig config = builder.build();
            if (config.getSSLConfig() == null) {
                return config;
            }
        } catch (NoClassDefFoundError | DockerClientException e) {
            // The builder shows in no other way that it was asked for TLS. Errors with other causes come again below.
        }
        DefaultDockerClientConfig config =
                builder.withCustomSslConfig(() -> null).build();
        if ("tcp".equals(config.getDockerHost().getScheme())) {
            throw new FleetException("the Docker engine must be on this machine and reachable without TLS, but "
                    + config.getDockerHost() + " is configured with TLS: unset DOCKER_HOST and DOCKER_TLS_VERIFY, and"
                    + " select a local engine with 'docker context use default'; or run Drydock on that engine's"
                    + " machine, or use --fleet local");
        }
        return config;
    }

    private void refuse(String name) {
        throw new FleetException("unknown Docker context '" + name + "', selected by "
                + (context.isPresent() ? "DOCKER_CONTEXT" : folder.resolve("config.json"))
                + "; 'docker context ls' lists the existing ones");
    }

    /** Returns the position of the error in the file, or else its description. */
    private static String reason(Throwable problem) {
        Throwable cause = problem;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String text = String.valueOf(cause.getMessage());
        Matcher position = POSITION.matcher(text);
        if (!position.find()) {
            return text;
        }
        return "line " + position.group(1) + (position.group(2) == null ? "" : ", column " + position.group(2));
    }
}
