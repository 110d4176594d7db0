package dev.drydock.regression.turns;

import static dev.drydock.regression.turns.GeneratedClasses.VERSION_AT;

import dev.drydock.regression.Build;
import dev.drydock.turns.Fixtures;
import dev.drydock.turns.LoopBytes;
import dev.drydock.turns.OwnIterations;
import dev.drydock.turns.WorkerTurn;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Copies a class that JMH generated for a benchmark, with calls of {@link Fixtures} around those of {@code @Setup} and
 * {@code @TearDown} methods. JMH has no hook for that, and its profilers see a whole iteration. Fixtures of an iteration
 * are called through a {@link FixtureGate}. The measured loop is marked for {@link LoopBytes}, and {@link WorkerTurn}
 * counts its operations. The code that JMH times is not changed.
 */
final class FixtureMarks {
    private static final List<String> ANNOTATIONS =
            List.of("Lorg/openjdk/jmh/annotations/Setup;", "Lorg/openjdk/jmh/annotations/TearDown;");

    private static final String CONTROL = "org/openjdk/jmh/runner/InfraControl";
    private static final String COUNTERS = "Lorg/openjdk/jmh/annotations/AuxCounters;";

    /** The end of the name of the method with the measured loop. */
    private static final String LOOP = "_jmhStub";

    /** The class in which that loop stores sampled times. It allocates tens of kilobytes in a turn. */
    private static final String SAMPLES = "org/openjdk/jmh/util/SampleBuffer";

    private static final String RESULTS = "org/openjdk/jmh/results/RawResults";

    /** The class in which a worker returns its results. */
    private static final String TASK = "org/openjdk/jmh/results/BenchmarkTaskResult";

    /** The fields of RawResults that JMH rounds down, and the methods of {@link WorkerTurn} that do so instead. */
    private static final List<String> OPERATIONS = List.of("allOps", "measuredOps");

    /** Arguments of a fixture that are only valid during one of JMH's iterations. */
    private static final List<String> OF_A_TURN =
            List.of("Lorg/openjdk/jmh/infra/Control;", "Lorg/openjdk/jmh/infra/IterationParams;");

    /** The most frequent last. */
    private static final List<String> LEVELS = List.of("Trial", "Iteration", "Invocation");

    /** The end of the name of the subclass that JMH makes of each state. */
    private static final String STATE = "_jmhType";

    private final ClassLoader classes;

    /** By state, and by name and descriptor of its fixtures: the level. */
    private final Map<String, Map<String, String>> fixtures = new HashMap<>();

    /** The states that are {@code @AuxCounters}. */
    private final Set<String> counters = new HashSet<>();

    private IterationFixtures ofIterations = IterationFixtures.NONE;

    private FixtureMarks(ClassLoader classes) {
        this.classes = classes;
    }

