package dev.drydock.course.grade.submission;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The outline of a Java file, which need not compile. Edits keep its line numbers. */
final class JavaSource {
    private static final String OURS = "dev.drydock.";
    private static final String WORD = "\\p{javaJavaIdentifierPart}++";
    private static final String DOTTED = "[\\p{javaJavaIdentifierPart}.]+";
    private static final Pattern NAME = Pattern.compile(DOTTED);
    private static final Pattern NOT_CODE = Pattern.compile(
            "(?s)//[^\\r\\n]*+|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'");
    private static final Pattern PACKAGE = Pattern.compile("\\bpackage\\s+(" + DOTTED + ")\\s*;");
    private static final Pattern IMPORT = Pattern.compile("\\bimport\\s+(" + DOTTED + ")\\.(\\*|" + WORD + ")\\s*;");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|interface|enum|record)\\s+(" + WORD + ")");
    private static final Pattern SUPERTYPE = Pattern.compile("\\b(?:extends|implements)\\s+(" + DOTTED + ")");
    private static final Pattern IDLE =
            Pattern.compile("\\b(?:(?:package|import|throw)\\s[^;]*+|return\\s*+(?:null|false|0)?\\s*);");

    private final String text;

    /** The text with spaces in place of comments, strings and characters. */
    private final String code;

    /** The declaration of each top-level type, up to its body, by its name. */
    private final Map<String, String> types = new LinkedHashMap<>();

    JavaSource(String text) {
        this.text = text;
        this.code = NOT_CODE.matcher(text)
                .replaceAll(found -> " ".repeat(found.group().length()));
        int depth = 0;
        int start = 0;
        for (int i = 0; i < code.length(); i++) {
            if (code.charAt(i) == '{' && depth++ == 0) {
                String head = code.substring(start, i);
                TYPE.matcher(head).results().forEach(type -> types.put(type.group(1), head));
            } else if (code.charAt(i) == '}') {
                depth--;
                start = i;
            }
        }
    }

    /** Returns true if a text has a name as a whole word. */
    static boolean mentions(String text, String name) {
        return Pattern.compile("(?U)\\b" + Pattern.quote(name) + "\\b")
                .matcher(text)
                .find();
    }

    boolean declares(String type) {
        return types.containsKey(type);
    }

    /** Returns its public type, or its only one. */
    Optional<String> mainType() {
        return types.keySet().stream()
                .filter(type -> types.size() == 1 || mentions(types.get(type), "public"))
                .findFirst();
    }

    /** Returns its package; empty if it has none. */
    String packageName() {
        return PACKAGE.matcher(code)
                .results()
                .map(line -> line.group(1))
                .findFirst()
                .orElse("");
    }

    /** Returns the packages that it imports from, except Drydock's. */
    Stream<String> otherPackages() {
        return imported().filter(name -> !name.startsWith(OURS));
    }

    /** Returns the full names of its top-level types, if it has a package that is not Drydock's. */
    Stream<String> fullNames() {
        String from = packageName();
        return from.isEmpty() || from.startsWith(OURS)
                ? Stream.empty()
                : types.keySet().stream().map(type -> from + "." + type);
    }

    /** Returns those of these full names that its code uses. */
    Stream<String> used(Set<String> fullNames) {
        return NAME.matcher(code).results().flatMap(name -> typeIn(name.group(), fullNames).stream());
    }

    /** Returns the type with which a name such as {@code edu.Config.BATCH} begins. */
    private static Optional<String> typeIn(String name, Set<String> fullNames) {
        return fullNames.stream()
                .filter(type -> name.startsWith(type) && (name.equals(type) || name.charAt(type.length()) == '.'))
                .findFirst();
    }

    private Stream<String> imported() {
        return IMPORT.matcher(code).results().map(line -> line.group(1));
    }

    /** Returns true if its main type extends or implements one of Drydock's, and is not abstract. */
    boolean extendsOurs() {
        return mainType().map(types::get).filter(head -> !mentions(head, "abstract") && !isOurs()).stream()
                .flatMap(head -> SUPERTYPE.matcher(head).results())
                .map(found -> found.group(1))
                .anyMatch(type -> type.startsWith(OURS)
                        || imported()
                                .anyMatch(from -> from.startsWith(OURS) && StudentClasses.isOurs(from + "." + type)));
    }

    /** Students unpack the sources of the lab's API for their editors. */
    private boolean isOurs() {
        return packageName().startsWith(OURS)
                && StudentClasses.isOurs(packageName() + "." + mainType().orElse(""));
    }

    /** Returns true for a lab's class that has no field, and whose methods only return or throw. */
    boolean isSkeleton() {
        return extendsOurs() && !IDLE.matcher(code).replaceAll("").contains(";");
    }

    /**
     * Moves sources into one package, and names their classes as the lab expects.
     *
     * @param texts by the names that their files get
     * @param required the files whose main type must have the file's name
     * @param target empty for the default package
     */
    static Map<String, String> fitted(Map<String, String> texts, Collection<String> required, String target) {
        Set<String> fullNames = new TreeSet<>();
        Set<String> packages = new TreeSet<>();
        Map<String, String> renamed = new LinkedHashMap<>();
        Map<String, JavaSource> sources = new LinkedHashMap<>();
        texts.forEach((file, text) -> sources.put(file, new JavaSource(text)));
        sources.forEach((file, source) -> {
            if (!source.packageName().startsWith(OURS)) {
                packages.add(source.packageName());
            }
            source.fullNames().forEach(fullNames::add);
            if (required.contains(file) && !source.declares(FileNames.stem(file))) {
                source.mainType().ifPresent(type -> renamed.put(type, FileNames.stem(file)));
            }
        });
        String header = target.isEmpty() ? "" : "package " + target + ";";
        Map<String, String> fitted = new LinkedHashMap<>(texts);
        fitted.replaceAll((file, text) -> header
                + sources.get(file).importsHiddenBy(sources.values())
                + sources.get(file)
                        .edited(PACKAGE, line -> Optional.of(""))
                        .edited(IMPORT, line -> Optional.of("").filter(any -> packages.contains(line.group(1))))
                        .edited(
                                NAME,
                                name -> typeIn(name.group(), fullNames).map(type -> {
                                    String simple = type.substring(type.lastIndexOf('.') + 1);
                                    return (target.isEmpty() ? "" : target + ".")
                                            + renamed.getOrDefault(simple, simple)
                                            + name.group().substring(type.length());
                                }))
                        .edited(Pattern.compile("\\.?" + WORD), word -> Optional.ofNullable(renamed.get(word.group())))
                        .text);
        return fitted;
    }

    /** Imports by name each class that it imports with a star, and that a class of another package would hide after the move. */
    private String importsHiddenBy(Collection<JavaSource> others) {
        List<String> starred = IMPORT.matcher(code)
                .results()
                .filter(line -> line.group(2).equals("*"))
                .map(line -> line.group(1))
                .toList();
        return others.stream()
                .flatMap(other -> other.types.keySet().stream().filter(type -> !sees(other, type)))
                .filter(type -> !declares(type) && mentions(code, type))
                .flatMap(type -> starred.stream().map(from -> from + "." + type))
                .filter(JavaSource::isPublicClass)
                .map(type -> "import " + type + ";")
                .collect(Collectors.joining());
    }

    private boolean sees(JavaSource other, String type) {
        return other.packageName().equals(packageName())
                || (mentions(other.types.get(type), "public")
                        && IMPORT.matcher(code)
                                .results()
                                .anyMatch(line -> line.group(1).equals(other.packageName())
                                        && List.of("*", type).contains(line.group(2))));
    }

    private static boolean isPublicClass(String name) {
        try {
            return Modifier.isPublic(Class.forName(name, false, JavaSource.class.getClassLoader())
                    .getModifiers());
        } catch (ClassNotFoundException none) {
            return false;
        }
    }

    private JavaSource edited(Pattern pattern, Function<MatchResult, Optional<String>> replacement) {
        StringBuilder edited = new StringBuilder(text);
        for (MatchResult found : pattern.matcher(code).results().toList().reversed()) {
            replacement
                    .apply(found)
                    .ifPresent(words -> edited.replace(
                            found.start(), found.end(), words + found.group().replaceAll("[^\\r\\n]", "")));
        }
        return new JavaSource(edited.toString());
    }
}
