package dev.drydock.lab.jdk;

import org.teavm.jso.JSBody;

/** Functions of the browser that stand-ins use. */
public final class Browser {
    private Browser() {}

    /** Returns a text in one of Unicode's normal forms. */
    @JSBody(
            params = {"text", "form"},
            script = "return text.normalize(form);")
    public static native String normalized(String text, String form);
}
