package dev.drydock.course.grade.submission;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.library.JarFiles;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a student's code can use: Drydock, without the protocols that it has built in. */
public final class StudentClasses {
    private static final List<String> HIDDEN =
            List.of("dev.drydock.raft.", "dev.drydock.paxos.", "dev.drydock.scenario.example.");

    private StudentClasses() {}

    /** Returns a new loader of a student's classes, so their static fields are new too. */
    public static URLClassLoader loader(Path classes) throws IOException {
        return new URLClassLoader(Protocols.PLUG_INS, new URL[] {classes.toUri().toURL()}, new WithoutProtocols());
    }

    /** Returns the innermost call in a student's code, such as {@code Raft.onTimeout(Raft.java:12)}. */
    public static Optional<String> place(StackTraceElement... frames) {
        return Stream.of(frames)
                .filter(frame -> Protocols.PLUG_INS.equals(frame.getClassLoaderName()))
                .findFirst()
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")");
    }

    /** Returns true if a class comes with Drydock, and not from the submission. */
    public static boolean isOurs(String type) {
        return StudentClasses.class.getResource("/" + type.replace('.', '/') + ".class") != null;
    }

    /** Returns the class path for the compiler. Libraries are left out, since they may change with any release. */
    static String forCompiler() {
        return JarFiles.onClassPath().stream()
                .filter(entry -> Files.isDirectory(entry)
                        || String.valueOf(entry.getFileName()).matches("drydock-(?!raft|paxos).*"))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static final class WithoutProtocols extends ClassLoader {
        WithoutProtocols() {
            super(StudentClasses.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (HIDDEN.stream().anyMatch(name::startsWith)) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }

        /** Hides Drydock's own lists of providers. */
        @Override
        public Enumeration<URL> getResources(String name) {
            return Collections.emptyEnumeration();
        }
    }
}
