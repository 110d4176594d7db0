package dev.drydock.sim.cluster;

/** A setting that is impossible with shards. The message is for the user. */
public final class ShardMistake extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String key;

    /** Creates an error about the key with this path in a scenario file. */
    public ShardMistake(String key, String sentence) {
        super(sentence);
        this.key = key;
    }

    /** Returns the path of the key in a scenario file. */
    public String key() {
        return key;
    }
}
