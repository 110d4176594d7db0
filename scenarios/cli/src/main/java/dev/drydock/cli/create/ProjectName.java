package dev.drydock.cli.create;

import dev.drydock.protocol.InputException;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/**
 * The name of a protocol or policy in its forms.
 *
 * @param inScenarios such as {@code chain-replication}; also the names of the folder and the jar
 * @param ofClass such as {@code ChainReplication}
 * @param ofPackage such as {@code chainreplication}
 */
record ProjectName(String inScenarios, String ofClass, String ofPackage) {
    private static final Pattern VALID = Pattern.compile("[A-Za-z][A-Za-z0-9]*(-[A-Za-z0-9]+)*");
    private static final Pattern WORD_BEGINS = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

    /**
     * Reads a name as typed, either {@code chain-replication} or {@code ChainReplication}.
     *
     * @param ofPackage null to derive it
     * @throws InputException if it cannot be a name in Java, or is taken
     */
    static ProjectName of(String typed, String ofPackage, Kind kind) {
        if (!VALID.matcher(typed).matches()) {
            throw new InputException("the name of a " + kind
                    + " must be words of letters and digits, such as chain-replication or ChainReplication, not '"
                    + typed + "'");
        }
        String name = WORD_BEGINS.matcher(typed).replaceAll("-").toLowerCase(Locale.ROOT);
        if (kind.builtIn().contains(name)) {
            throw new InputException(
                    "Drydock already has a " + kind + " '" + name + "'; choose another name, such as my-" + name);
        }
        String ofClass = Arrays.stream(name.split("-"))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
        if (isInJava(ofClass) || Project.uses(kind, ofClass)) {
            throw new InputException("a class " + ofClass
                    + " already exists in Java or in the example; choose another name, such as my-" + name);
        }
        String derived = ofPackage == null ? name.replace("-", "") : ofPackage;
        if (!SourceVersion.isName(derived, SourceVersion.RELEASE_25) || (derived + '.').startsWith("java.")) {
            throw new InputException(
                    "'" + derived + "' cannot be a package in Java; name another with --package, such as"
                            + " --package com.example." + name.replace("-", "_"));
        }
        return new ProjectName(name, ofClass, derived);
    }

    private static boolean isInJava(String ofClass) {
        try {
            Class.forName("java.lang." + ofClass, false, null);
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** Fills in a template. */
    String in(String template) {
        return template.replace("mypackage", ofPackage)
                .replace("MyName", ofClass)
                .replace("my-name", inScenarios);
    }
}
