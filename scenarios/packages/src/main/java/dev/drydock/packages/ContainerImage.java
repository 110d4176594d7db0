package dev.drydock.packages;

import dev.drydock.build.licence.ThirdPartyList;
import dev.drydock.live.fleet.image.SavedImage;
import dev.drydock.live.fleet.image.Tarball;
import dev.drydock.packages.site.Site;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An image from scratch for {@code docker load}: Drydock, its Java and the system libraries that this needs. There is no
 * shell, so it starts Java directly. It has no Maven repository, which a Maven outside the container could not read.
 *
 * @param installation with its own Java
 * @param classes the archive of loaded classes
 * @param libraries of the system
 * @param thirdParty what the image contains, with those libraries
 * @param site a folder with the form of the site that has no links to the Javadoc, which the image leaves out
 * @param work folder for temporary files
 */
record ContainerImage(
        Installation installation, Path classes, List<Path> libraries, ThirdParty thirdParty, Path site, Path work) {
    private static final String HOME = "/drydock";

    /** Folder where users mount their files. */
    private static final String FILES = "/work";

    void write(Path file) throws IOException {
        Path layer = work.resolve("layer.tar");
        try (Tarball tar =
                new Tarball(new BufferedOutputStream(Files.newOutputStream(layer), 1 << 16), installation.date())) {
            writeFiles(tar);
        }
        Map<String, Object> execution = Map.of(
                "Entrypoint", command(),
                "WorkingDir", FILES,
                // Any user may run it, also one without a home folder.
                "Env", List.of("HOME=/tmp", "LC_ALL=C.UTF-8"));
        List<String> names = List.of("drydock:" + installation.version(), "drydock:latest");
        try (OutputStream out = Archives.gzip(file)) {
            SavedImage.write(layer, names, execution, installation.date(), out);
        }
    }

    private void writeFiles(Tarball tar) throws IOException {
        tar.file("etc/passwd", "root:x:0:0::/tmp:/none\n".getBytes(StandardCharsets.UTF_8), 0444, 0);
        tar.file("etc/group", "root:x:0:\n".getBytes(StandardCharsets.UTF_8), 0444, 0);
        tar.folder("tmp", 01777, 0);
        tar.folder(FILES.substring(1), 01777, 0);
        Path folder = installation.folder();
        for (Path library : libraries) {
            tar.copy(library.toString().substring(1), library);
        }
        for (String part : List.of("LICENSE", "lab.html", "lib", "runtime", "scenarios")) {
            tar.tree(HOME.substring(1) + "/" + part, folder.resolve(part));
        }
        for (String part : List.of(Site.FOLDER, Site.ENTRANCE)) {
            tar.tree(HOME.substring(1) + "/" + part, site.resolve(part));
        }
        tar.file(
                HOME.substring(1) + "/" + ThirdPartyList.FILE,
                thirdParty.text().getBytes(StandardCharsets.UTF_8),
                0644,
                0);
    }

    private List<String> command() throws IOException {
        List<String> command = new ArrayList<>(List.of(
                HOME + "/runtime/bin/java",
                "-XX:SharedArchiveFile=" + inside(classes),
                "-Xshare:auto",
                "-XX:-OmitStackTraceInFastThrow",
                "-Xlog:disable",
                // No collector is named: Java would refuse to start if the user named another.
                "-Ddrydock.heap.variable=JDK_JAVA_OPTIONS",
                "-Djava.awt.headless=true",
                "-Ddrydock.terminal=auto",
                "-Ddrydock.home=" + HOME,
                "-Ddrydock.app=" + HOME + "/lib",
                "-cp"));
        command.add(installation.jars().stream().map(this::inside).collect(Collectors.joining(":")));
        command.add("dev.drydock.cli.Drydock");
        return command;
    }

    private String inside(Path file) {
        return HOME + "/" + installation.folder().relativize(file);
    }
}
