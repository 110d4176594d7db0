package dev.drydock.jvm.rewrite;

import static dev.drydock.jvm.rewrite.ClassRewriter.HOOKS;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Redirects the calls and static fields of one method to {@link Hooks}. */
final class MethodRewriter extends MethodVisitor {
    private static final String THREADS = "Ljava/util/concurrent/ThreadFactory;";
    private static final Pattern POOL = Pattern.compile("java/util/concurrent/(Scheduled)?ThreadPoolExecutor");
    private static final Pattern POOL_FACTORY =
            Pattern.compile("new(\\w+ThreadPool|SingleThread\\w+|ThreadPerTaskExecutor)");

    private final ClassShape.Finder classes;
    private final String owner;
    private final boolean initializes;
    private final boolean setsHash;
    /** The types of objects whose constructor has not been called yet. */
    private final List<String> created = new ArrayList<>();

    /**
     * Creates the rewriter of a method.
     *
     * @param initializes true for the static initializer
     * @param setsHash true for a constructor of a class that gets a hash code
     */
    MethodRewriter(MethodVisitor next, ClassShape.Finder classes, String owner, boolean initializes, boolean setsHash) {
        super(Opcodes.ASM9, next);
        this.classes = classes;
        this.owner = owner;
        this.initializes = initializes;
        this.setsHash = setsHash;
    }

