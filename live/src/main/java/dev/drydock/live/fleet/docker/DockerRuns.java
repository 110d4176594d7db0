package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Image;
import dev.drydock.live.fleet.ExistingRun;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.RunOwner;
import dev.drydock.live.fleet.TemporaryFolders;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Finds and removes what runs have left in an engine, identified by labels. */
public final class DockerRuns implements AutoCloseable {
    private static final int KEPT_IMAGES = 8;
    /** Prefix of the engine's names for images without a tag. */
    private static final String NAMELESS = "sha256:";

    private final DockerEngine engine;

    private DockerRuns(DockerEngine engine) {
        this.engine = engine;
    }

    /**
     * Connects to the engine selected by {@code DOCKER_HOST}, the current Docker context or the default socket.
     *
     * @throws FleetException when no engine answers; the message suggests a solution
     */
    public static DockerRuns connect() {
        return new DockerRuns(DockerEngine.connect());
    }

    /** Returns every run with resources in the engine, by name. */
    public List<ExistingRun> all() {
        return RunResources.all(engine).stream()
                .map(each -> new ExistingRun(
                        each.run(),
                        each.isInUse(),
                        each.owner().map(RunOwner::process).orElse(""),
                        each.names()))
                .toList();
    }

    /**
     * Removes all resources of a run, in any state, even if it is in use.
     *
     * @throws FleetException when something cannot be removed; everything else is
     */
    public void remove(String run) {
        remove(engine, run);
    }

    /** Removes all images created for runs, except those in use. Returns the names of removed images. */
    public List<String> removeImages() {
        return removeImages(engine, image -> true, 0);
    }

    /** Removes images without a tag, which interrupted programs have left. Returns the names of removed images. */
    public List<String> removeNamelessImages() {
        return removeImages(engine, image -> image.startsWith(NAMELESS), 0);
    }

    /** Removes images of older versions of the program, except the latest few. */
    static void removeOldImages(DockerEngine engine) {
        removeImages(engine, image -> image.startsWith(LiveImage.REPOSITORY + ":"), KEPT_IMAGES);
    }

    private static List<String> removeImages(DockerEngine engine, Predicate<String> chosen, int kept) {
        List<Image> images = engine.call(
                "list images",
                () -> engine.client()
                        .listImagesCmd()
                        .withLabelFilter(ImageLayer.LABEL)
                        .exec());
        List<String> removed = new ArrayList<>();
        images.stream()
                .sorted(Comparator.comparing(Image::getCreated).reversed())
                .map(DockerRuns::nameOf)
                .filter(chosen)
                .skip(kept)
                .filter(name -> isRemoved(engine, name))
                .forEach(removed::add);
        return removed;
    }

    private static String nameOf(Image image) {
        String[] tags = image.getRepoTags();
        return tags == null || tags.length == 0 || tags[0].startsWith("<none>") ? image.getId() : tags[0];
    }

    /** Removes an image. Returns false if a container uses it, or another run removes it too. */
    private static boolean isRemoved(DockerEngine engine, String image) {
        try {
            engine.client().removeImageCmd(image).exec();
            return true;
        } catch (DockerException e) {
            return false;
        }
    }

    @Override
    public void close() {
        engine.close();
    }

    /** Removes all resources of a run. */
    public static void remove(DockerEngine engine, String run) {
        List<String> left = new ArrayList<>();
        for (RunResources resources : RunResources.all(engine)) {
            if (resources.run().equals(run)) {
                left.addAll(resources.remove(engine));
            }
        }
        if (!left.isEmpty()) {
            throw new FleetException("could not remove all of run " + run + ": " + String.join("; ", left));
        }
    }

    /** Removes runs whose owners have ended, with their temporary folders on this machine. */
    public static void removeLeftovers(DockerEngine engine, Consumer<String> notes) {
        TemporaryFolders.ofSystem().removeLeftovers(notes);
        for (RunResources resources : RunResources.all(engine)) {
            if (!resources.isInUse()) {
                List<String> left = resources.remove(engine);
                notes.accept("removed the leftovers of run " + resources.run()
                        + (left.isEmpty() ? "" : ", except " + String.join("; ", left)));
            }
        }
    }
}
