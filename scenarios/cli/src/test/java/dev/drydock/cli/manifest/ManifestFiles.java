package dev.drydock.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes manifests into a folder, and runs commands on them. */
record ManifestFiles(Path folder) {
    /** Returns a Deployment with these further keys in its spec, in that of its pods, and in its container. */
    static String web(String spec, String pod, String container) {
        return """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web }
            spec:
              %s
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web } }
                spec:
                  %s
                  containers:
                    - name: web
                      image: web:1
                      %s
            """.formatted(spec.replace("\n", "\n  "), pod, container);
    }

    /** Returns a further document with an object called {@code team}. */
    static String object(String version, String kind, String spec) {
        return "---\n{ apiVersion: " + version + ", kind: " + kind + ", metadata: { name: team }, spec: { " + spec
                + " } }\n";
    }

    Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    /** Runs a command that must end with this status, and returns what it printed on one line. */
    static String said(int status, Object... arguments) {
        Done done = Done.drydock(arguments);
        assertThat(done.status()).as(done.out() + done.err()).isEqualTo(status);
        return (done.out() + done.err()).replaceAll("\\s+", " ");
    }

    /** Returns what {@code rollout} says about an update of {@code web} under Kubernetes. */
    static String update(Path file) {
        return update(0, file);
    }

    /** Like the other method, for an update that must end with this status. */
    static String update(int status, Path file) {
        return said(
                status,
                "rollout",
                file,
                "--update",
                "web",
                "--orchestrator",
                "kubernetes",
                "--trials",
                "1",
                "--for",
                "4m",
                "--no-cure");
    }

    /** Returns what {@code rollout} says about a change of a file. */
    String change(String before, String after) throws IOException {
        return change(0, before, after);
    }

    /** Like the other method, for a change that must end with this status. */
    String change(int status, String before, String after) throws IOException {
        return said(
                status,
                "rollout",
                write("old.yaml", before),
                write("new.yaml", after),
                "--trials",
                "1",
                "--for",
                "4m",
                "--no-cure");
    }
}
