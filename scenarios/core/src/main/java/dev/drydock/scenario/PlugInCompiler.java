package dev.drydock.scenario;

import dev.drydock.check.model.Spec;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.leader.LeaderPolicyProvider;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.record.MeasureProvider;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.files.FileTree;
import dev.drydock.scenario.library.CodeFolder;
import dev.drydock.scenario.library.JarFiles;
import dev.drydock.scenario.library.Javac;
import dev.drydock.scenario.library.Tool;
import dev.drydock.sim.orchestration.OrchestratorProvider;
import dev.drydock.trial.PartProvider;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles the plug-ins that are given as source into a temporary folder of classes, which lasts as long as the process. */
final class PlugInCompiler {
    private static final List<Class<?>> PROVIDERS = List.of(
            ProtocolProvider.class,
            GuestProvider.class,
            PolicyProvider.class,
            PlacementPolicyProvider.class,
            LeaderPolicyProvider.class,
            OrchestratorProvider.class,
            PartProvider.class,
            MeasureProvider.class,
            SectionProvider.class,
            Spec.class);

    private static final Map<List<PlugInSources>, PlugInCompiler> BY_SOURCES = new HashMap<>();

    private final List<PlugInSources> sources;
    private final Path classes;

    /** Of the files from which the classes were compiled; null if there are none. */
    private Object stamp;

    private PlugInCompiler(List<PlugInSources> sources) {
        this.sources = sources;
        try {
            Path temporary = Files.createTempDirectory("drydock-plugin-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(temporary), "remove classes"));
            // The folder of a run names its copy after this one.
            Path first = sources.getFirst().top().toAbsolutePath().normalize();
            Path named = sources.getFirst().isProject() ? first.getParent().getParent() : first;
            classes = temporary.resolve(String.valueOf(named.getFileName()).replaceFirst("(?<=.)\\.java$", ""));
        } catch (IOException e) {
            throw new EnvironmentException("cannot create a temporary folder for the plug-in's classes: " + e, e);
        }
    }

    private static void remove(Path folder) {
        try {
            FileTree.remove(folder);
        } catch (IOException locked) {
            // It is in the system's temporary folder.
        }
    }

    /**
     * Returns the jars and folders of classes of these plug-ins. All sources become one folder, which comes first.
     *
     * @throws InputException if they do not compile
     */
    static synchronized List<Path> places(List<Path> plugins) {
        List<PlugInSources> sources = new ArrayList<>();
        List<Path> built = new ArrayList<>();
        plugins.forEach(plugin -> PlugInSources.of(plugin).ifPresentOrElse(sources::add, () -> built.add(plugin)));
        List<Path> places = JarFiles.expanded(built);
        places.forEach(JarFiles::requireUsable);
        if (sources.isEmpty()) {
            return places;
        }
        PlugInCompiler compiler = BY_SOURCES.computeIfAbsent(sources, PlugInCompiler::new);
        try {
            compiler.update(places);
        } catch (IOException e) {
            throw new EnvironmentException(
                    "cannot compile " + sources.getFirst().top() + ": " + e, e);
        }
        return Stream.concat(Stream.of(compiler.classes), places.stream()).toList();
    }

    private void update(List<Path> libraries) throws IOException {
        List<Path> java = sources.stream().flatMap(each -> each.java().stream()).toList();
        List<Path> all = new ArrayList<>(java);
        sources.forEach(each -> all.addAll(each.resources().values()));
        all.addAll(libraries);
        Object now = KeptCode.stamp(all);
        if (now.equals(stamp)) {
            return;
        } else if (java.isEmpty()) {
            throw new InputException(
                    "there is no Java file in " + sources.getFirst().top());
        }
        stamp = null;
        KeptCode.dropCurrent();
        FileTree.remove(classes);
        compile(java, libraries);
        for (PlugInSources each : sources) {
            for (Map.Entry<Path, Path> file : each.resources().entrySet()) {
                Path copy = classes.resolve(file.getKey());
                Files.createDirectories(copy.getParent());
                Files.copy(file.getValue(), copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        if (!Files.exists(classes.resolve("META-INF/services"))) {
            listProviders(libraries);
        }
        stamp = now;
    }

    private void compile(List<Path> java, List<Path> libraries) throws IOException {
        // The launcher has fifty jars more, which plug-ins must not rely on.
        Stream<Path> ours = JarFiles.onClassPath().stream()
                .filter(place -> System.getProperty("drydock.app") == null
                        || String.valueOf(place.getFileName()).startsWith("drydock-"));
        String classPath = Stream.concat(ours, libraries.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> arguments =
                new ArrayList<>(List.of("-d", Files.createDirectories(classes).toString(), "-cp", classPath));
        arguments.addAll(List.of("--release", "25", "-encoding", "UTF-8", "-g", "-parameters"));
        arguments.addAll(List.of("-proc:none", "-implicit:none", "-nowarn", "-Xmaxerrs", "5"));
        java.forEach(file -> arguments.add(file.toString()));
        Tool.Result result = Javac.run(arguments, Path.of("").toAbsolutePath());
        if (result.status() != 0) {
            throw new InputException(
                    "the plug-in does not compile:\n" + result.text().indent(2).stripTrailing());
        }
    }

    /** Lists every public class that is a provider, so that a single file needs no {@code META-INF}. */
    private void listProviders(List<Path> libraries) throws IOException {
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        List<Path> places =
                Stream.concat(Stream.of(classes), libraries.stream()).toList();
        try (URLClassLoader loader = new URLClassLoader(JarFiles.urls(places), OwnJars.classLoader())) {
            for (String file : CodeFolder.files(classes).keySet()) {
                if (!file.endsWith(".class") || file.endsWith("-info.class")) {
                    continue;
                }
                Class<?> type =
                        loader.loadClass(file.replaceFirst("\\.class$", "").replace('/', '.'));
                boolean isUsable = Modifier.isPublic(type.getModifiers()) && !Modifier.isAbstract(type.getModifiers());
                for (Class<?> kind : PROVIDERS) {
                    if (isUsable && kind.isAssignableFrom(type)) {
                        Files.write(
                                services.resolve(kind.getName()),
                                List.of(type.getName()),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.APPEND);
                    }
                }
            }
        } catch (ClassNotFoundException | LinkageError e) {
            throw new InputException("a class of " + sources.getFirst().top() + " cannot be used: " + e, e);
        }
    }
}
