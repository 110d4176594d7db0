package dev.drydock.record;

import dev.drydock.record.cause.CauseTrait;
import java.util.List;
import java.util.Objects;

/**
 * Why requests were lost or repeated, or one thing on which they spent their time.
 *
 * @param name identifies the cause across trials and variants, in JSON and in CSV, such as {@code not-listening}
 * @param title a noun phrase of up to about 40 characters that is the same in all variants, such as {@code requests to
 *     stopped pods} or {@code the queue of db}. It labels rows and bars
 * @param reason a clause that can follow a colon, with the values of this variant and the key to change, such as {@code
 *     a poll takes 400 s, and maxPollInterval is 300 s}
 * @param key the key of the scenario file that changes it, such as {@code maxPollInterval}; empty if there is none
 * @param shortage true if it keeps an autoscaler from adding replicas that are needed
 * @param keyOwner the called service that has the key, if the cause is a wait for it at another one; otherwise empty
 * @param traits what rules need to know about it
 */
public record Cause(
        String name,
        String title,
        String reason,
        String key,
        boolean shortage,
        String keyOwner,
        List<CauseTrait> traits) {
    /** @throws IllegalArgumentException if the name, the title or the reason is blank */
    public Cause {
        traits = List.copyOf(traits);
        Objects.requireNonNull(key, "the key of a cause must not be null: give an empty text if there is none");
        Objects.requireNonNull(keyOwner, "the owner of a key must not be null: give an empty text if there is none");
        if (name.isBlank() || title.isBlank() || reason.isBlank()) {
            throw new IllegalArgumentException("a cause must have a name, a title and a reason, but has '" + name
                    + "', '" + title + "' and '" + reason + "'");
        }
    }

    /** Creates a cause that is a kind of its own, without arguments. */
    public Cause(String name, String title, String reason, String key, boolean shortage, String keyOwner) {
        this(name, title, reason, key, shortage, keyOwner, shortage ? List.of(CauseTrait.SHORTAGE) : List.of());
    }

    /** Creates a cause whose key needs no owner. */
    public Cause(String name, String title, String reason, String key, boolean shortage) {
        this(name, title, reason, key, shortage, "");
    }

    /** Creates a cause that is no shortage. */
    public Cause(String name, String title, String reason, String key) {
        this(name, title, reason, key, false);
    }

    /** Returns this cause with a key that belongs to a called service. */
    public Cause withKeyOwner(String service) {
        return new Cause(name, title, reason, key, shortage, service, traits);
    }

    /** Returns true if it has this trait. */
    public boolean is(CauseTrait trait) {
        return traits.contains(trait);
    }

    /** Returns the key with its owner, if it has one: {@code servers.count of db}. */
    public String keyInWords() {
        return keyOwner.isEmpty() ? key : key + " of " + keyOwner;
    }
}
