package dev.drydock.sim.container;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import java.util.List;

/**
 * An image: what a machine must have before it can create a container.
 *
 * @param name with its tag, such as {@code redis:7}
 * @param layers from the lowest; machines keep layers, so that images share them
 */
public record ImageSpec(String name, List<Layer> layers) {
    public ImageSpec {
        layers = List.copyOf(layers);
    }

    public record Layer(
            @About(value = "Identifies the layer: images with the same one share it.", key = "name", example = "debian")
            String digest,

            @About(value = "Compressed size, as it is pulled.", key = "size", example = "50MiB", unit = Unit.BYTES)
            long bytes) {}

    /** An image that every machine has already. */
    public static ImageSpec present(String name) {
        return new ImageSpec(name, List.of());
    }

    /** An image of a single layer of its own. */
    public static ImageSpec of(String name, long bytes) {
        return new ImageSpec(name, List.of(new Layer(name, bytes)));
    }

    public long bytes() {
        long sum = 0;
        for (Layer layer : layers) {
            sum += layer.bytes();
        }
        return sum;
    }

    /** The same under another name. */
    public ImageSpec named(String other) {
        return new ImageSpec(other, layers);
    }
}
