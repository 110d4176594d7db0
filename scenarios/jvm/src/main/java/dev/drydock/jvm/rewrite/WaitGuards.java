package dev.drydock.jvm.rewrite;

import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Moves each call that may block, and each reference to one, into a new method that asks {@link Waits} first. */
final class WaitGuards extends ClassVisitor {
    static final String PREFIX = "drydock$wait$";

    private final ClassShape.Finder classes;
    private String owner;
    private boolean inInterface;
    private boolean isTooOld;
    private int count;

    WaitGuards(ClassVisitor next, ClassShape.Finder classes) {
        super(Opcodes.ASM9, next);
        this.classes = classes;
    }

    @Override
    public void visit(int version, int access, String name, String generic, String superName, String[] interfaces) {
        owner = name;
        inInterface = (access & Opcodes.ACC_INTERFACE) != 0;
        isTooOld = (version & 0xFFFF) < (inInterface ? Opcodes.V1_8 : Opcodes.V1_5);
        super.visit(version, access, name, generic, superName, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
        return new MethodVisitor(api, super.visitMethod(access, name, descriptor, generic, thrown)) {
            @Override
            public void visitMethodInsn(int opcode, String of, String method, String type, boolean isInterface) {
                if (opcode != Opcodes.INVOKESTATIC && mayBlock(of, method + type, isInterface)) {
                    Handle guard =
                            guard(opcode, opcode == Opcodes.INVOKESPECIAL ? owner : of, of, method, type, isInterface);
                    super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, guard.getName(), guard.getDesc(), inInterface);
                } else {
                    super.visitMethodInsn(opcode, of, method, type, isInterface);
                }
            }

            @Override
            public void visitInvokeDynamicInsn(String method, String type, Handle bootstrap, Object... arguments) {
                Object[] changed = arguments.clone();
                if (bootstrap.getName().equals("metafactory")
                        && arguments[1] instanceof Handle to
                        && (to.getTag() == Opcodes.H_INVOKEVIRTUAL || to.getTag() == Opcodes.H_INVOKEINTERFACE)
                        && mayBlock(to.getOwner(), to.getName() + to.getDesc(), to.isInterface())) {
                    Type[] captured = Type.getArgumentTypes(type);
                    String target = captured.length == 0 ? to.getOwner() : captured[0].getInternalName();
                    int opcode = to.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
                    changed[1] = guard(opcode, target, to.getOwner(), to.getName(), to.getDesc(), to.isInterface());
                }
                super.visitInvokeDynamicInsn(method, type, bootstrap, changed);
            }
        };
    }

    /** An interface of the library may extend one of the JDK. */
    private boolean mayBlock(String of, String method, boolean isInterface) {
        return !isTooOld
                && Waits.BLOCKING.matcher(method).matches()
                && ((isInterface && classes.apply(of).isPresent())
                        || classes.unchangedBase(of).matches("java/lang/Thread|java/util/concurrent/(?!atomic/).*"));
    }

    private Handle guard(int opcode, String target, String of, String method, String type, boolean isInterface) {
        Handle guard = new Handle(
                Opcodes.H_INVOKESTATIC, owner, PREFIX + count++, "(L" + target + ";" + type.substring(1), inInterface);
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        MethodVisitor code = super.visitMethod(access, guard.getName(), guard.getDesc(), null, null);
        Type[] arguments = Type.getArgumentTypes(type);
        code.visitCode();
        code.visitVarInsn(Opcodes.ALOAD, 0);
        if (opcode == Opcodes.INVOKESPECIAL) {
            code.visitLdcInsn(Type.getObjectType(of));
        } else {
            code.visitInsn(Opcodes.ACONST_NULL);
        }
        code.visitLdcInsn(method + type);
        code.visitLdcInsn(of.replaceFirst(".*[/$]", "") + "." + method);
        code.visitLdcInsn(arguments.length);
        code.visitTypeInsn(Opcodes.ANEWARRAY, ClassRewriter.OBJECT);
        for (int i = 0, slot = 1; i < arguments.length; slot += arguments[i++].getSize()) {
            code.visitInsn(Opcodes.DUP);
            code.visitLdcInsn(i);
            code.visitVarInsn(arguments[i].getOpcode(Opcodes.ILOAD), slot);
            ClassRewriter.box(code, arguments[i]);
            code.visitInsn(Opcodes.AASTORE);
        }
        String check = "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/String;Ljava/lang/String;[Ljava/lang/Object;)V";
        code.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(Waits.class), "check", check, false);
        code.visitVarInsn(Opcodes.ALOAD, 0);
        for (int i = 0, slot = 1; i < arguments.length; slot += arguments[i++].getSize()) {
            code.visitVarInsn(arguments[i].getOpcode(Opcodes.ILOAD), slot);
        }
        code.visitMethodInsn(opcode, of, method, type, isInterface);
        ClassRewriter.end(code, Type.getReturnType(type).getOpcode(Opcodes.IRETURN));
        return guard;
    }
}
