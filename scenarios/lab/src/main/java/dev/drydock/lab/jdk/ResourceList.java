package dev.drydock.lab.jdk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Lists the files that the compiled classes read: parts of reports, and tables of Compose and Kubernetes. */
public final class ResourceList {
    static final String FILE = "resources.list";

    private static final Pattern READ = Pattern.compile(
            "dev/drydock/(report|manifest)/.*\\.(css|js|txt)|.*/version\\.properties|.*/" + Records.FILE);

    private ResourceList() {}

    /**
     * Writes the list.
     *
     * @param jars Drydock's own, or folders of classes
     * @param classes folder of classes, for the list
     */
    public static void write(List<Path> jars, Path classes) throws IOException {
        TreeSet<String> names = new TreeSet<>();
        ClassPath.visit(jars, (name, file) -> {
            if (READ.matcher(name).matches()) {
                names.add(name);
            }
        });
        ClassPath.write(classes, FILE, String.join("\n", names));
    }
}
