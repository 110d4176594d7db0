package dev.drydock.regression.turns;

import static dev.drydock.regression.turns.GeneratedClasses.VERSION_AT;

import dev.drydock.regression.Build;
import dev.drydock.turns.Fixtures;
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
import org.objectweb.asm.Type;

/**
 * Copies a class that JMH generated for a benchmark, with calls of {@link Fixtures} around those of {@code @Setup} and
 * {@code @TearDown} methods. JMH has no hook for that, and its profilers see a whole iteration. The code that JMH times is
 * not changed.
 */
final class FixtureMarks {
    private static final List<String> ANNOTATIONS =
            List.of("Lorg/openjdk/jmh/annotations/Setup;", "Lorg/openjdk/jmh/annotations/TearDown;");

    /** The most frequent last. */
    private static final List<String> LEVELS = List.of("Trial", "Iteration", "Invocation");

    /** The end of the name of the subclass that JMH makes of each state. */
    private static final String STATE = "_jmhType";

    private final ClassLoader classes;

    /** By state, and by name and descriptor of its fixtures: the level. */
    private final Map<String, Map<String, String>> fixtures = new HashMap<>();

    /** The levels of the fixtures that were marked. */
    private final Set<String> levels = new HashSet<>();

    private FixtureMarks(ClassLoader classes) {
        this.classes = classes;
    }

    /**
     * Writes the copy, unless the benchmark has no fixtures.
     *
     * @param generated name of the class
     * @param folder that precedes the build on the class path
     * @return true if it has fixtures of an iteration
     */
    static boolean write(Build build, String generated, Path folder) throws IOException {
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
                Files.createDirectories(file.getParent());
                Files.write(file, copy.get());
            }
            return marks.levels.contains("Iteration");
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Optional<byte[]> copy(String name) {
        return read(name).flatMap(original -> {
            ClassWriter writer = new ClassWriter(0);
            reader(original).accept(new Marking(writer), 0);
            byte[] copy = writer.toByteArray();
            copy[VERSION_AT] = original[VERSION_AT];
            return levels.isEmpty() ? Optional.empty() : Optional.of(copy);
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
            reader.ifPresent(each -> each.accept(new Finding(found), ClassReader.SKIP_CODE));
            name = reader.map(ClassReader::getSuperName).orElse(null);
        }
        return found;
    }

    /** Collects the fixtures of one class. */
    private static final class Finding extends ClassVisitor {
        private final Map<String, String> found;

        Finding(Map<String, String> found) {
            super(Opcodes.ASM9);
            this.found = found;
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
        Marking(ClassWriter writer) {
            super(Opcodes.ASM9, writer);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, thrown)) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String method, String type, boolean isInterface) {
                    Optional<String> level = level(owner, method + type);
                    level.ifPresent(levels::add);
                    Optional<String> kind = level.map(each -> each.equals("Invocation") ? each : "");
                    kind.ifPresent(suffix -> call("before" + suffix));
                    super.visitMethodInsn(opcode, owner, method, type, isInterface);
                    kind.ifPresent(suffix -> call("after" + suffix));
                }

                private void call(String mark) {
                    super.visitMethodInsn(
                            Opcodes.INVOKESTATIC, Type.getInternalName(Fixtures.class), mark, "()V", false);
                }
            };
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
