package dev.drydock.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Programs that were compiled against a release go on working: {@code api.txt} lists the classes that are public API, and
 * everything that a program can refer to in them.
 *
 * <p>Before a release, {@code .ci/test scenarios/guards -Dtest=PublicApiTest
 * -Dsurefire.jvm.args=-Drewrite} adds what is new to the file. To make another
 * class public API, add a line with its kind and name first.
 */
class PublicApiTest {
    private static final Pattern PUBLIC_GROUP = Pattern.compile("<title>Public API.*\\s*<packages>(.*)</packages>");

    /** Returns the class of a heading if it is still there, public and of the same kind. */
    private static Class<?> find(String heading) {
        try {
            Class<?> type = Class.forName(
                    heading.substring(heading.indexOf(' ') + 1), false, PublicApiTest.class.getClassLoader());
            boolean isPublic = (type.getModifiers() & Modifier.PUBLIC) != 0;
            return isPublic && Signatures.heading(type).equals(heading) ? type : null;
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    @Test
    void nothingIsRemovedOrChanged() throws IOException {
        List<String> missing = new ArrayList<>();
        ApiFile.recorded().forEach((heading, lines) -> {
            Class<?> type = find(heading);
            if (type == null) {
                missing.add(heading);
            } else {
                Set<String> there = Signatures.all(type);
                lines.stream()
                        .filter(line -> !there.contains(line))
                        .forEach(line -> missing.add(heading + ": " + line));
            }
        });
        assertThat(missing)
                .as("Programs that use these parts of the public API would no longer work. Keep what was there, beside"
                        + " the new if need be: an overload, or a constructor with the former parameters. Only to break"
                        + " the API on purpose, delete the lines from scenarios/guards/" + ApiFile.PATH)
                .isEmpty();
        if (System.getProperty("rewrite") != null) {
            rewrite();
        }
    }

    @Test
    void implementationsOfUsersNeedNothingNew() throws IOException {
        List<String> required = new ArrayList<>();
        ApiFile.recorded().forEach((heading, lines) -> {
            Class<?> type = find(heading);
            if (type != null && !lines.isEmpty()) {
                Signatures.required(type).stream()
                        .filter(line -> !lines.contains(line))
                        .forEach(line -> required.add(heading + ": " + line));
            }
        });
        assertThat(required)
                .as("Classes of users that implement or extend these do not have the new methods. Give them a default")
                .isEmpty();
    }

    @Test
    void javadocShowsEveryPackageAsPublicApi() throws IOException {
        String patterns = PUBLIC_GROUP
                .matcher(Files.readString(Path.of("../../pom.xml")))
                .results()
                .map(group ->
                        group.group(1).replace(".", "\\.").replace("*", ".*").replace(':', '|'))
                .collect(Collectors.joining("|"));
        assertThat(ApiFile.classes().stream()
                        .map(name -> name.substring(0, name.lastIndexOf('.')))
                        .distinct()
                        .filter(name -> !name.matches(patterns)))
                .as("Add these packages to a group of the Javadoc in pom.xml")
                .isEmpty();
    }

    /** Adds what is new, and keeps the order of the classes. */
    private static void rewrite() throws IOException {
        StringBuilder text = new StringBuilder();
        ApiFile.recorded().forEach((heading, lines) -> {
            lines.addAll(Signatures.declared(find(heading)));
            text.append(heading).append('\n');
            lines.forEach(line -> text.append(ApiFile.INDENT).append(line).append('\n'));
        });
        Files.writeString(ApiFile.PATH, text);
    }
}
