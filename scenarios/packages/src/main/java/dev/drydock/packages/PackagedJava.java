package dev.drydock.packages;

import dev.drydock.live.fleet.image.JavaRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The Java of a self-contained package, linked from the JDK that runs the build. */
final class PackagedJava {
    /** What Drydock uses, and all of Java SE for protocols and policies of the user's own. */
    private static final List<String> MODULES = List.of(
            "java.se",
            "jdk.charsets",
            "jdk.crypto.ec",
            "jdk.httpserver",
            "jdk.jfr",
            "jdk.management",
            "jdk.net",
            // Spark asks for the user's name.
            "jdk.security.auth",
            "jdk.unsupported",
            "jdk.zipfs");

    /** Libraries for windows and sound, which need many others. */
    private static final List<String> DESKTOP =
            List.of("libawt_xawt.so", "libjawt.so", "libsplashscreen.so", "libjsound.so");

    private PackagedJava() {}

    /**
     * Writes the runtime.
     *
     * @param folder does not exist yet; logs are written beside it
     * @param fonts a folder with the fonts for figures on machines without fonts
     */
    static void write(Path folder, Path fonts) throws IOException {
        JavaRuntime.running().link(folder, MODULES);
        for (String library : DESKTOP) {
            Files.deleteIfExists(folder.resolve("lib").resolve(library));
        }
        Path own = Files.createDirectory(folder.resolve("lib/fonts"));
        try (Stream<Path> files = Files.list(fonts)) {
            for (Path file : files.toList()) {
                Files.copy(file, own.resolve(file.getFileName()));
            }
        }
        // The archive of Java's own classes once more, because several threads vary its content more.
        Program.run(
                folder,
                List.of(
                        folder.resolve("bin/java").toString(),
                        "-Xshare:dump",
                        "-XX:ActiveProcessorCount=1",
                        "-Xlog:disable"),
                folder.resolveSibling("archive.log"));
        // Java reads this where the system has no fonts.
        Files.writeString(folder.resolve("lib/fontconfig.properties"), fontConfiguration());
    }

    /** Maps all of Java's logical fonts to the two that are there. */
    private static String fontConfiguration() {
        StringBuilder text = new StringBuilder("version=1\nsequence.allfonts=all\n");
        for (String font : List.of("dialog", "dialoginput", "monospaced", "sansserif", "serif")) {
            text.append(font + ".plain.all=DejaVu Sans\n");
            text.append(font + ".italic.all=DejaVu Sans\n");
            text.append(font + ".bold.all=DejaVu Sans Bold\n");
            text.append(font + ".bolditalic.all=DejaVu Sans Bold\n");
        }
        return text.append("filename.DejaVu_Sans=$JRE_LIB_FONTS/DejaVuSans.ttf\n")
                .append("filename.DejaVu_Sans_Bold=$JRE_LIB_FONTS/DejaVuSans-Bold.ttf\n")
                .toString();
    }
}
