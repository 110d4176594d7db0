package dev.drydock.check.schedule.contract;

import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.protocol.text.CountText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What every balancing policy must do, as a list of named checks: the promises in the Javadoc of {@link Policy} and
 * {@link PolicyProvider}. It depends on no test framework. With JUnit:
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> keepsTheContract() {
 *     return new PolicyContract<>(new MyProvider()).checks().stream()
 *             .map(check -> DynamicTest.dynamicTest(check.name(), check::run));
 * }
 * }</pre>
 *
 * <p>Elsewhere, {@link #run} runs them all. The checks use fixed seeds.
 *
 * @param <O> the options
 */
public final class PolicyContract<O extends Record> {
    private static final int WALKS = 20;
    private static final int STEPS = 400;
    private static final int SEED = 5;

    private final PolicyProvider<O> provider;
    private final O options;

    /** Checks the policy of this provider under its default options. */
    public PolicyContract(PolicyProvider<O> provider) {
        this(provider, provider.defaults());
    }

    private PolicyContract(PolicyProvider<O> provider, O options) {
        this.provider = provider;
        this.options = options;
    }

    /** Returns the same contract for the policy under other options. */
    public PolicyContract<O> withOptions(O other) {
        return new PolicyContract<>(provider, other);
    }

    /** Returns the checks. Each is independent of the others. */
    public List<ContractCheck> checks() {
        return List.of(
                new ContractCheck(
                        "Describes Itself",
                        "the provider has a name, a summary, a source and explained options",
                        () -> Description.finding(provider)),
                new ContractCheck(
                        "Refuses Bad Options",
                        "options either work or are refused with a message that names the option",
                        () -> new OptionSearch<>(
                                        options,
                                        other -> withOptions(other)
                                                .walk(SEED, false)
                                                .run(STEPS))
                                .finding()),
                new ContractCheck(
                        "Picks Eligible Servers",
                        "a pick is one of the servers that may be chosen, and none only if there are none",
                        () -> search(false)),
                new ContractCheck(
                        "Avoids Tried Servers",
                        "a request goes to another server than the one that it should avoid, if there is one",
                        () -> search(true)),
                new ContractCheck(
                        "Declares What It Hears",
                        "the provider's hears() lists the information about servers that the policy asks for",
                        this::undeclared),
                new ContractCheck(
                        "Deterministic",
                        "the same calls and random numbers give the same picks, from any instance",
                        this::difference),
                new ContractCheck(
                        "Forgets Ended Attempts",
                        "attempts that have ended, in whatever way, do not keep a server from being chosen",
                        () -> EndedAttempts.finding(() -> policy(SEED))));
    }

    /**
     * Runs all checks, and prints what each has tried to standard output.
     *
     * @throws AssertionError when the policy breaks a promise; the message lists all that it breaks
     */
    public void run() {
        ContractCheck.runAll(checks());
    }

    private Policy policy(long seed) {
        return provider.create(options, new Setup(0, 1, 0, new Draws(seed)));
    }

    private BalancerWalk walk(long seed, boolean retries) {
        return new BalancerWalk(policy(seed), provider.hears(options), seed, retries);
    }

    private Finding search(boolean retries) {
        long picks = 0;
        for (long seed = 1; seed <= WALKS; seed++) {
            try {
                picks += chosen(walk(seed, retries).run(STEPS));
            } catch (BrokenPromise broken) {
                return Finding.broken(broken.getMessage());
            }
        }
        return kept(picks);
    }

    private Finding undeclared() {
        long picks = 0;
        for (long seed = 1; seed <= WALKS; seed++) {
            BalancerWalk walk = walk(seed, true);
            picks += chosen(walk.run(STEPS));
            List<Hears> missing = walk.undeclared();
            if (!missing.isEmpty()) {
                return Finding.broken("hears() must list what the policy asks its Context for, but returns "
                        + provider.hears(options) + ": add "
                        + missing.stream().map(each -> "Hears." + each).collect(Collectors.joining(" and ")));
            }
        }
        return kept(picks);
    }

    private Finding difference() {
        long picks = 0;
        for (long seed = 1; seed <= WALKS; seed++) {
            List<Integer> first = walk(seed, true).run(STEPS);
            List<Integer> second = walk(seed, true).run(STEPS);
            if (!first.equals(second)) {
                return Finding.broken("the same requests went to the servers " + first + ", then to " + second);
            }
            picks += chosen(first);
        }
        return kept(picks);
    }

    private static long chosen(List<Integer> picks) {
        return picks.stream().filter(server -> server != Policy.NOBODY).count();
    }

    private static Finding kept(long picks) {
        return Finding.kept(
                WALKS + " schedules of " + STEPS + " events, with " + CountText.grouped(picks, "chosen server"));
    }
}
