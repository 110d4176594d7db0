package dev.drydock.sim.orchestration;

/**
 * A PersistentVolumeClaim whose volume attaches to one machine at a time.
 *
 * @param name unique in the namespace of its pods
 * @param onePod true for ReadWriteOncePod; with ReadWriteOnce, all pods on that machine can use it
 */
public record Claim(String name, boolean onePod) {
    /** Returns {@code the ReadWriteOnce volume 'data'}. */
    public String described() {
        return "the " + (onePod ? "ReadWriteOncePod" : "ReadWriteOnce") + " volume '" + name + "'";
    }
}
