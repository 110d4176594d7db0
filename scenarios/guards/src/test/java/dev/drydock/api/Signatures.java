package dev.drydock.api;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What programs of users can refer to in a class, one line for each, such as {@code pick(Request, Context): int}. */
final class Signatures {
    /** Packages that go without saying. */
    private static final Pattern COMMON = Pattern.compile("\\b(java\\.([a-z]+\\.)+|dev\\.drydock\\.)");

    /** Every class has these. */
    private static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString");

    private Signatures() {}

    /** Returns the kind and the name of a class, such as {@code interface dev.drydock.protocol.Message}. */
    static String heading(Class<?> type) {
        String kind = type.isAnnotation()
                ? "@interface"
                : type.isInterface() ? "interface" : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
        return kind + " " + type.getName();
    }

    /** Returns what a class declares itself. */
    static Set<String> declared(Class<?> type) {
        Set<String> lines = new TreeSet<>();
        if (isOpen(type)) {
            lines.add("may be extended");
        }
        supertypes(type).forEach(each -> lines.add("is a " + name(each)));
        Stream.of(type.getDeclaredFields()).filter(Signatures::isVisible).forEach(field -> lines.add(line(field)));
        Stream.of(type.getDeclaredConstructors())
                .filter(Signatures::isVisible)
                .forEach(constructor -> lines.add(line(constructor)));
        Stream.of(type.getDeclaredMethods()).filter(Signatures::isVisible).forEach(method -> lines.add(line(method)));
        return lines;
    }

    /** Returns what a class declares or inherits: a method may move to a supertype. */
    static Set<String> all(Class<?> type) {
        Set<String> lines = new TreeSet<>(declared(type));
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(each -> all(each).stream()
                        .filter(line -> !line.equals("may be extended") && !line.startsWith("new("))
                        .forEach(lines::add));
        return lines;
    }

    /** Returns the methods that a subclass or an implementation must have. */
    static Set<String> required(Class<?> type) {
        return !isOpen(type)
                ? Set.of()
                : Stream.of(type.getDeclaredMethods())
                        .filter(method -> Modifier.isAbstract(method.getModifiers()) && isVisible(method))
                        .map(Signatures::line)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isOpen(Class<?> type) {
        boolean isExtensible = type.isInterface()
                || Arrays.stream(type.getDeclaredConstructors()).anyMatch(Signatures::isVisible);
        return isExtensible && !type.isAnnotation() && !type.isSealed() && !Modifier.isFinal(type.getModifiers());
    }

    private static List<Type> supertypes(Class<?> type) {
        List<Type> types = new ArrayList<>(List.of(type.getGenericInterfaces()));
        if (type.getSuperclass() != null
                && !List.of(Object.class, Record.class, Enum.class).contains(type.getSuperclass())) {
            types.add(type.getGenericSuperclass());
        }
        return types;
    }

    private static boolean isVisible(Member member) {
        return !member.isSynthetic()
                && !OF_OBJECT.contains(member.getName())
                && (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private static String line(Field field) {
        return modifiers(field) + field.getName() + ": " + name(field.getGenericType());
    }

    private static String line(Constructor<?> constructor) {
        return modifiers(constructor) + "new(" + names(constructor.getGenericParameterTypes()) + ")";
    }

    private static String line(Method method) {
        return modifiers(method) + method.getName() + "(" + names(method.getGenericParameterTypes()) + "): "
                + name(method.getGenericReturnType());
    }

    private static String modifiers(Member member) {
        return (Modifier.isProtected(member.getModifiers()) ? "protected " : "")
                + (Modifier.isStatic(member.getModifiers()) ? "static " : "");
    }

    private static String names(Type... types) {
        return Stream.of(types).map(Signatures::name).collect(Collectors.joining(", "));
    }

    private static String name(Type type) {
        return COMMON.matcher(type.getTypeName()).replaceAll("");
    }
}
