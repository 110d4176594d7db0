package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.epaxos.Components.Member;
import dev.drydock.paxos.epaxos.Waits.Waiter;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.collection.SharedList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The execution algorithm (section 4.3.2): to execute a committed command, find the strongly connected components of
 * the graph of all that it depends on, and execute them in inverse topological order, each in increasing order of
 * {@code seq}. It is incremental: a command whose dependencies are not all committed waits for the first missing one,
 * and is tried again when that is committed.
 *
 * <p>The command leader replies to the client after it has executed the command. The paper replies to a write when it
 * is committed, but clients here need the result. This also makes reads linearizable: when a command has been answered,
 * everything that it depends on was committed, so no command proposed later can be ordered before it.
 */
final class Execution {
    private static final Comparator<Member> BY_SEQ = Comparator.<Member>comparingLong(
                    member -> member.known().attributes().seq())
            .thenComparing(Member::instance);

    /** Executes an instance that has just been committed, and the instances that were waiting for it. */
    void onCommitted(Step step, Instance instance) {
        onCommitted(step, instance, true);
    }

    /** Does the same for an instance that was committed before the replica started. */
    void onReplayed(Step step, Instance instance) {
        onCommitted(step, instance, false);
    }

    private static void onCommitted(Step step, Instance instance, boolean justNow) {
        InstanceState state = step.state().instance(instance);
        Components graph = graph(step);
        if (state.noOp()) {
            skip(step, instance, state);
        } else if (!state.isExecuted()
                && step.state().hasExecuted(state.attributes().deps())) {
            // The usual case needs no search: the command is a component by itself.
            executeComponent(step, List.of(new Member(instance, state)));
        } else {
            await(step, instance, justNow ? graph.visitCommitted(instance) : graph.visit(instance));
        }
        resume(step, graph, instance);
    }

    /**
     * Retries the instances that were waiting for something that became known in this step. They may meet another gap.
     */
    void onKnown(Step step, EPaxosState before) {
        Deps old = before.spaces().known();
        Deps known = step.state().spaces().known();
        if (step.state().waits().waiting().isEmpty() || known.equals(old)) {
            return;
        }
        for (int place = 0; place < known.size(); place++) {
            for (long number = old.at(place) + 1; number <= known.at(place); number++) {
                resume(step, graph(step), step.replicas().instance(place, number));
            }
        }
    }

    private static void resume(Step step, Components graph, Instance instance) {
        Waits waits = step.state().waits();
        SharedList<Waiter> waiting = waits.waiting().find(instance.key());
        if (waiting == null || !isSettled(step.state(), instance)) {
            return;
        }
        step.become(step.state().withWaits(waits.resumed(instance)));
        // Neighbours mostly go on to wait for the same instance, so they are added to its list together.
        List<Waiter> together = new ArrayList<>();
        Instance next = null;
        for (int place = 0; place < waiting.size(); place++) {
            Waiter waiter = waiting.get(place);
            Instance unknown = step.state().firstUnknown(waiter.deps());
            Instance missing = unknown == null ? graph.visit(waiter.instance()) : unknown;
            if (missing == null) {
                continue;
            }
            if (!missing.equals(next)) {
                addWaiters(step, together, next);
                together.clear();
                next = missing;
            }
            explainWait(step, waiter.instance(), missing);
            together.add(waiter);
        }
        addWaiters(step, together, next);
    }

    /**
     * Executes instances again that were executed before the state machine was restored, then retries all waiting
     * instances. The former never wait, so no instance ceases to be executed.
     */
    void onRestored(Step step, List<Instance> again) {
        Components repeated = new Components(step, Execution::executeComponent, true);
        again.forEach(instance -> execute(step, repeated, instance));
        Components graph = graph(step);
        Waits waits = step.state().waits();
        step.become(step.state().withWaits(waits.allResumed()));
        waits.waiting()
                .forEach((missing, waiting) ->
                        waiting.toList().forEach(waiter -> execute(step, graph, waiter.instance())));
    }

    private static Components graph(Step step) {
        return new Components(step, Execution::executeComponent, false);
    }

    private static boolean isSettled(EPaxosState state, Instance instance) {
        Space space = state.space(instance);
        return space.isCommitted(instance.number()) || space.known() >= instance.number();
    }

    /** Executes an instance and everything that it depends on, as far as all of it is committed. */
    private static void execute(Step step, Components graph, Instance instance) {
        await(step, instance, graph.visit(instance));
    }

    /** Makes an instance wait for a missing one; does nothing if that is null. */
    private static void await(Step step, Instance instance, Instance missing) {
        if (missing != null) {
            explainWait(step, instance, missing);
            Deps deps = step.state().instance(instance).attributes().deps();
            addWaiters(step, List.of(new Waiter(instance, deps)), missing);
        }
    }

    private static void explainWait(Step step, Instance instance, Instance missing) {
        step.explain(() -> EPaxosReasons.awaits(instance, missing));
    }

    private static void addWaiters(Step step, List<Waiter> waiters, Instance missing) {
        if (!waiters.isEmpty()) {
            step.become(step.state().withWaits(step.state().waits().awaiting(waiters, missing)));
            step.heardOf(missing);
        }
    }

    /** Executes a component in increasing order of sequence numbers (step 4 of the algorithm). */
    private static void executeComponent(Step step, List<Member> component) {
        Member first = component.get(0);
        if (component.size() > 1) {
            component.sort(BY_SEQ);
            step.explain(() -> EPaxosReasons.executesCycle(
                    component.stream().map(Member::instance).toList()));
        } else if (first.known().attributes().seq() > 1) {
            step.explain(() -> EPaxosReasons.executes(step.replicas(), first.instance(), first.known()));
        }
        for (Member member : component) {
            apply(step, member.instance(), member.known());
        }
    }

    private static void apply(Step step, Instance instance, InstanceState state) {
        ClientRequest request = state.command().orElseThrow();
        Waits waits = step.state().waits().executed();
        long index = waits.executions();
        if (isLedForClient(step, instance)) {
            step.become(step.state().withClients(step.state().clients().without(instance.number())));
            step.effects().applyAndReply(index, request);
        } else {
            step.effects().apply(index, request);
        }
        step.put(instance, state.executedAs(index));
        Conflicts conflicts = step.state().conflicts().executed(step.place(instance), instance.number(), request);
        step.become(step.state().withWaits(waits).withConflicts(conflicts));
    }

    /** Marks a no-op as executed. It has no effect and needs no particular order. */
    private static void skip(Step step, Instance instance, InstanceState state) {
        step.put(instance, state.executedAs(0));
        state.command()
                .ifPresent(command -> step.become(step.state()
                        .withConflicts(
                                step.state().conflicts().noOp(step.place(instance), instance.number(), command))));
        step.loseClient(instance);
    }

    private static boolean isLedForClient(Step step, Instance instance) {
        return instance.replica().equals(step.replicas().self())
                && step.state().clients().find(instance.number()) != null;
    }
}
