package dev.drydock.regression.turns;

import dev.drydock.turns.Fixtures;
import dev.drydock.turns.OwnIterations;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A method that is added to a generated class. It calls a fixture of an iteration only in the turns in which one of the
 * {@link OwnIterations} begins or ends.
 *
 * @param state the class of the fixture
 * @param type the descriptor of the fixture, which returns nothing
 */
record FixtureGate(String name, String state, String fixture, String type, boolean teardown) {

    /** Returns its descriptor: it takes the state and the arguments of the fixture. */
    String descriptor() {
        return "(L" + state + ";" + type.substring(1);
    }

    void addTo(ClassVisitor generated) {
        MethodVisitor code = generated.visitMethod(
                Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC, name, descriptor(), null, null);
        Label end = new Label();
        code.visitCode();
        call(code, OwnIterations.class, teardown ? "endsNow" : "beginsNow", "()Z");
        code.visitJumpInsn(Opcodes.IFEQ, end);
        call(code, Fixtures.class, "before", "()V");
        int slots = 0;
        for (Type argument : Type.getArgumentTypes(descriptor())) {
            code.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slots);
            slots += argument.getSize();
        }
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, state, fixture, type, false);
        call(code, Fixtures.class, "after", "()V");
        code.visitLabel(end);
        code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(slots, slots);
        code.visitEnd();
    }

    /** Adds the call of a static method. */
    static void call(MethodVisitor code, Class<?> owner, String method, String type) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(owner), method, type, false);
    }
}
