package dev.drydock.cli.view;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.report.text.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * The lab page of this installation.
 *
 * @param text the whole file
 */
record LabPage(String text) {
    private static final String START = "<head>";

    /**
     * Reads the page: {@code lab.html} in a package, {@code dist/lab.html} in a checkout.
     *
     * @throws EnvironmentException if it was not built
     */
    static LabPage installed() {
        return in(Path.of(System.getProperty("drydock.home", "")));
    }

    static LabPage in(Path home) {
        for (String name : List.of("lab.html", "dist/lab.html")) {
            Path file = home.resolve(name);
            if (Files.isRegularFile(file)) {
                try {
                    return new LabPage(Files.readString(file));
                } catch (IOException e) {
                    throw new EnvironmentException("cannot read " + file + ": " + e.getMessage(), e);
                }
            }
        }
        throw new EnvironmentException(
                "drydock view needs the lab page, which a checkout does not have until it is built:"
                        + " run ./mvnw package -DskipTests in "
                        + home.toAbsolutePath().normalize()
                        + ", or drydock play to step through a run in the terminal");
    }

    /** Returns the page with the note that a server is behind it, and what its player opens at first. */
    byte[] opening(Optional<Map<String, Object>> situation) {
        return with(situation.map(LabPage::link).orElse(""), "");
    }

    /** Returns the page with the note that a server is behind it, and a report that it shows at first. */
    byte[] showing(ServedReport report) {
        return with("", "<script type=\"application/json\" id=\"served-report\">" + report.json() + "</script>\n");
    }

    private byte[] with(String link, String more) {
        int start = text.indexOf(START) + START.length();
        return (text.substring(0, start) + "\n<meta name=\"drydock-view\" content=\"" + link + "\">\n" + more
                        + text.substring(start).stripLeading())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The part of a link that holds a situation, as {@code share.js} reads it. */
    private static String link(Map<String, Object> situation) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        Deflater withoutHeader = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed, withoutHeader)) {
            out.write(JsonText.inScript(situation).getBytes(StandardCharsets.UTF_8));
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        } finally {
            withoutHeader.end();
        }
        return "#p" + Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
    }
}
