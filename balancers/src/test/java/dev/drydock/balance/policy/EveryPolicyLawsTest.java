package dev.drydock.balance.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.drydock.check.schedule.contract.PolicyContract;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Servers;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Laws of every policy that scenario files can name, including those of plugins. */
@Tag("simulation")
class EveryPolicyLawsTest {
    private static final long MILLISECOND = 1_000_000;

    static List<PolicyProvider<?>> all() {
        return Providers.all();
    }

    @TestFactory
    Stream<DynamicTest> policiesKeepTheContract() {
        return Providers.all().stream()
                .flatMap(provider -> new PolicyContract<>(provider)
                        .checks().stream()
                                .map(check ->
                                        DynamicTest.dynamicTest(provider.name() + ": " + check.name(), check::run)));
    }

    @ParameterizedTest
    @MethodSource("all")
    void aPickAllocatesNothing(PolicyProvider<?> provider) {
        Policy policy = Providers.create(provider, 5);
        IdleContext context = new IdleContext(11);
        policy.servers(Servers.alike(50), 0);
        Varying request = new Varying();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 5; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 5000; i++) {
                request.next();
                context.later();
                int picked = policy.pick(request, context);
                policy.started(picked, context.now());
                policy.finished(picked, Ended.OK, MILLISECOND, context.now());
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(least).as("bytes for 5000 requests").isLessThan(1000);
    }

    @ParameterizedTest
    @MethodSource("all")
    void aPolicySaysWhatItIsAndWhereItComesFrom(PolicyProvider<?> provider) {
        assertThat(provider.name()).matches("[a-z][a-z0-9]*(-[a-z0-9]+)*");
        assertThat(provider.summary()).isNotBlank().doesNotContain("\n").doesNotEndWith(".");
        assertThat(provider.source()).matches(".*\\d{4}.*|.*documentation.*|.*nginx.*|.*Envoy.*|.*HAProxy.*|.*gRFC.*");
    }

    @Test
    void namesAreUnique() {
        Map<String, Long> names =
                Providers.all().stream().collect(Collectors.groupingBy(PolicyProvider::name, Collectors.counting()));
        assertThat(names.values()).containsOnly(1L);
        assertThat(names).containsKeys("random", "two-choices", "jsq", "clairvoyant");
    }
}
