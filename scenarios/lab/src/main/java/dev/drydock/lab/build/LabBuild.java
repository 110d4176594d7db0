package dev.drydock.lab.build;

import dev.drydock.lab.jdk.RecordList;
import dev.drydock.lab.jdk.ResourceList;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Builds the page {@code dist/lab.html} and the folder {@code dist/lab} for web servers. */
public final class LabBuild {
    private LabBuild() {}

    /**
     * Builds both.
     *
     * @param args the checkout, and the folder in which this module is built
     */
    public static void main(String[] args) throws Exception {
        Path checkout = Path.of(args[0]);
        Path target = Path.of(args[1]);
        // Not among this module's classes, whose jar must be the same with and without the page.
        Path lists = target.resolve("lists");
        Files.createDirectories(lists.resolve("dev/drydock"));
        List<Path> classPath = Arrays.stream(
                        (System.getProperty("java.class.path") + File.pathSeparator + lists).split(File.pathSeparator))
                .map(Path::of)
                .filter(Files::exists)
                .toList();
        List<Path> own = classPath.stream().filter(LabBuild::isOwn).toList();
        RecordList.write(own, lists);
        ResourceList.write(own, lists);
        WebAssembly compiler = new WebAssembly(classPath, target.resolve("wasm"));
        Path module = compiler.compile();
        List<Path> libraries = classPath.stream()
                .filter(entry -> Files.isRegularFile(entry) && !own.contains(entry))
                .toList();
        Page page = new Page(
                List.of(checkout.resolve("scenarios/lab/src/main/page"), checkout.resolve("scenarios/lab/target/page")),
                checkout.resolve("scenarios/library"),
                module,
                PageLicences.of(checkout, libraries, compiler.classes()));
        Path dist = checkout.resolve("dist");
        page.writeFile(dist.resolve("lab.html"));
        page.writeFolder(dist.resolve("lab"));
        writeManual(dist, "../docs");
        writeManual(dist.resolve("lab"), "../../docs");
    }

    /** Gives the page's link to the manual a target, until the build of the packages writes the manual's site there. */
    private static void writeManual(Path folder, String docs) throws IOException {
        Path entrance = folder.resolve("manual.html");
        if (!Files.exists(entrance)) {
            Files.writeString(entrance, """
                    <!DOCTYPE html>
                    <html lang="en">
                    <meta name="viewport" content="width=device-width, initial-scale=1">
                    <title>Drydock manual</title>
                    <p>In a checkout, the manual is the Markdown in <a href="%s/">docs</a>; start with README.md.
                    Building the packages puts it here as web pages, with search.</p>
                    </html>
                    """.formatted(docs));
        }
    }

    /** True for the classes of Drydock: a jar, or the folder of a module that is being built. */
    private static boolean isOwn(Path entry) {
        try {
            return Files.isDirectory(entry)
                    ? Files.exists(entry.resolve("dev/drydock"))
                    : entry.getFileName().toString().startsWith("drydock-") && Files.size(entry) > 0;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
