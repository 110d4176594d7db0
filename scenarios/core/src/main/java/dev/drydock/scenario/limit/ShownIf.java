package dev.drydock.scenario.limit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The condition of a constant in words, for the manual. As an annotation, the text stays out of the lab page. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface ShownIf {
    /** Returns a clause in Markdown. */
    String value();
}
