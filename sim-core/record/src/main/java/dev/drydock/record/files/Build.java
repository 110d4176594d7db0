package dev.drydock.record.files;

/**
 * The build of Drydock that made a stored run. Builds between two releases have the same version, but may give other results.
 *
 * @param code digest of the classes that simulate and check a trial; a change to reports or commands leaves it the same
 * @param commit the Git commit, such as {@code 82c562c7ab} or {@code 82c562c7ab with changes}; empty if it is unknown
 */
public record Build(String code, String commit) {
    /** The key in {@value RunFolder#RUN}. */
    static final String KEY = "build";

    /** Returns the name for readers, such as {@code 5d41402a of commit 82c562c7ab}. */
    public String name() {
        return commit.isEmpty() ? code : code + " of commit " + commit;
    }
}
