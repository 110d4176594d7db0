package dev.drydock.cli.create;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder in which Maven keeps what it has fetched or installed. Maven never fetches a version again that is there. */
record LocalRepository(Path folder) {
    private static final Pattern IN_OPTIONS = Pattern.compile("-Dmaven\\.repo\\.local=(\\S+)");
    private static final Pattern IN_SETTINGS = Pattern.compile("<localRepository>\\s*([^<]*[^<\\s])");
    private static final Pattern COMMENT = Pattern.compile("<!--.*?-->", Pattern.DOTALL);

    /** Finds it as Maven does: in its options, in the user's {@code settings.xml}, or else in the home folder. */
    static LocalRepository of(Path userHome, Map<String, String> environment) {
        String options = environment.getOrDefault("MAVEN_ARGS", "") + " " + environment.getOrDefault("MAVEN_OPTS", "");
        Path usual = userHome.resolve(".m2/repository");
        try {
            return new LocalRepository(first(IN_OPTIONS, options)
                    .or(() -> first(IN_SETTINGS, settings(userHome)))
                    .map(path -> Path.of(path.replace("${user.home}", userHome.toString())))
                    .orElse(usual));
        } catch (InvalidPathException e) {
            return new LocalRepository(usual);
        }
    }

    private static Optional<String> first(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).findFirst();
    }

    private static String settings(Path userHome) {
        try {
            return COMMENT.matcher(Files.readString(userHome.resolve(".m2/settings.xml")))
                    .replaceAll("");
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the folder of Drydock's artifacts. */
    Path drydock() {
        return folder.resolve("dev/drydock");
    }

    /** Returns true if it has a jar or a pom of another repository with other content. What cannot be read does not count. */
    boolean differsFrom(Path repository) {
        try (Stream<Path> walk = Files.walk(repository)) {
            for (Path file : walk.filter(each -> each.toString().matches("(?s).*\\.(jar|pom)"))
                    .toList()) {
                Path kept = folder.resolve(repository.relativize(file));
                if (Files.isReadable(kept) && Files.mismatch(file, kept) >= 0) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }
}
