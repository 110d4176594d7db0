package dev.drydock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The modules that the top {@code pom.xml} lists, and their sources. */
final class Modules {
    private Modules() {}

    /** Returns the folders of the modules that have main code, such as {@code sim-core/engine}. */
    static List<String> withCode() throws IOException {
        List<String> modules = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(Page.PROJECT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(module -> Files.isDirectory(root(module)))
                .toList();
        assertThat(modules).hasSizeGreaterThan(10);
        return modules;
    }

    static Path root(String module) {
        return Page.PROJECT.resolve(module).resolve("src/main/java");
    }

    /** Returns the source files of a module's main code, relative to the root of its packages. */
    static List<Path> sources(String module) throws IOException {
        try (Stream<Path> files = Files.walk(root(module))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(root(module)::relativize)
                    .toList();
        }
    }
}
