package dev.drydock.lab.build;

import dev.drydock.lab.Lab;
import dev.drydock.record.files.Digest;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.teavm.diagnostics.DefaultProblemTextConsumer;
import org.teavm.diagnostics.Problem;
import org.teavm.diagnostics.ProblemSeverity;
import org.teavm.tooling.EmptyTeaVMToolLog;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.TeaVMTool;
import org.teavm.vm.TeaVMOptimizationLevel;

/** Compiles {@link Lab} and all that it uses with TeaVM, unless nothing has changed since the last time. */
record WebAssembly(List<Path> classPath, Path folder) {
    private static final String FILE = "lab.wasm";
    private static final String CLASSES = "classes.txt";

    /** Returns the module. */
    Path compile() throws Exception {
        Path module = folder.resolve(FILE);
        Path inputs = folder.resolve("inputs");
        String digest = digest();
        if (!Files.exists(module)
                || !Files.exists(inputs)
                || !Files.readString(inputs).equals(digest)) {
            Files.deleteIfExists(inputs);
            generate();
            Files.writeString(inputs, digest);
        }
        return module;
    }

    /** Returns the names of the classes in the module, once it is compiled. */
    List<String> classes() throws IOException {
        return Files.readAllLines(folder.resolve(CLASSES));
    }

    private void generate() throws Exception {
        TeaVMTool tool = new TeaVMTool();
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), getClass().getClassLoader())) {
            tool.setClassLoader(loader);
            tool.setClassPath(classPath.stream().map(Path::toFile).toList());
            tool.setMainClass(Lab.class.getName());
            tool.setTargetType(TeaVMTargetType.WEBASSEMBLY_GC);
            tool.setTargetDirectory(folder.toFile());
            tool.setTargetFileName(FILE);
            // HdrHistogram grows by catching exceptions of arrays.
            tool.setStrict(true);
            tool.setObfuscated(true);
            tool.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
            tool.setLog(new EmptyTeaVMToolLog());
            tool.generate();
        }
        List<String> errors = tool.getProblemProvider().getProblems().stream()
                .filter(problem -> problem.getSeverity() == ProblemSeverity.ERROR)
                .map(WebAssembly::text)
                .toList();
        if (!errors.isEmpty()) {
            throw new IllegalStateException("TeaVM cannot compile the lab; what its library lacks needs a stand-in in"
                    + " dev.drydock.lab.jdk:\n" + String.join("\n", errors));
        }
        Files.write(folder.resolve(CLASSES), tool.getClasses());
    }

    private static String text(Problem problem) {
        DefaultProblemTextConsumer text = new DefaultProblemTextConsumer();
        problem.render(text);
        return text.getText()
                + (problem.getLocation() == null
                        ? ""
                        : " in " + problem.getLocation().getMethod() + " "
                                + problem.getLocation().getSourceLocation());
    }

    /** A digest of all classes; jars of equal content are equal, because their times are fixed. */
    private String digest() throws IOException {
        Digest digest = new Digest();
        for (Path entry : classPath) {
            try (Stream<Path> files = Files.walk(entry)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    digest.add(entry.relativize(file).toString());
                    digest.add(Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
        }
        return digest.brief();
    }
}
