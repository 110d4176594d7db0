package dev.drydock.jvm.rewrite;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Opcodes;

/**
 * What the rewriting of other classes must know of a class.
 *
 * @param statics by the name of each static field, whether every process has its own
 */
record ClassShape(String superName, Map<String, Boolean> statics) {
    /** Finds a class by its internal name; empty if it is not rewritten. */
    interface Finder extends Function<String, Optional<ClassShape>> {
        /** Returns true if every process has its own value of a static field, which may be inherited. */
        default boolean isPerProcess(String owner, String field) {
            return apply(owner)
                    .map(shape -> shape.statics().containsKey(field)
                            ? shape.statics().get(field)
                            : isPerProcess(shape.superName(), field))
                    .orElse(false);
        }

        /** Returns the class itself or its nearest superclass that is not rewritten. */
        default String unchangedBase(String name) {
            return apply(name).map(shape -> unchangedBase(shape.superName())).orElse(name);
        }
    }

    /** Returns it without any field that a process has for itself. */
    ClassShape shared() {
        return new ClassShape(superName, Map.of());
    }

    static ClassShape of(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        Map<String, Boolean> statics = new LinkedHashMap<>();
        boolean isInterface = (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public FieldVisitor visitField(int access, String name, String type, String generic, Object value) {
                        if ((access & Opcodes.ACC_STATIC) != 0) {
                            statics.put(name, !isInterface && mayChange(access, type));
                        }
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        return new ClassShape(reader.getSuperName(), statics);
    }

    static boolean mayChange(int access, String type) {
        boolean mayBeCopied = type.startsWith("[")
                || (type.startsWith("Ljava/util/")
                        && !type.startsWith("Ljava/util/logging/")
                        && !type.startsWith("Ljava/util/regex/"));
        return (access & Opcodes.ACC_SYNTHETIC) == 0 && ((access & Opcodes.ACC_FINAL) == 0 || mayBeCopied);
    }
}
