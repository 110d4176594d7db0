package dev.drydock.cli.junit;

import java.util.List;
import java.util.Map;

/**
 * All results of one command.
 *
 * @param name for readers
 * @param group what CI systems list the tests under and recognize them by in the next build
 * @param properties further facts, such as the seed, in their order
 */
public record TestSuite(String name, String group, Map<String, String> properties, List<TestCase> cases) {
    public TestSuite {
        cases = List.copyOf(cases);
    }

    public TestSuite(String name, String group, List<TestCase> cases) {
        this(name, group, Map.of(), cases);
    }

    long count(TestCase.Outcome outcome) {
        return cases.stream().filter(each -> each.outcome() == outcome).count();
    }
}
