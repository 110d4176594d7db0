package dev.drydock.junit;

import org.junit.jupiter.api.extension.BeforeClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Fails the tests of a variant if it did not come out as expected, and passes its results to them.
 *
 * @param isOfMethod true if the scenario belongs to one method, false if to a class
 */
record VariantExtension(AskedRun run, int variant, boolean isOfMethod)
        implements BeforeTestExecutionCallback, BeforeClassTemplateInvocationCallback, ParameterResolver {

    /** Comes after {@code @BeforeEach}, which may prepare what the scenario needs. */
    @Override
    public void beforeTestExecution(ExtensionContext context) {
        run.check(variant, context);
    }

    @Override
    public void beforeClassTemplateInvocation(ExtensionContext context) {
        run.check(variant, context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ScenarioResult.class && (isOfMethod || !isOverridden(context));
    }

    /** Returns true for a method with a scenario of its own, in a class that has one too. */
    private static boolean isOverridden(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), Scenario.class);
    }

    @Override
    public ScenarioResult resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return run.result(variant);
    }
}