    /**
     * Writes the copy.
     *
     * @param generated name of the class
     * @param folder that precedes the build on the class path
     */
    static IterationFixtures write(Build build, String generated, Path folder) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path path : build.classPath()) {
            urls.add(path.toUri().toURL());
        }
        String name = generated.replace('.', '/');
        try (URLClassLoader classes = new URLClassLoader(urls.toArray(URL[]::new), null)) {
            FixtureMarks marks = new FixtureMarks(classes);
            Optional<byte[]> copy = marks.copy(name);
            if (copy.isPresent()) {
                Path file = folder.resolve(name + ".class");
                GeneratedClasses.copyPackage(classes.getResource(name + ".class"), file.getParent());
                Files.write(file, copy.get());
            }
            return marks.ofIterations;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Optional<byte[]> copy(String name) {
        return read(name).map(original -> {
            ClassWriter writer = new ClassWriter(0);
            reader(original).accept(new Marking(writer), 0);
            byte[] copy = writer.toByteArray();
            copy[VERSION_AT] = original[VERSION_AT];
            return copy;
        });
    }

    private Optional<byte[]> read(String name) {
        try (InputStream in = classes.getResourceAsStream(name + ".class")) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** ASM refuses versions of Java that are newer than itself, although all that is needed here stays the same. */
    private static ClassReader reader(byte[] original) {
        byte[] bytes = original.clone();
        bytes[VERSION_AT] = (byte) Math.min(bytes[VERSION_AT] & 0xff, Opcodes.V25);
        return new ClassReader(bytes);
    }

    /** Returns the fixtures of a state, including those that it inherits. */
    private Map<String, String> fixturesOf(String state) {
        Map<String, String> found = new HashMap<>();
        for (String name = state; name != null && !name.startsWith("java/"); ) {
            Optional<ClassReader> reader = read(name).map(FixtureMarks::reader);
            reader.ifPresent(each -> each.accept(new Finding(state, found), ClassReader.SKIP_CODE));
            name = reader.map(ClassReader::getSuperName).orElse(null);
        }
        return found;
    }

    /** Collects the fixtures of one class. */
    private final class Finding extends ClassVisitor {
        private final String state;
        private final Map<String, String> found;

        Finding(String state, Map<String, String> found) {
            super(Opcodes.ASM9);
            this.state = state;
            this.found = found;
        }

        @Override
        public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
            if (annotation.equals(COUNTERS)) {
                counters.add(state);
            }
            return null;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            return new MethodVisitor(api) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    if (!ANNOTATIONS.contains(annotation)) {
                        return null;
                    }
                    found.putIfAbsent(name + descriptor, "Trial");
                    return new AnnotationVisitor(api) {
                        @Override
                        public void visitEnum(String key, String type, String level) {
                            // A method may have two levels, as setup and as teardown.
                            found.merge(
                                    name + descriptor,
                                    level,
                                    BinaryOperator.maxBy(Comparator.comparingInt(LEVELS::indexOf)));
                        }
                    };
                }
            };
        }
    }

    /** Adds the calls. */
    private final class Marking extends ClassVisitor {
        private final List<FixtureGate> gates = new ArrayList<>();
        private String generated;

        Marking(ClassWriter writer) {
            super(Opcodes.ASM9, writer);
        }

        @Override
        public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
            generated = name;
            super.visit(version, access, name, signature, parent, interfaces);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, thrown)) {
                // For each method of a group, JMH gets the states, sets them up, measures, and tears them down.
                private boolean teardown;

                private String lastField = "";

                @Override
                public void visitFieldInsn(int opcode, String owner, String field, String type) {
                    lastField = owner.equals(RESULTS) ? field : "";
                    super.visitFieldInsn(opcode, owner, field, type);
                }

                @Override
                public void visitInsn(int opcode) {
                    if (opcode == Opcodes.D2L && OPERATIONS.contains(lastField)) {
                        FixtureGate.call(mv, WorkerTurn.class, lastField, "(D)J");
                    } else {
                        super.visitInsn(opcode);
                    }
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String method, String type, boolean isInterface) {
                    if (owner.equals(generated) && method.startsWith("_jmh_tryInit")) {
                        teardown = false;
                    } else if (owner.equals(CONTROL) && method.equals("preTearDown")) {
                        teardown = true;
                    } else if (owner.equals(CONTROL) && method.equals("preSetup")) {
                        FixtureGate.call(mv, OwnIterations.class, "workBegins", "()V");
                    }
                    Runnable call = () -> super.visitMethodInsn(opcode, owner, method, type, isInterface);
                    Optional<String> level = level(owner, method + type);
                    if (level.equals(Optional.of("Iteration")) && mayWait(owner, type)) {
                        FixtureGate gate = new FixtureGate("drydock$" + gates.size(), owner, method, type, teardown);
                        gates.add(gate);
                        super.visitMethodInsn(Opcodes.INVOKESTATIC, generated, gate.name(), gate.descriptor(), false);
                    } else if (level.equals(Optional.of("Invocation"))) {
                        around(call, Fixtures.class, "beforeInvocation", "afterInvocation");
                    } else if (level.isPresent()) {
                        around(call, Fixtures.class, "before", "after");
                    } else if (owner.equals(generated) && method.endsWith(LOOP)) {
                        around(call, LoopBytes.class, "begin", "end");
                    } else if (owner.equals(SAMPLES)) {
                        around(call, LoopBytes.class, "pause", "resume");
                    } else if (owner.equals(TASK) && method.equals("<init>")) {
                        call.run();
                        super.visitInsn(Opcodes.DUP);
                        FixtureGate.call(mv, WorkerTurn.class, "done", "(L" + TASK + ";)V");
                    } else {
                        call.run();
                    }
                }

                private void around(Runnable call, Class<?> marks, String before, String after) {
                    FixtureGate.call(mv, marks, before, "()V");
                    call.run();
                    FixtureGate.call(mv, marks, after, "()V");
                }
            };
        }

        @Override
        public void visitEnd() {
            gates.forEach(gate -> gate.addTo(cv));
            super.visitEnd();
        }

        /** Records a fixture of an iteration, and returns true if it need not run in each turn. */
        private boolean mayWait(String state, String type) {
            IterationFixtures kind;
            if (counters.contains(state)) {
                // Counters with arguments may be copied from other states, which must then be reset as often.
                kind = type.equals("()V") ? IterationFixtures.COUNTERS : IterationFixtures.EACH_TURN;
            } else {
                kind = type.endsWith(")V") && OF_A_TURN.stream().noneMatch(type::contains)
                        ? IterationFixtures.SELDOM
                        : IterationFixtures.EACH_TURN;
            }
            ofIterations = ofIterations.and(kind);
            return kind == IterationFixtures.SELDOM;
        }

        /** Returns the level of a method; empty if it is no fixture. */
        private Optional<String> level(String owner, String method) {
            return owner.endsWith(STATE)
                    ? Optional.ofNullable(fixtures.computeIfAbsent(owner, FixtureMarks.this::fixturesOf)
                            .get(method))
                    : Optional.empty();
        }
    }
}
