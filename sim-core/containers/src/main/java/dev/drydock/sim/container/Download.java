package dev.drydock.sim.container;

/** A layer on its way to a machine. */
final class Download {
    final int machine;
    final ImageSpec.Layer layer;
    /** Bytes still to download. */
    double left;
    /** Bytes per nanosecond. */
    double rate;

    boolean arrived;
    boolean unpacking;

    Download(int machine, ImageSpec.Layer layer) {
        this.machine = machine;
        this.layer = layer;
        this.left = layer.bytes();
    }
}
