package dev.drydock.live.fleet.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.balance.PolicyProvider;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProcessClassPathTest {
    private static final List<Path> PLACES = ProcessClassPath.of(List.of());

    /** Packages of the controller: they are in containers because they are in the same jar, but are not used there. */
    private static final Pattern CONTROLLERS =
            Pattern.compile("dev\\.drydock\\.live\\.(fleet|orchestration|conduct|outcome|comparison|calibration)\\..*");

    /** What Netty uses only if it is there. */
    private static final Pattern OPTIONAL = Pattern.compile("org\\.(slf4j|jspecify)\\..*");

    private static final Pattern MISSING = Pattern.compile("(\\S+\\.\\S+)\\s+-> (\\S+)\\s+not found");

    @Test
    void pluginsAreFoundFromAnyFolder() {
        assertThat(ProcessClassPath.of(List.of(Path.of("target/mine.jar"))))
                .allMatch(Path::isAbsolute)
                .endsWith(Path.of("target/mine.jar").toAbsolutePath());
    }

    @Test
    void theClientOfDockerStaysOutside() {
        assertThat(PLACES).noneMatch(place -> place.toString().matches(".*/(docker-java|guava)[^/]*"));
    }

    @Test
    void bouncyCastleIsLeftOut() {
        assertThat(isHere("org.bouncycastle.jce.provider.BouncyCastleProvider")).isFalse();
    }

    @Test
    void processesFindEveryProviderThatThisProgramFinds() throws IOException {
        URL[] urls = new URL[PLACES.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = PLACES.get(i).toUri().toURL();
        }
        try (URLClassLoader ofProcesses = new URLClassLoader(urls, null)) {
            for (Class<?> kind : List.of(ProtocolProvider.class, PolicyProvider.class)) {
                String file = "META-INF/services/" + kind.getName();
                List<URL> here = Collections.list(getClass().getClassLoader().getResources(file)).stream()
                        .filter(url -> !url.toString().contains("test-classes"))
                        .toList();
                assertThat(Collections.list(ofProcesses.getResources(file)))
                        .isNotEmpty()
                        .containsExactlyInAnyOrderElementsOf(here);
            }
        }
    }

    /** In every jar, not only in ours: a class that this program has and that a process could ask for is there. */
    @Test
    @Tag("process")
    void classesOfProcessesFindAllTheyUse() {
        String out = jdeps(PLACES, "--missing-deps");
        List<String> missing = MISSING.matcher(out)
                .results()
                .filter(use -> !CONTROLLERS.matcher(use.group(1)).matches())
                .filter(use -> !OPTIONAL.matcher(use.group(2)).matches() && isHere(use.group(2)))
                .map(use -> use.group(1) + " uses " + use.group(2))
                .limit(20)
                .toList();
        assertThat(out).as("what only the controller needs is found missing").contains("com.github.dockerjava");
        assertThat(missing).as("live/pom.xml must not exclude their jars").isEmpty();
    }

    @Test
    @Tag("process")
    void modulesOfTheRuntimeAreThoseThatProcessesUse() {
        String needed = jdeps(PLACES.subList(0, 1), "--ignore-missing-deps", "--print-module-deps");
        assertThat(JavaRuntime.MODULES)
                .as("what our own classes use")
                .containsAll(List.of(needed.strip().split(",")));
    }

    private static boolean isHere(String name) {
        return ProcessClassPathTest.class.getClassLoader().getResource(name.replace('.', '/') + ".class") != null;
    }

    /** Analyses these places as a class path, on which jdeps does not treat them as modules. */
    private static String jdeps(List<Path> places, String... options) {
        String classPath = places.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        String[] arguments = Stream.concat(
                        Stream.of(options), Stream.of("--multi-release", "21", "-include", ".*", "-cp", classPath))
                .toArray(String[]::new);
        StringWriter out = new StringWriter();
        ToolProvider.findFirst("jdeps").orElseThrow().run(new PrintWriter(out), new PrintWriter(out), arguments);
        return out.toString();
    }
}
