package dev.drydock.sim.cluster;

import static dev.drydock.sim.cluster.Clusters.MILLI;
import static dev.drydock.sim.cluster.Clusters.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.engine.node.guest.GuestMessage;
import dev.drydock.engine.node.guest.GuestState;
import dev.drydock.engine.node.guest.HostedProvider;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.KeyValueStore;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.guest.Host;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.NodeSelector;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class GuestTest {
    private final List<Ticker> booted = new ArrayList<>();

    record Options() {}

    /** Greets n1 every 100 ms, and serves clients from a store of its own. */
    private static final class Ticker implements Guest {
        final List<Long> ticks = new ArrayList<>();
        final List<Object> heard = new ArrayList<>();
        final KeyValueStore store = new KeyValueStore();
        final Host host;
        int closed;
        boolean failsToClose;

        Ticker(Host host) {
            this.host = host;
            host.schedule(100 * MILLI, this::tick);
            host.schedule(50 * MILLI, () -> ticks.add(-1L)).cancel();
        }

        void tick() {
            ticks.add(host.now());
            host.send(new NodeId(1), "hello");
            host.schedule(100 * MILLI, this::tick);
        }

        @Override
        public void receive(NodeId from, Object message) {
            heard.add(message);
        }

        @Override
        public void request(ClientRequest request) {
            host.reply(request.id(), new Reply.Answered(store.apply(request.command())));
        }

        @Override
        public StateView view() {
            return StateView.of(List.of(new StateView.Fact("heard", heard.toString())));
        }

        @Override
        public void close() {
            closed++;
            if (failsToClose) {
                throw new IllegalStateException("still busy");
            }
        }
    }

    private HostedProvider<Options> provider(Consumer<Host> atBoot) {
        return new HostedProvider<>(new GuestProvider<>() {
            @Override
            public String name() {
                return "ticker";
            }

            @Override
            public String summary() {
                return "Ticks.";
            }

            @Override
            public Options defaults() {
                return new Options();
            }

            @Override
            public Guest boot(Options options, Start start, Host host) {
                atBoot.accept(host);
                booted.add(new Ticker(host));
                return booted.getLast();
            }

            @Override
            public boolean servesAnywhere() {
                return true;
            }
        });
    }

    private ClusterSpec cluster(Consumer<Host> atBoot) {
        return Clusters.of(ProtocolSpec.of(provider(atBoot)), new ArrivalSpec.Poisson(50), SECOND);
    }

    @Test
    void tasksRunWhenTheyAreDueUnlessCancelled() {
        Trial.run(cluster(host -> {}), 1, 1);

        assertThat(booted.getFirst().ticks).startsWith(100 * MILLI, 200 * MILLI, 300 * MILLI);
        assertThat(booted.getFirst().heard).hasSizeGreaterThanOrEqualTo(27);
    }

    @Test
    void eachBootHasItsOwnSeedAndIsClosedOnce() {
        ClusterSpec crashing = cluster(host -> {})
                .with(List.of(Clusters.at(
                        250 * MILLI, 200 * MILLI, new Fault.Crash(new NodeSelector.Named(List.of("n2")), false))));
        Trial.run(crashing, 1, 1);
        Trial.run(crashing, 1, 1);

        List<Long> seeds = booted.stream().map(node -> node.host.seed()).toList();
        assertThat(seeds.subList(0, 4)).doesNotHaveDuplicates().isEqualTo(seeds.subList(4, 8));
        assertThat(booted).allMatch(node -> node.closed == 1);
        assertThat(booted.get(3).ticks).startsWith(100 * MILLI);
    }

    @Test
    void tasksThatNeverLetTimePassEndTheTrialAndItsGuestsAreClosed() {
        assertThatThrownBy(() -> Trial.run(cluster(host -> host.schedule(MILLI, () -> spin(host))), 1, 1))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("must let time pass");
        assertThat(booted).hasSize(3).allMatch(node -> node.closed == 1);
    }

    @Test
    void aGuestThatFailsToCloseLeavesNoOtherOpen() {
        assertThatThrownBy(() -> Trial.run(cluster(host -> booted.forEach(node -> node.failsToClose = true)), 1, 1))
                .hasMessageContaining("still busy");
        assertThat(booted).hasSize(3).allMatch(node -> node.closed == 1);
    }

    private static void spin(Host host) {
        host.execute(() -> spin(host));
    }

    @Test
    void aStepFromAnOlderStateDoesNotSeeWhatCameLater() {
        Protocol<GuestState, GuestMessage> protocol = provider(host -> {}).create(new Options());
        NodeId self = new NodeId(1);
        RecordedEffects<GuestMessage> effects = new RecordedEffects<>();
        GuestState first = protocol.step(protocol.start(Start.fresh(self, List.of(self)), effects), told("a"), effects);

        GuestState left = protocol.step(first, told("b"), effects);
        GuestState right = protocol.step(first, told("c"), effects);

        assertThat(left.view().fact("heard")).isEqualTo("[a, b]");
        assertThat(right.view().fact("heard")).isEqualTo("[a, c]");
    }

    private static Input<GuestMessage> told(String text) {
        return new Input.Receive<>(new NodeId(2), new GuestMessage(text, 1));
    }
}
