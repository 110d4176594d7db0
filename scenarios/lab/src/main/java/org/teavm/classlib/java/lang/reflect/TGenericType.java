package org.teavm.classlib.java.lang.reflect;

import dev.drydock.lab.jdk.Records;
import java.util.ArrayList;
import java.util.List;

/** Reads types as the JVM prints them, such as {@code java.util.Optional<java.lang.Long>}. */
final class TGenericType implements TParameterizedType {
    private final TType raw;
    private final TType[] arguments;

    private TGenericType(TType raw, TType[] arguments) {
        this.raw = raw;
        this.arguments = arguments;
    }

    static TType of(String text) {
        int open = text.indexOf('<');
        if (open < 0) {
            return (TType) (Object) Records.named(text);
        }
        List<TType> arguments = new ArrayList<>();
        int depth = 0;
        int from = open + 1;
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (depth == 0 && (c == ',' || c == '>')) {
                arguments.add(of(text.substring(from, i)));
                from = i + 1;
            }
            depth += c == '<' ? 1 : c == '>' ? -1 : 0;
        }
        return new TGenericType(of(text.substring(0, open)), arguments.toArray(new TType[0]));
    }

    @Override
    public TType[] getActualTypeArguments() {
        return arguments;
    }

    @Override
    public TType getRawType() {
        return raw;
    }
}
