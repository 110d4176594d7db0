package mypackage;

import dev.drydock.protocol.About;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Setup;
import java.util.List;

/** Makes the policy available in scenario files. META-INF/services names this class. */
public final class MyNameProvider implements PolicyProvider<MyNameProvider.Options> {

    /** The options; in a scenario file, {@code policy: { my-name: { choices: 3 } }}. */
    public record Options(
            @About("Number of servers to look at for each request.")
            int choices,

            @About("Whether to count the requests of all balancers, as servers report them, or only this balancer's.")
            boolean allBalancers) {
        public Options {
            if (choices < 1) {
                throw new IllegalArgumentException("choices must be at least 1, not " + choices);
            }
        }
    }

    @Override
    public String name() {
        return "my-name";
    }

    @Override
    public String summary() {
        return "the least busy of a few servers in a row";
    }

    @Override
    public String source() {
        return "an example of Drydock";
    }

    @Override
    public Options defaults() {
        return new Options(2, false);
    }

    /**
     * Lists what the policy needs to know besides its own attempts: REQUESTS for Context.requestsAt, WORK for
     * Context.workAt, PROBES for Context.probe, LOAD for Policy.reported and IDLENESS for Policy.idle.
     */
    @Override
    public List<Policy.Hears> hears(Options options) {
        return options.allBalancers() ? List.of(Policy.Hears.REQUESTS) : List.of();
    }

    @Override
    public Policy create(Options options, Setup setup) {
        return new MyName(options);
    }
}
