package org.teavm.classlib.java.text;

import dev.drydock.lab.jdk.Browser;

/** Normalizes texts with the browser's function. */
public final class TNormalizer {
    private TNormalizer() {}

    /** The forms of Unicode. */
    public enum Form {
        NFC,
        NFD,
        NFKC,
        NFKD
    }

    public static String normalize(CharSequence text, Form form) {
        return Browser.normalized(text.toString(), form.name());
    }
}