    @Override
    public void visitFieldInsn(int opcode, String of, String field, String type) {
        boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
        if (!isStatic || (initializes && of.equals(owner)) || !classes.isPerProcess(of, field)) {
            super.visitFieldInsn(opcode, of, field, type);
        } else if (opcode == Opcodes.GETSTATIC) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, of, ClassRewriter.GETTER + field, "()" + type, false);
        } else {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, of, ClassRewriter.SETTER + field, "(" + type + ")V", false);
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == Opcodes.NEW) {
            created.add(type);
        } else if (opcode != Opcodes.ANEWARRAY && isOfLogBackend(opcode, type)) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(LibraryLogger.class),
                    "unwrapped",
                    "(Ljava/lang/Object;)Ljava/lang/Object;",
                    false);
        }
        super.visitTypeInsn(opcode, type);
    }

    /** Code that finds none of SLF4J's further interfaces uses the plain one, whose lines are kept. */
    private static boolean isOfLogBackend(int opcode, String type) {
        return type.endsWith("Logger")
                && !type.equals("org/slf4j/Logger")
                && (opcode == Opcodes.CHECKCAST || !type.startsWith("org/slf4j/spi/"));
    }

    @Override
    public void visitMethodInsn(int opcode, String of, String method, String type, boolean isInterface) {
        if (guardsPool(opcode, of, method, type)) {
            return;
        }
        refuseIfUncontrolled(of, method, type);
        if (method.equals("<init>")) {
            construct(of, type, created.remove(of));
            return;
        }
        Optional<Handle> hook = opcode == Opcodes.INVOKESPECIAL ? Optional.empty() : Replacements.of(of, method, type);
        if (hook.isPresent()) {
            call(hook.get());
        } else if (of.equals("org/slf4j/LoggerFactory") && method.equals("getLogger")) {
            super.visitInsn(Opcodes.DUP);
            super.visitMethodInsn(opcode, of, method, type, isInterface);
            String wrap = "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;";
            super.visitMethodInsn(opcode, Type.getInternalName(LibraryLogger.class), "of", wrap, false);
            super.visitTypeInsn(Opcodes.CHECKCAST, "org/slf4j/Logger");
        } else if (Replacements.takesClock(of, method, type)) {
            String arguments = type.substring(0, type.indexOf(')') + 1);
            hook("clock", arguments + "Ljava/time/Clock;");
            super.visitMethodInsn(
                    opcode, of, method, "(Ljava/time/Clock;)" + type.substring(arguments.length()), isInterface);
        } else {
            super.visitMethodInsn(opcode, of, method, type, isInterface);
            if (of.equals("java/lang/Class") && (method.equals("getMethod") || method.equals("getDeclaredMethod"))) {
                hook("reflected", "(Ljava/lang/reflect/Method;)Ljava/lang/reflect/Method;");
            }
        }
    }

    /**
     * Lets a pool be created, as builders do for defaults that are never used, but with a factory that refuses to make threads.
     * Returns false for any other call.
     */
    private boolean guardsPool(int opcode, String of, String method, String type) {
        if (of.equals("java/util/concurrent/Executors")
                && POOL_FACTORY.matcher(method).matches()) {
            boolean hasFactory = type.contains(THREADS + ")");
            if (!hasFactory) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, of, "defaultThreadFactory", "()" + THREADS, false);
            }
            hook("guarded", "(" + THREADS + ")" + THREADS);
            super.visitMethodInsn(opcode, of, method, hasFactory ? type : type.replace(")", THREADS + ")"), false);
            return true;
        }
        if (method.equals("<init>") && POOL.matcher(of).matches()) {
            super.visitMethodInsn(opcode, of, method, type, false);
            if (created.remove(of)) {
                super.visitInsn(Opcodes.DUP);
            } else {
                super.visitVarInsn(Opcodes.ALOAD, 0);
            }
            hook("guard", "(Ljava/util/concurrent/ThreadPoolExecutor;)V");
            return true;
        }
        return false;
    }

    /** @param isNew false if a constructor calls that of its superclass */
    private void construct(String of, String type, boolean isNew) {
        Optional<Handle> hook = Replacements.of(of, "<init>", type);
        if (hook.isPresent() && isNew) {
            // Compilers leave the new object on the stack; another takes its place.
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, of, "<init>", type, false);
            super.visitInsn(Opcodes.POP);
            call(hook.get());
        } else if (hook.isPresent() && (of.equals("java/util/Random") || of.equals("java/util/Date"))) {
            hook(of.equals("java/util/Date") ? "currentTimeMillis" : "seed", "()J");
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, of, "<init>", "(J)V", false);
        } else {
            if (hook.isPresent()) {
                refuse("draws random numbers (a subclass of " + of.substring(of.lastIndexOf('/') + 1) + ")");
            }
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, of, "<init>", type, false);
            if (setsHash && !isNew && of.equals(ClassRewriter.OBJECT)) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                super.visitLdcInsn(owner);
                hook("nextHash", "(Ljava/lang/String;)I");
                super.visitFieldInsn(Opcodes.PUTFIELD, owner, ClassRewriter.HASH, "I");
            }
        }
    }

    /** Treats method references like calls. One that is not controlled is refused when it is evaluated. */
    @Override
    public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... arguments) {
        Object[] changed = arguments.clone();
        for (int i = 0; i < changed.length; i++) {
            if (changed[i] instanceof Handle to && to.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                refuseIfUncontrolled(to.getOwner(), to.getName(), to.getDesc());
                Optional<Handle> hook = Replacements.of(to.getOwner(), to.getName(), to.getDesc());
                if (hook.isPresent()) {
                    changed[i] = hook.get();
                } else if (Replacements.takesClock(to.getOwner(), to.getName(), to.getDesc())) {
                    refuse("reads a clock (a reference to "
                            + Type.getObjectType(to.getOwner()).getClassName() + ".now)");
                }
            }
        }
        super.visitInvokeDynamicInsn(name, type, bootstrap, changed);
    }

    private void refuseIfUncontrolled(String of, String method, String type) {
        Uncontrolled.effectOf(method.equals("<init>") ? of : classes.unchangedBase(of), method, type)
                .ifPresent(this::refuse);
    }

    private void refuse(String what) {
        super.visitLdcInsn(what);
        hook("refuse", "(Ljava/lang/String;)V");
    }

    private void call(Handle hook) {
        hook(hook.getName(), hook.getDesc());
    }

    private void hook(String name, String type) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, type, false);
    }
}
