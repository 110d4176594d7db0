package dev.drydock.junit;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Turns each variant of a {@link Scenario} into a test, or into a run of all tests of a class. */
final class ScenarioExtension implements TestTemplateInvocationContextProvider, ClassTemplateInvocationContextProvider {

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), Scenario.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        AskedRun run = run(
                AnnotationSupport.findAnnotation(context.getTestMethod(), Scenario.class)
                        .orElseThrow(),
                context);
        return variants(run).mapToObj(number -> new Method(run, number));
    }

    @Override
    public boolean supportsClassTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestClass(), Scenario.class);
    }

    @Override
    public Stream<ClassTemplateInvocationContext> provideClassTemplateInvocationContexts(ExtensionContext context) {
        AskedRun run = run(
                AnnotationSupport.findAnnotation(context.getTestClass(), Scenario.class)
                        .orElseThrow(),
                context);
        return variants(run).mapToObj(number -> new Tests(run, number));
    }

    private static AskedRun run(Scenario asked, ExtensionContext context) {
        return AskedRun.of(asked, context.getRequiredTestClass(), () -> ReadyMade.in(context));
    }

    private static IntStream variants(AskedRun run) {
        return IntStream.range(0, run.names().size());
    }

    /** A variant as the invocation of a test method. */
    private record Method(AskedRun run, int variant) implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocation) {
            return run.names().get(variant);
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new VariantExtension(run, variant, true));
        }
    }

    /** A variant for all tests of a class. */
    private record Tests(AskedRun run, int variant) implements ClassTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocation) {
            return run.names().get(variant);
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new VariantExtension(run, variant, false));
        }
    }
}
