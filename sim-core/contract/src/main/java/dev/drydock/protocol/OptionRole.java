package dev.drydock.protocol;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The role of a plug-in's option. Without it, the option of a policy is a setting, and a cure leaves any other option alone, since
 * safety may depend on it.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface OptionRole {
    KeyRole value();
}
