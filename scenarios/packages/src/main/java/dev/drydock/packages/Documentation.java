package dev.drydock.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The checkout's documentation for people without the checkout: the README begins with the package's first steps,
 * {@code drydock} is on their PATH, and links to sources lead to their Javadoc or become text.
 */
record Documentation(Path checkout, Path folder) {
    private static final List<String> PAGES = List.of("README.md", "CHANGELOG.md", "LICENSE", "docs");
    private static final Pattern LINK = Pattern.compile("(?<!!)\\[([^\\]]*)\\]\\((?!https?:)([^)#]+)(#[^)]*)?\\)");
    private static final Pattern FROM_A_CLONE = Pattern.compile("(?s)<!-- from a clone -->.*?<!-- end -->");

    private static final String FIRST_STEPS = """
            **Open [`lab.html`](lab.html)** in a browser: it has the simulator and the lessons, and needs nothing else. Or run this in the
            folder that you unpacked; after installing the Debian package, leave out `bin/`:

            ```sh
            bin/drydock run leader-crash-five-regions    # prints the results and writes a report
            bin/drydock play election                    # a lesson, step by step
            ```

            An archive without its own Java [needs Java 25 or newer](docs/install.md). [`manual.html`](manual.html) is the manual, with search.""";

    /** Writes the pages; everything else that they link to must have been written. */
    void write() throws IOException {
        for (String page : PAGES) {
            try (Stream<Path> walk = Files.walk(checkout.resolve(page))) {
                for (Path file : walk.filter(Files::isRegularFile).toList()) {
                    Path copy = folder.resolve(checkout.relativize(file).toString());
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
        try (Stream<Path> walk = Files.walk(folder)) {
            for (Path page :
                    walk.filter(file -> file.toString().endsWith(".md")).toList()) {
                String text = Files.readString(page).replace("./drydock ", "drydock ");
                Files.writeString(page, LINK.matcher(text).replaceAll(link -> target(page, link)));
            }
        }
        // Last, because the lab page and the site are not there yet, and their links would become text.
        Path readme = folder.resolve("README.md");
        Matcher block = FROM_A_CLONE.matcher(Files.readString(readme));
        if (!block.find()) {
            throw new IOException("README.md must have its first steps between <!-- from a clone --> and <!-- end -->,"
                    + " so that the packages can replace them with their own");
        }
        Files.writeString(readme, block.replaceFirst(Matcher.quoteReplacement(FIRST_STEPS)));
    }

    private String target(Path page, MatchResult link) {
        if (Files.exists(page.resolveSibling(link.group(2)).normalize())) {
            return Matcher.quoteReplacement(link.group());
        }
        Path javadoc = folder.resolve(Javadoc.FOLDER)
                .resolve(link.group(2).replaceFirst(".*/src/main/java/(.*)\\.java$", "$1.html"))
                .normalize();
        String path = page.getParent().relativize(javadoc).toString().replace('\\', '/');
        return Matcher.quoteReplacement(
                path.endsWith(".html") && Files.exists(javadoc)
                        ? "[" + link.group(1) + "](" + path + ")"
                        : link.group(1));
    }
}
