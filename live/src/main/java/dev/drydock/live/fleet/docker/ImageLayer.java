package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import dev.drydock.live.fleet.RunOwner;
import dev.drydock.live.fleet.ShutdownGuard;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Adds files to an image and runs a command in it once: creates a container, copies the files, starts it and commits
 * the result. This needs neither a builder nor a registry.
 *
 * @param parent the image to extend
 * @param reference the name of the new image, with a tag
 * @param content description of its content, used as its label
 * @param command runs once in the image, without a network; its result is ignored
 */
record ImageLayer(String parent, String reference, String content, List<String> command) {
    /** Label of all images created here; its value describes the content. */
    static final String LABEL = "dev.drydock.image";

    private static final long PATIENCE_SECONDS = 120;

    /** Creates the image with the files of a tar archive. */
    void make(DockerEngine engine, InputStream tar) {
        String run = "image-" + tag() + "-" + ProcessHandle.current().pid();
        ShutdownGuard guard = new ShutdownGuard(() -> DockerRuns.remove(engine, run), 0);
        guard.watch();
        try {
            make(engine, guard.make(() -> container(engine, run)), tar);
        } finally {
            guard.remove();
        }
    }

    private String container(DockerEngine engine, String run) {
        return engine.call(
                "create a container from " + parent,
                () -> engine.client()
                        .createContainerCmd(parent)
                        .withLabels(RunOwner.self().labels(run))
                        .withHostConfig(HostConfig.newHostConfig()
                                .withNetworkMode("none")
                                .withCapDrop(Capability.ALL)
                                .withSecurityOpts(List.of("no-new-privileges")))
                        .withCmd(command)
                        .exec()
                        .getId());
    }

    private void make(DockerEngine engine, String container, InputStream tar) {
        engine.call(
                "copy files into " + reference,
                () -> engine.client()
                        .copyArchiveToContainerCmd(container)
                        .withTarInputStream(tar)
                        .withRemotePath("/")
                        .exec());
        engine.call(
                "prepare " + reference,
                () -> engine.client().startContainerCmd(container).exec());
        engine.call(
                "prepare " + reference,
                () -> engine.client()
                        .waitContainerCmd(container)
                        .start()
                        .awaitStatusCode(PATIENCE_SECONDS, TimeUnit.SECONDS));
        engine.call(
                "create the image " + reference,
                () -> engine.client()
                        .commitCmd(container)
                        .withRepository(repository())
                        .withTag(tag())
                        .withLabels(labels())
                        .exec());
        LiveImage.idOfCreated(engine, reference);
    }

    private String repository() {
        return reference.substring(0, reference.indexOf(':'));
    }

    private String tag() {
        return reference.substring(reference.indexOf(':') + 1);
    }

    /** Returns the labels of the image. It inherits those of the container, so the labels of the run are cleared. */
    private Map<String, String> labels() {
        Map<String, String> labels = new TreeMap<>();
        RunOwner.self().labels("").keySet().forEach(label -> labels.put(label, ""));
        labels.put(LABEL, content);
        return labels;
    }
}
