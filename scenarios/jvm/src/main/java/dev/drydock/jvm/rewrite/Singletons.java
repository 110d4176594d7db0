package dev.drydock.jvm.rewrite;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Searches the code of a library for objects that would outlive a trial and can change. It errs towards finding one. */
public final class Singletons {
    private static final int CLASS_CONSTANT = 7;
    private static final int SKIPPED = ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES;

    private final RewritingLoader library;
    private final Set<String> judged = new HashSet<>();

    private Singletons(RewritingLoader library) {
        this.library = library;
    }

    /** Returns true if a provider can change, or an object that is kept by any class that it leads to. */
    public static boolean areIn(RewritingLoader library, Class<?> provider) {
        Singletons search = new Singletons(library);
        String root = Type.getInternalName(provider);
        if (search.canChange(root)) {
            return true;
        }
        Set<String> seen = new HashSet<>(List.of(root));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            byte[] bytes = library.original(open.remove());
            if (bytes != null) {
                ClassReader reader = new ClassReader(bytes);
                if (kept(reader).stream().anyMatch(search::canChange)) {
                    return true;
                }
                mentioned(reader).stream().filter(seen::add).forEach(open::add);
            }
        }
        return false;
    }

    static List<String> mentioned(ClassReader reader) {
        List<String> types = new ArrayList<>();
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int i = 1; i < reader.getItemCount(); i++) {
            int offset = reader.getItem(i);
            if (offset > 0 && reader.readByte(offset - 1) == CLASS_CONSTANT) {
                types.add(reader.readUTF8(offset, buffer));
            }
        }
        return types;
    }

    /** Returns the types of a class's constants, and those that its initializer creates. */
    private static List<String> kept(ClassReader reader) {
        List<String> types = new ArrayList<>();
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String type, String generic, String[] thrown) {
                        if (!name.equals("<clinit>")) {
                            return null;
                        }
                        return new MethodVisitor(Opcodes.ASM9) {
                            @Override
                            public void visitTypeInsn(int opcode, String created) {
                                if (opcode == Opcodes.NEW) {
                                    types.add(created);
                                }
                            }

                            @Override
                            public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
                                if (opcode == Opcodes.PUTSTATIC && descriptor.startsWith("L")) {
                                    types.add(Type.getType(descriptor).getInternalName());
                                }
                            }
                        };
                    }
                },
                SKIPPED);
        return types;
    }

    /** Returns false for a class of the JDK, which {@link Statics} copies, and for one that was judged before. */
    private boolean canChange(String type) {
        byte[] bytes = judged.add(type) ? library.original(type) : null;
        if (bytes == null) {
            return false;
        }
        ClassReader reader = new ClassReader(bytes);
        boolean[] found = {canChange(reader.getSuperName())};
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public FieldVisitor visitField(
                            int access, String name, String field, String generic, Object value) {
                        found[0] |= (access & Opcodes.ACC_STATIC) == 0
                                && (ClassShape.mayChange(access, field)
                                        || (field.startsWith("L")
                                                && canChange(Type.getType(field).getInternalName())));
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        return found[0];
    }
}
