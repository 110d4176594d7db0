package dev.drydock.live.fleet.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import dev.drydock.live.fleet.FleetException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EngineSettingsTest {
    @TempDir
    private Path folder;

    private Path usual;
    private Path rootless;

    @BeforeEach
    void aMachineWithTheUsersOwnEngine() throws IOException {
        usual = folder.resolve("usual.sock");
        rootless = Files.createFile(folder.resolve("rootless.sock"));
    }

    private String host(String context) {
        EngineSettings settings =
                new EngineSettings(folder, Optional.ofNullable(context), usual, Optional.of(rootless));
        DefaultDockerClientConfig.Builder builder = new DefaultDockerClientConfig.Builder();
        if (context != null) {
            builder.withDockerContext(context);
        }
        return settings.read(builder).getDockerHost().toString();
    }

    /** Creates a context like {@code docker context create}: its folder is the SHA-256 of the name. */
    private Path context(String name, String host) throws IOException, NoSuchAlgorithmException {
        String hash = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8)));
        Path meta = Files.createDirectories(folder.resolve("contexts/meta").resolve(hash));
        Files.writeString(
                meta.resolve("meta.json"),
                "{ \"Name\": \"%s\", \"Endpoints\": { \"docker\": { \"Host\": \"%s\" } } }".formatted(name, host));
        return meta;
    }

    private void config(String text) throws IOException {
        Files.writeString(folder.resolve("config.json"), text);
    }

    @Test
    void theUsersOwnEngineIsTakenWhereThereIsNoOther() throws IOException {
        assertThat(host(null)).isEqualTo("unix://" + rootless);
        config("{ \"currentContext\": \"default\" }");
        assertThat(host(null)).isEqualTo("unix://" + rootless);
        Files.createFile(usual);
        assertThat(host(null)).isEqualTo("unix:///var/run/docker.sock");
    }

    @Test
    void theContextThatTheUserChoseWins() throws Exception {
        context("lab", "unix:///lab.sock");
        context("desk", "tcp://127.0.0.1:2375");
        config("{ \"currentContext\": \"lab\" }");
        assertThat(host(null)).isEqualTo("unix:///lab.sock");
        assertThat(host("desk")).isEqualTo("tcp://127.0.0.1:2375");
    }

    private String hostWithTls(String host, Path certificates) {
        DefaultDockerClientConfig.Builder builder = new DefaultDockerClientConfig.Builder()
                .withDockerHost(host)
                .withDockerTlsVerify(true)
                .withDockerCertPath(certificates.toString());
        return new EngineSettings(folder, Optional.empty(), usual, Optional.empty())
                .read(builder)
                .getDockerHost()
                .toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "missing"})
    void tlsIsRefusedUnlessTheEngineHasASocket(String certificates) {
        assertThatThrownBy(() -> hostWithTls("tcp://127.0.0.1:2376", folder.resolve(certificates)))
                .isInstanceOf(FleetException.class)
                .hasMessageContainingAll(
                        "must be on this machine", "tcp://127.0.0.1:2376 is configured with TLS", "unset DOCKER_HOST");
        assertThat(hostWithTls("unix:///lab.sock", folder.resolve(certificates)))
                .isEqualTo("unix:///lab.sock");
    }

    @Test
    void aContextWithTlsIsRefused() throws Exception {
        Path hash = context("far", "tcp://127.0.0.1:2376").getFileName();
        Files.createDirectories(folder.resolve("contexts/tls").resolve(hash).resolve("docker"));
        assertThatThrownBy(() -> host("far"))
                .isInstanceOf(FleetException.class)
                .hasMessageContaining("tcp://127.0.0.1:2376 is configured with TLS");
    }

    @Test
    void aContextThatDoesNotExistIsNamed() throws IOException {
        config("{ \"currentContext\": \"gone\" }");
        assertThatThrownBy(() -> host(null))
                .isInstanceOf(FleetException.class)
                .hasMessage("unknown Docker context 'gone', selected by " + folder.resolve("config.json")
                        + "; 'docker context ls' lists the existing ones");
        assertThatThrownBy(() -> host("lost"))
                .isInstanceOf(FleetException.class)
                .hasMessageStartingWith("unknown Docker context 'lost', selected by DOCKER_CONTEXT;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[]", "no JSON", "{ \"auths\": { \"r\": { \"auth\": \"###\" } } }"})
    void aBrokenFileIsNamed(String text) throws IOException {
        config(text);
        assertThatThrownBy(() -> host(null))
                .isInstanceOf(FleetException.class)
                .hasMessageStartingWith("cannot read Docker's settings in " + folder.resolve("config.json") + " (")
                .hasMessageEndingWith("): correct or remove the file, or set DOCKER_CONFIG to another folder");
    }
}
