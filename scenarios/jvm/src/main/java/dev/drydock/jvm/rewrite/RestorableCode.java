package dev.drydock.jvm.rewrite;

import dev.drydock.scenario.LoopEnd;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A new copy of a class and of all that it uses, for a host that saves and restores their fields itself. Clocks, random numbers
 * and threads are those of the current {@link VirtualProcess}. Static fields stay where reflection finds them, and objects
 * without a hash code of their own all have the same, so equal fields mean equal behaviour.
 */
public final class RestorableCode {
    /** What code asks of its process. */
    public enum Use {
        CLOCK,
        RANDOM,
        OTHER
    }

    private final List<Class<?>> classes = new ArrayList<>();
    private final Map<Use, Set<String>> lines = new EnumMap<>(Use.class);

    /** Loads the classes with assertions off, and does not initialize them. */
    public RestorableCode(ClassLoader source, String name) throws ClassNotFoundException {
        boolean endsLoops =
                source.equals(source.loadClass(LoopEnd.class.getName()).getClassLoader());
        RewritingLoader loader = new RewritingLoader(source, source, List.of(), (bytes, shapes) -> {
            byte[] rewritten =
                    ClassRewriter.rewrite(bytes, type -> shapes.apply(type).map(ClassShape::shared), true);
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(rewritten).accept(new Calls(writer), 0);
            return endsLoops ? LoopCalls.added(writer.toByteArray(), LoopEnd.class, "check") : writer.toByteArray();
        });
        loader.clearAssertionStatus();
        List<String> names = new ArrayList<>(List.of(name.replace('.', '/')));
        for (int place = 0; place < names.size(); place++) {
            byte[] bytes = loader.original(names.get(place));
            if (bytes != null) {
                classes.add(loader.loadClass(names.get(place).replace('/', '.')));
                Singletons.mentioned(new ClassReader(bytes)).stream()
                        .filter(type -> !names.contains(type))
                        .forEach(names::add);
            }
        }
        if (classes.isEmpty()) {
            throw new ClassNotFoundException(name);
        }
    }

    /** Returns true for a class that was loaded as a rewritten copy, and for its lambdas. */
    public static boolean isCopy(Class<?> type) {
        return type.getClassLoader() instanceof RewritingLoader;
    }

    /** Returns the class that was asked for, and then those that it leads to. */
    public List<Class<?>> classes() {
        return List.copyOf(classes);
    }

    /** Returns false if the code does the same outside of a process. */
    public boolean needsProcess() {
        return !lines.isEmpty();
    }

    /** Returns places such as {@code Node.java:12}. */
    public List<String> lines(Use use) {
        return List.copyOf(lines.getOrDefault(use, Set.of()));
    }

    /** Notes the calls of hooks, and adds {@link Hooks#addHandler}. */
    private final class Calls extends ClassVisitor {
        private String file;
        private int line;

        Calls(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitSource(String source, String debug) {
            file = source;
            super.visitSource(source, debug);
        }

        @Override
        public MethodVisitor visitMethod(int access, String method, String type, String generic, String[] thrown) {
            return new MethodVisitor(api, super.visitMethod(access, method, type, generic, thrown)) {
                @Override
                public void visitLineNumber(int number, Label start) {
                    line = number;
                    super.visitLineNumber(number, start);
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
                    note(owner, name);
                    if (opcode == Opcodes.INVOKEVIRTUAL
                            && owner.equals("java/util/logging/Logger")
                            && name.equals("addHandler")) {
                        super.visitMethodInsn(
                                Opcodes.INVOKESTATIC,
                                ClassRewriter.HOOKS,
                                name,
                                "(L" + owner + ";" + type.substring(1),
                                false);
                    } else {
                        super.visitMethodInsn(opcode, owner, name, type, isInterface);
                    }
                }

                @Override
                public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... arguments) {
                    super.visitInvokeDynamicInsn(name, type, bootstrap, arguments);
                    for (Object argument : arguments) {
                        if (argument instanceof Handle to) {
                            note(to.getOwner(), to.getName());
                        }
                    }
                }
            };
        }

        private void note(String owner, String name) {
            boolean isHook = owner.equals(ClassRewriter.HOOKS);
            if (isHook || owner.equals(Type.getInternalName(ProcessRandom.class))) {
                lines.computeIfAbsent(isHook ? Replacements.useOf(name) : Use.RANDOM, any -> new LinkedHashSet<>())
                        .add(file + ":" + line);
            }
        }
    }
}
