package dev.drydock.testing;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each property that names no seed the same one in every build, so that a commit cannot pass once and then fail.
 * The system property {@value #PROPERTY} chooses other seeds: a number, or {@value #FRESH} for new ones each time.
 */
public final class FixedSeeds implements AroundPropertyHook {
    /** Name of the system property. */
    public static final String PROPERTY = "drydock.seed";

    /** Name of the system property with the percentage of their tries that long searches make. */
    public static final String PERCENT = "drydock.long.percent";

    /** The value of {@value #PROPERTY} for seeds that jqwik draws. */
    public static final String FRESH = "fresh";

    /** jqwik's tag of a property, or of its class, that makes only the tries {@link #ofCostlySearch}. */
    public static final String COSTLY = "costly";

    /** Returns the seed for a test that draws its own values: that of the system property, or a fresh one. */
    public static long root() {
        String root = System.getProperty(PROPERTY, "1");
        return root.equals(FRESH) ? ThreadLocalRandom.current().nextInt() : Long.parseLong(root);
    }

    /** Returns how many of its tries a long search makes: all, unless {@value #PERCENT} gives a smaller share. */
    public static int ofLongSearch(int tries) {
        return Math.max(1, Math.toIntExact((long) tries * Integer.getInteger(PERCENT, 100) / 100));
    }

    /** Returns that number, but at least the {@code fewest} tries with which the search's assertions make sense. */
    public static int ofLongSearch(int tries, int fewest) {
        return Math.max(fewest, ofLongSearch(tries));
    }

    /** Returns the same share of a long search's cases. It takes the first ones, so put the quickest first. */
    public static <T> List<T> ofLongSearch(List<T> cases) {
        return cases.subList(0, ofLongSearch(cases.size()));
    }

    /** Returns how many of its tries a search that takes seconds makes: all with fresh seeds, otherwise a quarter. */
    public static int ofCostlySearch(int tries) {
        return FRESH.equals(System.getProperty(PROPERTY)) ? tries : Math.ceilDiv(tries, 4);
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        String root = System.getProperty(PROPERTY, "1");
        if (!root.equals(FRESH) && context.attributes().seed().isEmpty()) {
            // Properties with the same parameters would otherwise all try the same values.
            String name = context.containerClass().getName() + "."
                    + context.targetMethod().getName();
            context.attributes().setSeed(Long.toString((Long.parseLong(root) << Integer.SIZE) + name.hashCode()));
        }
        if (hasTag(context.targetMethod(), "long")) {
            context.attributes().tries().map(FixedSeeds::ofLongSearch).ifPresent(context.attributes()::setTries);
        } else if (hasTag(context.targetMethod(), COSTLY) || hasTag(context.containerClass(), COSTLY)) {
            context.attributes().tries().map(FixedSeeds::ofCostlySearch).ifPresent(context.attributes()::setTries);
        }
        return property.execute();
    }

    private static boolean hasTag(AnnotatedElement element, String name) {
        return Stream.of(element.getAnnotationsByType(Tag.class))
                .anyMatch(tag -> tag.value().equals(name));
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
