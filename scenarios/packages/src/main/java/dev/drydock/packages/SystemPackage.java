package dev.drydock.packages;

import dev.drydock.build.licence.Component;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A package of the machine that builds, if that is Debian or a descendant.
 *
 * @param libraries those of its files that Java needs
 */
record SystemPackage(String name, List<Path> libraries) {
    private static final Path ROOT = Path.of("/");
    private static final Pattern COMMON = Pattern.compile("/usr/share/common-licenses/[\\w.-]*\\w");

    /** Returns the packages that these libraries are in, by name; none on other systems. */
    static List<SystemPackage> owning(List<Path> libraries) throws IOException {
        List<String> command = new ArrayList<>(List.of("dpkg-query", "--search"));
        // The same file is in /lib or in /usr/lib.
        libraries.forEach(library -> command.add("*" + library));
        List<String> lines = Program.output(ROOT, command.toArray(String[]::new))
                .lines()
                .filter(line -> line.matches("\\S+: /.*"))
                .toList();
        Map<String, List<Path>> owned = new TreeMap<>();
        for (Path library : libraries) {
            lines.stream()
                    .filter(line -> line.endsWith(library.toString()))
                    .map(line -> line.substring(0, line.indexOf(':')))
                    .distinct()
                    .forEach(name -> owned.computeIfAbsent(name, key -> new ArrayList<>())
                            .add(library));
        }
        return owned.entrySet().stream()
                .map(each -> new SystemPackage(each.getKey(), each.getValue()))
                .toList();
    }

    /** Describes it with its copyright file, and with the common licences that this refers to. */
    Component component() throws IOException {
        Path file = Path.of("/usr/share/doc", name, "copyright");
        if (!Files.exists(file)) {
            throw new IOException("the container image must have the licence of " + libraries + ", but " + file
                    + " is missing: reinstall the package " + name + " with its documentation");
        }
        String source = Program.output(ROOT, "dpkg-query", "--show", "-f=${source:Package} ${source:Version}\\n", name)
                .lines()
                .findFirst()
                .orElseThrow();
        String copyright = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        Component component = new Component(source + " (package " + name + ")", "as its copyright file states")
                .remark("Unchanged files: " + libraries)
                .remark("Source code: 'apt-get source " + source.replace(' ', '=') + "' on " + system())
                .text("copyright", copyright);
        for (String common :
                COMMON.matcher(copyright).results().map(MatchResult::group).toList()) {
            if (Files.exists(Path.of(common))) {
                component.text(common, Files.readString(Path.of(common)));
            }
        }
        return component;
    }

    private static String system() throws IOException {
        return Settings.of(Path.of("/etc/os-release")).getOrDefault("PRETTY_NAME", "Debian");
    }
}
