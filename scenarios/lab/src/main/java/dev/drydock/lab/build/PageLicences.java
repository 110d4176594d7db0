package dev.drydock.lab.build;

import dev.drydock.build.licence.Component;
import dev.drydock.build.licence.Libraries;
import dev.drydock.build.licence.ThirdPartyList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Lists the third-party software in the page: libraries in its WebAssembly, the editor's packages, and the charts. */
final class PageLicences {
    private PageLicences() {}

    /**
     * Returns the list.
     *
     * @param jars the libraries that the compiler could choose from
     * @param classes names of the classes that it has compiled
     */
    static String of(Path checkout, List<Path> jars, List<String> classes) throws IOException {
        Libraries libraries = new Libraries(checkout);
        List<Component> components = new ArrayList<>();
        components.add(libraries.echarts(System.getProperty("echarts.version")));
        for (Path jar : jars) {
            if (containsAny(jar, classes)) {
                components.add(libraries.of(jar, jar).remark("Parts of it, adapted and compiled to WebAssembly."));
            }
        }
        try (Stream<Path> editor = Files.list(checkout.resolve("scenarios/lab/editor/target/packages"))) {
            for (Path jar : editor.toList()) {
                components.add(libraries.of(jar, jar).remark("Minified, in the editor."));
            }
        }
        return ThirdPartyList.of("Third-party software in Drydock's lab page", "L", components);
    }

    private static boolean containsAny(Path jar, List<String> classes) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return classes.stream().anyMatch(name -> zip.getEntry(name.replace('.', '/') + ".class") != null);
        }
    }
}
