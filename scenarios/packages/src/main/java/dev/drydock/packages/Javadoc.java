package dev.drydock.packages;

import dev.drydock.build.Pom;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** The Javadoc of the public API: the classes in {@code api.txt}, in the groups that {@code pom.xml} has. */
record Javadoc(Path checkout, String version) {
    /** Its folder in an installation. */
    static final String FOLDER = "docs/api";

    private static final String API = "scenarios/guards/src/test/resources/api.txt";

    /**
     * Writes the pages.
     *
     * @throws IOException also if a comment has an error, such as a link to nothing
     */
    void write(Path folder) throws IOException {
        Pom project = Pom.of(checkout);
        String title = "Drydock " + version + " API";
        List<String> arguments = new ArrayList<>(List.of("-quiet", "-notimestamp", "-notree", "-nohelp"));
        arguments.addAll(List.of("-Xdoclint:all,-missing", "-encoding", "UTF-8", "-d", folder.toString()));
        arguments.addAll(List.of("-doctitle", title, "-windowtitle", title, "-classpath"));
        arguments.add(ClassPath.entries().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        // They would take 4 MB.
        arguments.add("--no-fonts");
        List<String> titles = project.texts("//groups/group/title");
        List<String> packages = project.texts("//groups/group/packages");
        for (int i = 0; i < titles.size(); i++) {
            arguments.addAll(List.of("-group", titles.get(i), packages.get(i)));
        }
        arguments.addAll(sources(project));
        StringWriter problems = new StringWriter();
        PrintWriter out = new PrintWriter(problems);
        ToolProvider javadoc = ToolProvider.findFirst("javadoc").orElseThrow();
        if (javadoc.run(out, out, arguments.toArray(String[]::new)) != 0) {
            throw new IOException("the Javadoc of the public API has errors:\n" + problems);
        }
    }

    /** Returns the source files of the classes and of their packages. */
    private Set<String> sources(Pom project) throws IOException {
        List<Path> roots = project.texts("/project/modules/module").stream()
                .map(module -> checkout.resolve(module).resolve("src/main/java"))
                .toList();
        Set<String> sources = new TreeSet<>();
        for (String line : Files.readAllLines(checkout.resolve(API))) {
            if (line.isBlank() || line.startsWith(" ") || line.contains("$")) {
                continue;
            }
            String file = line.substring(line.indexOf(' ') + 1).replace('.', '/') + ".java";
            Path source = roots.stream()
                    .map(root -> root.resolve(file))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow(() -> new IOException(API + " lists " + line + ", but no module has " + file));
            sources.add(source.toString());
            Path about = source.resolveSibling("package-info.java");
            if (Files.exists(about)) {
                sources.add(about.toString());
            }
        }
        return sources;
    }
}
