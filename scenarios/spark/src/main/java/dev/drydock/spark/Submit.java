package dev.drydock.spark;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The entry point for {@code spark-submit}: runs Drydock's command line, with Spark as the default engine. */
public final class Submit {
    private static final int MISSING = 3;

    private Submit() {}

    /** Runs a command and ends the process with its exit status. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Path jar = Jars.own().toRealPath();
        Path app = Objects.requireNonNullElse(jar.getParent().getParent(), jar.getParent());
        List<Path> jars = Jars.in(app);
        if (jars.stream().noneMatch(each -> each.getFileName().toString().startsWith("drydock-cli"))) {
            System.err.println("drydock: " + jar + " needs the rest of Drydock in " + app + ": submit"
                    + " lib/spark/drydock-spark.jar where it is installed, with --deploy-mode client");
            System.exit(MISSING);
        }
        Path checkout = Path.of("scenarios/target/app");
        Path home = app.endsWith(checkout) ? app.resolve("../../..") : app.resolve("..");
        System.setProperty(Jars.FOLDER_PROPERTY, app.toString());
        System.setProperty("drydock.home", home.normalize().toString());
        System.setProperty("drydock.submitted", "true");
        System.setProperty("java.awt.headless", "true");
        ClassLoader drydock = Jars.isolated(jars);
        Thread.currentThread().setContextClassLoader(drydock);
        drydock.loadClass("dev.drydock.cli.Drydock")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
    }
}
