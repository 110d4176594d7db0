package dev.drydock.record;

import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.cause.Term;
import dev.drydock.record.cause.TermText;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Why requests were lost or repeated, or one thing on which they spent their time.
 *
 * @param name identifies the cause across trials and variants, in JSON and in CSV, such as {@code not-listening}
 * @param title a noun phrase of up to about 40 characters that is the same in all variants, such as {@code requests to
 *     stopped pods} or {@code the queue of db}. It labels rows and bars
 * @param reason a clause that can follow "because", or for a part of the time "spent", and that ends with its
 *     key, such as {@code waiting for a frozen node (workload.timeout: 2s)}
 * @param key the key of the scenario file that it belongs to, such as {@code maxPollInterval}; empty if there is none
 * @param shortage true if it keeps an autoscaler from adding replicas that are needed
 * @param keyOwner the called service that has the key, if the cause is a wait for it at another one; otherwise empty
 * @param traits what rules need to know about it
 * @param term the kind and the arguments from which the other components are made; null if it has only words
 */
public record Cause(
        String name,
        String title,
        String reason,
        String key,
        boolean shortage,
        String keyOwner,
        List<CauseTrait> traits,
        Term term) {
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
        this(name, title, reason, key, shortage, keyOwner, shortage ? List.of(CauseTrait.SHORTAGE) : List.of(), null);
    }

    /** Creates a cause whose key needs no owner. */
    public Cause(String name, String title, String reason, String key, boolean shortage) {
        this(name, title, reason, key, shortage, "");
    }

    /** Creates a cause that is no shortage. */
    public Cause(String name, String title, String reason, String key) {
        this(name, title, reason, key, false);
    }

    /** Puts one of Drydock's own causes into words. */
    public static Cause of(Term term) {
        TermText.Setting setting = TermText.setting(term);
        List<CauseTrait> traits = term.traits();
        return new Cause(
                TermText.name(term),
                TermText.title(term),
                TermText.reason(term),
                setting.key(),
                traits.contains(CauseTrait.SHORTAGE),
                setting.owner(),
                traits,
                term);
    }

    /** Returns these words with a key that belongs to a called service. */
    public Cause withKeyOwner(String service) {
        return new Cause(name, title, reason, key, shortage, service, traits, null);
    }

    /** Returns the reason without its key; the whole reason if it has only words, or a kind that this version does not know. */
    public String clause() {
        return worded(TermText::clause);
    }

    /** Returns the reason or the clause for a sentence, with keys and names in backticks. */
    public String marked(boolean withKey) {
        return worded(known -> TermText.marked(known, withKey));
    }

    private String worded(Function<Term, String> words) {
        try {
            return term == null ? reason : words.apply(term);
        } catch (IllegalArgumentException unknownKind) {
            return reason;
        }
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
