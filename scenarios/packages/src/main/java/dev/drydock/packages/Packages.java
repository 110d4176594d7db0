package dev.drydock.packages;

import dev.drydock.build.licence.ThirdPartyList;
import dev.drydock.live.fleet.image.NativeLibraries;
import dev.drydock.packages.site.Site;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
 * same bytes, except for the lab page, whose WebAssembly differs each time that TeaVM compiles it. If a checkout's path has
 * blanks or letters outside ASCII, the JVM also writes other archives of loaded classes, which are in the packages with their own Java.
 */
public final class Packages {
    private final Path checkout;
    private final Path work;
    private final Path dist;
    private final String name;
    private final Installation plain;
    private final Installation withJava;

    private Packages(Path checkout, Path work, String version, Instant date) {
        this.checkout = checkout;
        this.work = work;
        this.dist = checkout.resolve("dist");
        this.name = "drydock-" + version;
        this.plain = new Installation(work.resolve("plain").resolve(name), version, date);
        this.withJava = new Installation(work.resolve(name), version, date);
    }

    /**
     * Makes one of two steps. The first needs no lab page, so that the build makes it while the page is compiled.
     *
     * @param arguments {@code prepare} or {@code pack}, the checkout, a folder for temporary files, the version, the
     *     date of the files if neither {@code SOURCE_DATE_EPOCH} nor Git knows one, and then a folder with fonts for
     *     the first step or the project's address for the second
     */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Path checkout = Path.of(arguments[1]).toAbsolutePath().normalize();
        Packages packages = new Packages(
                checkout, Path.of(arguments[2]), arguments[3], BuildDate.of(checkout, Instant.parse(arguments[4])));
        if (arguments[0].equals("prepare")) {
            packages.prepare(Path.of(arguments[5]));
        } else {
            packages.pack(URI.create(arguments[5]));
        }
    }

    /** Writes both installations. */
    private void prepare(Path fonts) throws IOException {
        for (Path earlier : packages(Files.createDirectories(dist))) {
            Files.delete(earlier);
        }
        emptied(work);
        Path forProjects = work.resolve("for-projects");
        Path javadoc = forProjects.resolve(Javadoc.FOLDER);
        new Javadoc(checkout, plain.version()).write(javadoc);
        new MavenRepository(checkout, forProjects.resolve("repository"), javadoc, plain.date()).write();
        plain.write(checkout, forProjects);
        withJava.write(checkout, forProjects);
        Path linked = work.resolve("runtime");
        PackagedJava.write(linked, fonts);
        Path java = Files.move(linked, withJava.folder().resolve("runtime"));
        new LoadedClasses(java, withJava).write(work);
    }

    /** Adds the lab page, the site and the lists of licences, and writes the packages. */
    private void pack(URI address) throws IOException, InterruptedException, ExecutionException {
        for (Installation each : List.of(plain, withJava)) {
            Files.copy(
                    dist.resolve("lab.html"), each.folder().resolve("lab.html"), StandardCopyOption.REPLACE_EXISTING);
            writeSite(each.folder(), "lab.html");
        }
        writeSite(dist, "lab.html");
        writeSite(dist.resolve("lab"), "index.html");
        ThirdParty libraries = ThirdParty.of(plain, checkout);
        ThirdParty andJava = libraries.withJava(withJava.folder().resolve("runtime"));
        Files.writeString(
                plain.folder().resolve(ThirdPartyList.FILE),
                libraries.withJavadoc(plain).text());
        Files.writeString(
                withJava.folder().resolve(ThirdPartyList.FILE),
                andJava.withJavadoc(withJava).text());
        List<Step> steps = new ArrayList<>();
        steps.add(() -> Archives.tarGz(plain.folder(), plain.date(), dist.resolve(name + ".tar.gz")));
        steps.add(() -> Archives.zip(plain.folder(), plain.date(), dist.resolve(name + ".zip")));
        steps.add(() ->
                Archives.tarGz(withJava.folder(), withJava.date(), dist.resolve(name + "-" + platform() + ".tar.gz")));
        if (platform().startsWith("linux")) {
            steps.addAll(forLinux(andJava, address));
        }
        inParallel(steps);
        for (Path file : packages(dist)) {
            System.out.printf(Locale.ROOT, "%6.1f MB  dist/%s%n", Files.size(file) / 1e6, file.getFileName());
        }
    }

    /** Writes the manual's site into a folder that has the lab page under this name. */
    private void writeSite(Path folder, String lab) throws IOException {
        emptied(folder.resolve(Site.FOLDER));
        new Site(plain.folder(), plain.version(), checkout).write(folder, lab, Javadoc.FOLDER);
    }

    /** Returns the steps that write the Debian package and the container image. */
    private List<Step> forLinux(ThirdParty thirdParty, URI address) throws IOException {
        Path java = withJava.folder().resolve("runtime");
        List<Path> libraries = NativeLibraries.of(java);
        List<SystemPackage> system = SystemPackage.owning(libraries);
        DebianPackage debian = new DebianPackage(withJava, system, address, work);
        Step deb = () -> debian.write(dist.resolve(debian.fileName()));
        List<Path> unknown = new ArrayList<>(libraries);
        system.forEach(each -> unknown.removeAll(each.libraries()));
        if (!unknown.isEmpty()) {
            System.err.println("The container image is left out: it must list the licences of the system's libraries,"
                    + " but dpkg does not know " + unknown + ". Build it on Debian or Ubuntu.");
            return List.of(deb);
        }
        ContainerImage image = new ContainerImage(
                withJava,
                new LoadedClasses(java, withJava).file(),
                libraries,
                thirdParty.withSystem(system),
                dist,
                work);
        return List.of(deb, () -> image.write(dist.resolve(name + "-docker.tar.gz")));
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

    /** The lab page and the site are in the same folder. */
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
