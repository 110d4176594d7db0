package dev.drydock.jvm.rewrite;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites one class. It adds accessors for the static fields that each process has for itself, and a hash code that does
 * not depend on the JVM. No change alters the stack at a branch, so the frames of the class stay valid.
 */
final class ClassRewriter extends ClassVisitor {
    static final String HOOKS = Type.getInternalName(Hooks.class);
    static final String HASH = "drydock$hash";
    static final String GETTER = "drydock$get$";
    static final String SETTER = "drydock$set$";
    static final String OBJECT = "java/lang/Object";

    private static final String THREAD_LOCAL_RANDOM = "java/util/concurrent/ThreadLocalRandom";
    private static final String RANDOM = Type.getInternalName(ProcessRandom.class);
    private static final int VISIBILITY = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED | Opcodes.ACC_PRIVATE;

    private record Field(int access, String name, Type type) {}

    private final ClassShape.Finder classes;
    private final boolean isRestorable;
    private final List<Field> perProcess = new ArrayList<>();
    private String name;
    private boolean hasFrames;
    private boolean hasClassConstants;
    private boolean extendsObject;
    private boolean hasHashCode;

    private ClassRewriter(ClassVisitor next, ClassShape.Finder classes, boolean isRestorable) {
        super(Opcodes.ASM9, next);
        this.classes = classes;
        this.isRestorable = isRestorable;
    }

    /** @param isRestorable for {@link RestorableCode}: hash codes stay 0, and initializers run in the current process */
    static byte[] rewrite(byte[] bytes, ClassShape.Finder classes, boolean isRestorable) {
        // ThreadLocalRandom is final, so its name is replaced wherever it occurs: in calls, descriptors and frames.
        ClassReader reader = new ClassReader(bytes) {
            @Override
            public String readUTF8(int offset, char[] buffer) {
                String text = super.readUTF8(offset, buffer);
                return text == null ? null : text.replace(THREAD_LOCAL_RANDOM, RANDOM);
            }
        };
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassRewriter rewriter =
                new ClassRewriter(isRestorable ? writer : new WaitGuards(writer, classes), classes, isRestorable);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String type, String generic, String[] thrown) {
                        rewriter.hasHashCode |= name.equals("hashCode") && type.equals("()I");
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        reader.accept(rewriter, 0);
        return writer.toByteArray();
    }

    @Override
    public void visit(int version, int access, String name, String generic, String superName, String[] interfaces) {
        this.name = name;
        hasFrames = (version & 0xFFFF) >= Opcodes.V1_6;
        hasClassConstants = (version & 0xFFFF) >= Opcodes.V1_5;
        extendsObject = OBJECT.equals(superName) && (access & Opcodes.ACC_INTERFACE) == 0;
        super.visit(version, access, name, generic, superName, interfaces);
    }

    private boolean getsHash() {
        return extendsObject && !hasHashCode;
    }

    @Override
    public FieldVisitor visitField(int access, String field, String type, String generic, Object value) {
        if ((access & Opcodes.ACC_STATIC) != 0 && classes.isPerProcess(name, field)) {
            perProcess.add(new Field(access, field, Type.getType(type)));
        }
        return super.visitField(access, field, type, generic, value);
    }

    @Override
    public MethodVisitor visitMethod(int access, String method, String type, String generic, String[] thrown) {
        MethodVisitor out = super.visitMethod(access, method, type, generic, thrown);
        boolean initializes = method.equals("<clinit>");
        return new MethodRewriter(
                initializes && !isRestorable ? new Initializer(out) : out,
                classes,
                name,
                initializes,
                method.equals("<init>") && getsHash() && !isRestorable);
    }

    @Override
    public void visitEnd() {
        for (Field field : perProcess) {
            addGetter(field);
            if ((field.access() & Opcodes.ACC_FINAL) == 0) {
                addSetter(field);
            }
        }
        if (getsHash()) {
            super.visitField(Opcodes.ACC_PRIVATE | Opcodes.ACC_TRANSIENT | Opcodes.ACC_SYNTHETIC, HASH, "I", null, null)
                    .visitEnd();
            MethodVisitor code = begin(Opcodes.ACC_PUBLIC, "hashCode", "()I");
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitFieldInsn(Opcodes.GETFIELD, name, HASH, "I");
            end(code, Opcodes.IRETURN);
        }
        super.visitEnd();
    }

