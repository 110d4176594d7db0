package dev.drydock.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Writes all packages into the folder {@code dist} of a checkout. The same commit, built with the same JDK, gives the
 * same bytes, unless a checkout's path has blanks or letters outside ASCII: then the JVM writes other archives of loaded
 * classes, which are in the packages with their own Java.
 */
public final class Packages {
    private Packages() {}

    /**
     * Writes the packages.
     *
     * @param arguments the checkout, a folder for temporary files, the version, the date of the files if neither
     *     {@code SOURCE_DATE_EPOCH} nor Git knows one, and a folder with fonts
     */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Path checkout = Path.of(arguments[0]).toAbsolutePath().normalize();
        Path work = Path.of(arguments[1]);
        String version = arguments[2];
        Instant date = BuildDate.of(checkout, Instant.parse(arguments[3]));
        String name = "drydock-" + version;
        Path dist = Files.createDirectories(checkout.resolve("dist"));
        for (Path earlier : packages(dist)) {
            Files.delete(earlier);
        }
        emptied(work);

        Installation installation = new Installation(work.resolve(name), version, date);
        Path linked = work.resolve("runtime");
        inParallel(List.of(() -> PackagedJava.write(linked, Path.of(arguments[4])), () -> {
            installation.write(checkout);
            Archives.tarGz(installation.folder(), date, dist.resolve(name + ".tar.gz"));
            Archives.zip(installation.folder(), date, dist.resolve(name + ".zip"));
        }));

        Path java = Files.move(linked, installation.folder().resolve("runtime"));
        Path classes = new LoadedClasses(java, installation).write(work);
        List<Step> withJava = new ArrayList<>();
        withJava.add(
                () -> Archives.tarGz(installation.folder(), date, dist.resolve(name + "-" + platform() + ".tar.gz")));
        if (platform().startsWith("linux")) {
            DebianPackage debian = new DebianPackage(installation, work);
            withJava.add(() -> debian.write(dist.resolve(debian.fileName())));
            withJava.add(
                    () -> new ContainerImage(installation, classes, work).write(dist.resolve(name + "-docker.tar.gz")));
        }
        inParallel(withJava);
        for (Path file : packages(dist)) {
            System.out.printf(Locale.ROOT, "%6.1f MB  dist/%s%n", Files.size(file) / 1e6, file.getFileName());
        }
    }

    /** Writes files that no other step reads or writes meanwhile. */
    private interface Step {
        void run() throws IOException;
    }

    private static void inParallel(List<Step> steps) throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> running = new ArrayList<>();
            for (Step step : steps) {
                running.add(threads.submit(() -> {
                    step.run();
                    return null;
                }));
            }
            for (Future<?> each : running) {
                each.get();
            }
        }
    }

    /** Returns the platform for which this JDK links a runtime, such as {@code linux-x64}. */
    private static String platform() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        String processor = System.getProperty("os.arch");
        return (system.startsWith("mac") ? "macos" : system.startsWith("windows") ? "windows" : system) + "-"
                + (processor.equals("amd64") || processor.equals("x86_64") ? "x64" : processor);
    }

    /** The page of the lab is in the same folder. */
    private static List<Path> packages(Path dist) throws IOException {
        try (Stream<Path> files = Files.list(dist)) {
            return files.filter(file -> file.getFileName().toString().startsWith("drydock"))
                    .sorted()
                    .toList();
        }
    }

    private static Path emptied(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> walk = Files.walk(folder)) {
                for (Path each : walk.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
        return Files.createDirectories(folder);
    }
}
