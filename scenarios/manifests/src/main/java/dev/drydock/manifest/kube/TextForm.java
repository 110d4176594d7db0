package dev.drydock.manifest.kube;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats of names and labels (kubernetes, apimachinery, util/validation). */
enum TextForm {
    LABEL(
            "[a-z0-9]([-a-z0-9]*[a-z0-9])?",
            63,
            "lower-case letters, digits and '-', with a letter or digit at both ends"),
    SERVICE_NAME(
            "[a-z]([-a-z0-9]*[a-z0-9])?",
            63,
            "lower-case letters, digits and '-', with a letter first and no '-' last"),
    SUBDOMAIN(
            "[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*",
            253,
            "lower-case letters, digits, '-' and '.', with a letter or digit at both ends"),
    PORT_NAME(
            "(?=.*[a-z])(?!.*--)[a-z0-9]([-a-z0-9]*[a-z0-9])?",
            15,
            "lower-case letters, digits and single '-' between them, with at least one letter"),
    VALUE(
            "([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?",
            63,
            "letters, digits, '-', '_' and '.', with a letter or digit at both ends"),
    RELATIVE_PATH("(?s)(?!/)(?!(.*/)?\\.\\.(/|$)).*", TextForm.UNLIMITED, "a relative path without '..'"),
    DATA_KEY("[-._A-Za-z0-9]+", 253, "letters, digits, '-', '_' and '.'"),
    HEADER("[-A-Za-z0-9]+", TextForm.UNLIMITED, "letters, digits and '-'"),
    VARIABLE("[ -<>-~]+", TextForm.UNLIMITED, "ASCII characters except '='"),
    ADDRESS(
            "None|\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*",
            TextForm.UNLIMITED, "an address such as 10.9.8.7"),
    FIELD_PATH(
            "metadata\\.(name|namespace|uid|(labels|annotations)\\['.+'\\])|spec\\.(nodeName|serviceAccountName)"
                    + "|status\\.(hostIPs?|podIPs?)",
            TextForm.UNLIMITED,
            "metadata.name, metadata.namespace, metadata.uid, metadata.labels['key'], metadata.annotations['key'],"
                    + " spec.nodeName, spec.serviceAccountName, status.hostIP or status.podIP"),
    RESOURCE_FIELD(
            "(limits|requests)\\.(cpu|memory|ephemeral-storage|hugepages-.+)",
            TextForm.UNLIMITED,
            "limits or requests, and after a dot cpu, memory or ephemeral-storage"),
    KEY(VALUE.pattern.pattern(), 63, VALUE.characters + ", after a domain and '/' if it has one");

    private static final int UNLIMITED = 1000;
    private static final Map<String, TextForm> BY_NAME = Arrays.stream(values())
            .collect(Collectors.toMap(each -> each.name().replace("_", "").toLowerCase(Locale.ROOT), each -> each));

    private final Pattern pattern;
    private final int most;
    private final String characters;

    TextForm(String pattern, int most, String characters) {
        this.pattern = Pattern.compile(pattern);
        this.most = most;
        this.characters = characters;
    }

    /** The format with this name in a file, such as {@code portName}. */
    static Optional<TextForm> of(String name) {
        return Optional.ofNullable(BY_NAME.get(name.toLowerCase(Locale.ROOT)));
    }

    boolean fits(String text) {
        if (this != KEY) {
            return text.length() <= most && pattern.matcher(text).matches();
        }
        int slash = text.indexOf('/');
        String name = text.substring(slash + 1);
        return !name.isEmpty() && VALUE.fits(name) && (slash < 0 || SUBDOMAIN.fits(text.substring(0, slash)));
    }

    /** Explains why a text is invalid, and suggests a similar valid one if there is one. */
    String objection(String text) {
        String similar = similar(text);
        return "'" + text + "' is not allowed here: use "
                + (most < UNLIMITED ? "at most " + most + " characters, " : "") + characters
                + (similar.isEmpty() || !fits(similar) ? "" : ", such as '" + similar + "'");
    }

    private String similar(String text) {
        if (this == RELATIVE_PATH) {
            return text.replaceFirst("^/+", "");
        }
        String small = this == VALUE || this == KEY ? text : text.toLowerCase(Locale.ROOT);
        String allowed = small.replaceAll(this == SUBDOMAIN ? "[^a-z0-9.]+" : "[^A-Za-z0-9]+", "-");
        String cut = allowed.substring(0, Math.min(allowed.length(), most));
        return cut.replaceAll("^[-.]+|[-.]+$", "");
    }
}