    private void addGetter(Field field) {
        Type type = field.type();
        MethodVisitor code = begin(accessOf(field), GETTER + field.name(), Type.getMethodDescriptor(type));
        code.visitFieldInsn(Opcodes.GETSTATIC, name, field.name(), type.getDescriptor());
        box(code, type);
        pushOwnerAndName(code, field);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                HOOKS,
                "read",
                "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/String;)Ljava/lang/Object;",
                false);
        code.visitTypeInsn(Opcodes.CHECKCAST, boxed(type));
        if (type.getSort() < Type.ARRAY) {
            code.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL,
                    boxed(type),
                    type.getClassName() + "Value",
                    "()" + type.getDescriptor(),
                    false);
        }
        end(code, type.getOpcode(Opcodes.IRETURN));
    }

    private void addSetter(Field field) {
        Type type = field.type();
        MethodVisitor code =
                begin(accessOf(field), SETTER + field.name(), Type.getMethodDescriptor(Type.VOID_TYPE, type));
        Label done = new Label();
        code.visitVarInsn(type.getOpcode(Opcodes.ILOAD), 0);
        box(code, type);
        pushOwnerAndName(code, field);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                HOOKS,
                "write",
                "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/String;)Z",
                false);
        code.visitJumpInsn(Opcodes.IFNE, done);
        code.visitVarInsn(type.getOpcode(Opcodes.ILOAD), 0);
        code.visitFieldInsn(Opcodes.PUTSTATIC, name, field.name(), type.getDescriptor());
        code.visitLabel(done);
        if (hasFrames) {
            code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        }
        end(code, Opcodes.RETURN);
    }

    private void pushOwnerAndName(MethodVisitor code, Field field) {
        if (hasClassConstants) {
            code.visitLdcInsn(Type.getObjectType(name));
        } else {
            code.visitLdcInsn(name.replace('/', '.'));
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC, "java/lang/Class", "forName", "(Ljava/lang/String;)Ljava/lang/Class;", false);
        }
        code.visitLdcInsn(name + "." + field.name());
    }

    private static int accessOf(Field field) {
        return (field.access() & VISIBILITY) | Opcodes.ACC_STATIC;
    }

    private MethodVisitor begin(int access, String method, String type) {
        MethodVisitor code = super.visitMethod(access | Opcodes.ACC_SYNTHETIC, method, type, null, null);
        code.visitCode();
        return code;
    }

    static void end(MethodVisitor code, int returning) {
        code.visitInsn(returning);
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    static void box(MethodVisitor code, Type type) {
        if (type.getSort() < Type.ARRAY) {
            String box = boxed(type);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC, box, "valueOf", "(" + type.getDescriptor() + ")L" + box + ";", false);
        }
    }

    private static String boxed(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN -> "java/lang/Boolean";
            case Type.CHAR -> "java/lang/Character";
            case Type.BYTE -> "java/lang/Byte";
            case Type.SHORT -> "java/lang/Short";
            case Type.INT -> "java/lang/Integer";
            case Type.FLOAT -> "java/lang/Float";
            case Type.LONG -> "java/lang/Long";
            case Type.DOUBLE -> "java/lang/Double";
            default -> type.getInternalName();
        };
    }

    /** Runs a static initializer in a process of its own, because any trial may be the first to need the class. */
    private final class Initializer extends MethodVisitor {
        private final Label start = new Label();

        Initializer(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitLdcInsn(name);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "beginInitializer", "(Ljava/lang/String;)V", false);
            super.visitLabel(start);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.RETURN) {
                leave();
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            Label handler = new Label();
            super.visitTryCatchBlock(start, handler, handler, null);
            super.visitLabel(handler);
            if (hasFrames) {
                super.visitFrame(Opcodes.F_FULL, 0, null, 1, new Object[] {"java/lang/Throwable"});
            }
            leave();
            super.visitInsn(Opcodes.ATHROW);
            super.visitMaxs(stack, locals);
        }

        private void leave() {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "endInitializer", "()V", false);
        }
    }
}
