package dev.drydock.live.fleet.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.image.Libraries.Library;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImagePartsTest {
    private static final Path JAVA = Path.of(System.getProperty("java.home"));

    @Test
    void aProgramNamesItsLoaderAndItsLibraries() throws IOException {
        Assumptions.assumeTrue(System.getProperty("os.name").equals("Linux"), "ELF files are Linux's");
        ElfFile java = ElfFile.read(JAVA.resolve("bin/java")).orElseThrow();
        assertThat(java.interpreter())
                .hasValueSatisfying(path -> assertThat(path).contains("ld-"));
        assertThat(java.needed()).anyMatch(name -> name.startsWith("libc."));
        ElfFile machine = ElfFile.read(JAVA.resolve("lib/server/libjvm.so")).orElseThrow();
        assertThat(machine.interpreter()).isEmpty();
        assertThat(machine.needed()).anyMatch(name -> name.startsWith("libc."));
    }

    @Test
    void whatIsNoProgramIsNone(@TempDir Path folder) throws IOException {
        assertThat(ElfFile.read(Files.writeString(folder.resolve("text"), "#!/bin/sh\n".repeat(20))))
                .isEmpty();
        byte[] cut = Files.readAllBytes(Path.of("/proc/self/exe").toRealPath());
        Path broken = Files.write(folder.resolve("cut"), java.util.Arrays.copyOf(cut, 80));
        assertThatThrownBy(() -> ElfFile.read(broken))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("damaged");
    }

    /** As in Drydock's packages, and as in Debian's, where links lead to a part of the files. */
    @Test
    void aJavaWithoutJlinkIsCopied(@TempDir Path folder) throws IOException {
        Path home = Files.createDirectory(folder.resolve("home"));
        Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho \"$@\" >\"${0%/*}/../archived\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Path settings = Files.createDirectory(folder.resolve("settings"));
        Files.writeString(settings.resolve("net.properties"), "a=b");
        Files.createSymbolicLink(home.resolve("conf"), settings);
        Files.createDirectory(home.resolve("lib"));
        Files.writeString(home.resolve("lib/libnet.so"), "");
        Files.writeString(home.resolve("lib/libawt_xawt.so"), "needs a window system");

        new JavaRuntime(home).create(folder.resolve("copy"));

        assertThat(folder.resolve("copy/bin/java")).isExecutable();
        assertThat(folder.resolve("copy/archived")).content().startsWith("-Xshare:dump");
        assertThat(folder.resolve("copy/conf"))
                .isDirectory()
                .satisfies(conf -> assertThat(conf.toRealPath())
                        .isEqualTo(folder.toRealPath().resolve("copy/conf")));
        assertThat(folder.resolve("copy/conf/net.properties")).hasContent("a=b");
        assertThat(folder.resolve("copy/lib/libnet.so")).exists();
        assertThat(folder.resolve("copy/lib/libawt_xawt.so")).doesNotExist();
    }

    /** A JDK whose jlink fails, as without jmods and with a changed file. */
    @Test
    void aJdkThatCannotLinkIsNamedWithWhatToDo(@TempDir Path folder) throws IOException {
        Path jlink = Files.createDirectory(folder.resolve("bin")).resolve("jlink");
        Files.writeString(jlink, "#!/bin/sh\necho Error: lib/ct.sym has been modified\nexit 1\n");
        assertThat(jlink.toFile().setExecutable(true)).isTrue();
        JavaRuntime runtime = new JavaRuntime(folder);
        assertThatThrownBy(() -> runtime.create(folder.resolve("java")))
                .isInstanceOf(FleetException.class)
                .hasMessageContaining("the JDK in " + folder + " cannot link a runtime for containers")
                .hasMessageContaining("without the folder jmods")
                .hasMessageContaining("--base eclipse-temurin:25")
                .hasMessageContaining("lib/ct.sym has been modified");
    }

    @Test
    void aFolderOfClassesBecomesTheSameJarEachTime(@TempDir Path folder) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("module/target/classes"));
        Files.writeString(Files.createDirectory(classes.resolve("b")).resolve("B.class"), "B");
        Files.writeString(classes.resolve("a.txt"), "A");
        List<Library> once = Libraries.of(List.of(classes));
        assertThat(once).hasSize(1);
        assertThat(once.get(0).name()).isEqualTo("00-module.jar");
        assertThat(Libraries.of(List.of(classes)).get(0).content())
                .isEqualTo(once.get(0).content());
        try (JarInputStream jar =
                new JarInputStream(new ByteArrayInputStream(once.get(0).content()))) {
            assertThat(jar.getNextJarEntry()).extracting(JarEntry::getName).isEqualTo("a.txt");
            assertThat(jar.getNextJarEntry()).extracting(JarEntry::getName).isEqualTo("b/B.class");
        }
    }

    @Test
    void anArchiveHasTheFoldersAboveItsFiles() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Tarball tar = new Tarball(bytes)) {
            tar.file("a/b/c", new byte[] {1}, 0400, Tarball.USER).folder("a/b", 0755, 0);
        }
        try (TarArchiveInputStream tar = new TarArchiveInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            assertThat(tar.getNextEntry()).extracting(TarArchiveEntry::getName).isEqualTo("a/");
            assertThat(tar.getNextEntry()).extracting(TarArchiveEntry::getName).isEqualTo("a/b/");
            TarArchiveEntry file = tar.getNextEntry();
            assertThat(file.getName()).isEqualTo("a/b/c");
            assertThat(file.getMode() & 0777).isEqualTo(0400);
            assertThat(file.getLongUserId()).isEqualTo(Tarball.USER);
            assertThat(tar.getNextEntry()).isNull();
        }
    }
}
