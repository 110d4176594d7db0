package dev.drydock;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds the qualified names in Java sources, in imports and in code. The sources are only parsed, so neither they nor
 * their libraries have to be built.
 */
final class SourceUses {
    private SourceUses() {}

    /**
     * A qualified name in a source file.
     *
     * @param file the name of the file, without {@code .java}
     * @param name as it is written, such as {@code java.util.List.of} or {@code Math.log}
     */
    record Use(String userPackage, String file, String name) {
        String user() {
            return userPackage + "." + file;
        }

        /** Returns true if the file is in this package or below it. */
        boolean isIn(String packageName) {
            return user().startsWith(packageName + ".");
        }

        /** Returns true if the name is in this package or below it. */
        boolean isOf(String packageName) {
            return name.startsWith(packageName + ".");
        }

        String usedPackage() {
            return name.replaceFirst("\\.[A-Z*].*", "");
        }

        /** Returns the name without members and nested classes. */
        String usedClass() {
            return name.replaceFirst("(\\.[A-Z]\\w*).*", "$1");
        }
    }

    /**
     * Reads all sources in a folder.
     *
     * @param expected a package that must be among them
     */
    static List<Use> of(Path folder, String expected) {
        List<Use> uses = Files.isDirectory(folder) ? read(folder) : List.of();
        if (uses.stream().noneMatch(use -> use.isIn(expected))) {
            throw new AssertionError("the sources of " + expected + " must be in " + folder.toAbsolutePath()
                    + ", but none is there: if they have moved, change the folder in ArchitectureTest");
        }
        return uses;
    }

    private static List<Use> read(Path folder) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (Stream<Path> all = Files.walk(folder);
                StandardJavaFileManager files =
                        compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            List<Path> sources = all.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
            List<Use> uses = new ArrayList<>();
            if (!sources.isEmpty()) {
                JavacTask task = (JavacTask) compiler.getTask(
                        null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
                task.parse().forEach(unit -> addUses(unit, uses));
            }
            return uses;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addUses(CompilationUnitTree unit, List<Use> uses) {
        String file =
                Path.of(unit.getSourceFile().toUri()).getFileName().toString().replace(".java", "");
        String userPackage = String.valueOf(unit.getPackageName());
        TreeScanner<Void, Void> scanner = new TreeScanner<>() {
            @Override
            public Void visitMemberSelect(MemberSelectTree select, Void unused) {
                if (!isName(select)) {
                    return super.visitMemberSelect(select, null);
                }
                uses.add(new Use(userPackage, file, select.toString()));
                return null;
            }
        };
        scanner.scan(unit.getImports(), null);
        scanner.scan(unit.getTypeDecls(), null);
    }

    private static boolean isName(Tree tree) {
        return tree instanceof MemberSelectTree select
                ? isName(select.getExpression())
                : tree instanceof IdentifierTree;
    }
}
