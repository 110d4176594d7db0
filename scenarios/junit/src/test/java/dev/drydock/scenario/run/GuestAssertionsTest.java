package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Goal: stored trials do not hide an assertion that is enabled later. This module has a guest on its class path. */
class GuestAssertionsTest {
    static final class Child {
        private Child() {}

        public static void main(String[] arguments) {
            System.out.print(ProviderCode.digest(Protocols.in(Child.class.getClassLoader())));
        }
    }

    @Test
    @Tag("process")
    void onlyOptionsForAssertionsChangeTheDigest() throws IOException, InterruptedException {
        String disabled = digestWith("-da");

        assertThat(digestWith("-Dunrelated")).isEqualTo(disabled);
        assertThat(List.of(disabled, digestWith("-ea"), digestWith("-ea:its.library...")))
                .doesNotHaveDuplicates();
    }

    private static String digestWith(String option) throws IOException, InterruptedException {
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        option,
                        "-XX:-UsePerfData",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName())
                .redirectErrorStream(true)
                .start();
        String digest = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(child.waitFor()).as(digest).isZero();
        return digest;
    }
}
