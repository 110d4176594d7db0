package dev.drydock;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the methods and constructors that no chain of calls reaches from a command, a provider or the public API. What a
 * library could call by reflection counts as reached, so some unused members escape.
 */
final class UnreachedMembers {
    private static final String ROOT = "dev.drydock.";
    private static final Set<String> CALLED_BY_THE_JVM = Set.of("main", "premain", "<clinit>");

    private final List<JavaCodeUnit> members = new ArrayList<>();
    private final Map<JavaCodeUnit, List<JavaCodeUnit>> overriders = new HashMap<>();
    private final Set<JavaCodeUnit> reached = new HashSet<>();
    private final Deque<JavaCodeUnit> open = new ArrayDeque<>();

    /**
     * Searches the classes.
     *
     * @param api classes whose public and protected members are called from outside
     */
    UnreachedMembers(JavaClasses classes, Predicate<JavaClass> api) {
        for (JavaClass type : classes) {
            members.addAll(type.getCodeUnits());
            Set<JavaClass> above = new HashSet<>(type.getAllRawInterfaces());
            above.addAll(type.getAllRawSuperclasses());
            // The methods of a library that is not on the class path are unknown, so any might be overridden.
            boolean exposed = api.test(type) || !above.stream().allMatch(JavaClass::isFullyImported);
            Set<JavaMethod> methods = type.getAllMethods();
            Map<String, List<JavaMethod>> byName = methods.stream().collect(Collectors.groupingBy(JavaMethod::getName));
            for (JavaMethod method : methods) {
                if (!method.getOwner().equals(type) && !is(method, JavaModifier.STATIC)) {
                    noteOverriders(method, byName.get(method.getName()));
                }
                if (!classes.contain(method.getOwner().getName())) {
                    reach(method);
                }
            }
            if (exposed) {
                Stream.concat(methods.stream(), type.getConstructors().stream())
                        .filter(member -> is(member, JavaModifier.PUBLIC) || is(member, JavaModifier.PROTECTED))
                        .forEach(this::reach);
            }
        }
        keep(UnreachedMembers::isCalledByReflection);
    }

    /** Counts these members, and all that they call, as reached. */
    void keep(Predicate<JavaCodeUnit> which) {
        members.stream().filter(which).forEach(this::reach);
        while (!open.isEmpty()) {
            JavaCodeUnit member = open.remove();
            overriders.getOrDefault(member, List.of()).forEach(this::reach);
            Stream.concat(member.getCallsFromSelf().stream(), member.getCodeUnitReferencesFromSelf().stream())
                    .filter(call -> call.getTargetOwner().getName().startsWith(ROOT))
                    .forEach(call -> call.getTarget().resolveMember().ifPresent(this::reach));
        }
        members.removeIf(reached::contains);
    }

    /** Returns the members that are not reached. */
    Stream<JavaCodeUnit> stream() {
        return members.stream().filter(member -> !is(member, JavaModifier.SYNTHETIC));
    }

    /** Returns a name such as {@code sim.Simulation.at(long, Runnable)}. */
    static String name(JavaCodeUnit member) {
        return member.getOwner().getName().replace(ROOT, "") + "." + member.getName()
                + member.getRawParameterTypes().stream()
                        .map(JavaClass::getSimpleName)
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    private void noteOverriders(JavaMethod inherited, List<JavaMethod> sameName) {
        for (JavaMethod other : sameName) {
            if (!other.equals(inherited) && other.getRawParameterTypes().equals(inherited.getRawParameterTypes())) {
                overriders.computeIfAbsent(inherited, any -> new ArrayList<>()).add(other);
            }
        }
    }

    private static boolean isCalledByReflection(JavaCodeUnit member) {
        JavaClass owner = member.getOwner();
        String name = member.getName();
        if (CALLED_BY_THE_JVM.contains(name) || !member.getAnnotations().isEmpty()) {
            return true;
        }
        boolean noParameters = member.getRawParameterTypes().isEmpty();
        if (member.isConstructor()) {
            return owner.isRecord() ? isCanonical(member) : noParameters;
        }
        return owner.isEnum()
                ? name.equals("values") || name.equals("valueOf")
                : owner.isRecord() && noParameters && owner.tryGetField(name).isPresent();
    }

    private static boolean isCanonical(JavaCodeUnit constructor) {
        return constructor.getConstructorCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(Record.class));
    }

    private void reach(JavaCodeUnit member) {
        if (reached.add(member)) {
            open.add(member);
        }
    }

    private static boolean is(JavaCodeUnit member, JavaModifier modifier) {
        return member.getModifiers().contains(modifier);
    }
}
