package dev.drydock.build;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * Gives the classes of a jar the format of Java 8. Picocli and Commons Math are published in that of Java 5, which the JVM
 * does not keep in its archive of loaded classes, so that each start would read and verify 250 classes again: a fourth of
 * the time of a short command.
 */
public final class ModernJar {
    /** The entry of a rewritten jar that says what was changed, as the Apache License demands. */
    public static final String REMARK = "META-INF/CHANGED.txt";

    private static final String CHANGE =
            "Changed by Drydock: its class files were converted to the format of Java 8; their code is the same.\n";

    private ModernJar() {}

    /**
     * Rewrites jars in place.
     *
     * @param jars their paths
     */
    public static void main(String[] jars) throws IOException {
        for (String jar : jars) {
            rewrite(Path.of(jar));
        }
    }

    /** Rewrites a jar. Nothing is compressed, so that the bytes do not depend on the Java that builds. */
    static void rewrite(Path jar) throws IOException {
        ByteArrayOutputStream rewritten = new ByteArrayOutputStream();
        try (ZipFile old = new ZipFile(jar.toFile());
                URLClassLoader classes =
                        new URLClassLoader(new URL[] {jar.toUri().toURL()});
                ZipOutputStream out = new ZipOutputStream(rewritten)) {
            if (old.getEntry(REMARK) != null) {
                // Another build may be reading it.
                return;
            }
            for (Enumeration<? extends ZipEntry> entries = old.entries(); entries.hasMoreElements(); ) {
                ZipEntry entry = entries.nextElement();
                try (InputStream in = old.getInputStream(entry)) {
                    byte[] content = in.readAllBytes();
                    write(out, entry, isOldClass(entry, content) ? modern(content, classes) : content);
                }
            }
            ZipEntry remark = new ZipEntry(REMARK);
            remark.setTime(old.entries().nextElement().getTime());
            write(out, remark, CHANGE.getBytes(StandardCharsets.UTF_8));
        }
        Files.write(jar, rewritten.toByteArray());
    }

    private static boolean isOldClass(ZipEntry entry, byte[] content) {
        return entry.getName().endsWith(".class") && content[7] < Opcodes.V1_8;
    }

    private static void write(ZipOutputStream out, ZipEntry old, byte[] content) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        ZipEntry entry = new ZipEntry(old.getName());
        entry.setTime(old.getTime());
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        out.putNextEntry(entry);
        out.write(content);
        out.closeEntry();
    }

    /** Returns a class with the stack maps that its new format needs. */
    private static byte[] modern(byte[] old, ClassLoader classes) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
            @Override
            protected ClassLoader getClassLoader() {
                return classes;
            }
        };
        ClassVisitor newer = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public void visit(
                    int version, int access, String name, String signature, String parent, String[] interfaces) {
                super.visit(Opcodes.V1_8, access, name, signature, parent, interfaces);
            }
        };
        new ClassReader(old).accept(newer, ClassReader.SKIP_FRAMES);
        return writer.toByteArray();
    }
}
