package dev.drydock.jvm.grpc.channel;

import dev.drydock.jvm.grpc.Channels;
import dev.drydock.jvm.grpc.Timers;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.scenario.library.GrpcLibrary.Reading;
import dev.drydock.scenario.library.GrpcOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The entry to this package, which is created by reflection. */
public final class SimulatedChannels implements Channels {
    private final String version;

    /** The user's policies; known once a configuration has been read, which comes before any channel. */
    private volatile List<String> own;

    public SimulatedChannels(String version) {
        this.version = version;
    }

    @Override
    public Reading read(GrpcOptions options) {
        own = ClientProvider.names();
        ClientProvider.register(own);
        return new ServiceConfig(options, version).reading();
    }

    @Override
    public Object json(String text) {
        return Parsers.json(text);
    }

    @Override
    public Optional<String> rejection(Map<String, ?> serviceConfig) {
        ClientProvider.register(ClientProvider.names());
        return Optional.ofNullable(Parsers.ofServiceConfigs()
                        .parseServiceConfig(new NotedMap(serviceConfig))
                        .getError())
                .map(ServiceConfig::words);
    }

    /** Each channel parses the configuration again, because a balancer may keep state in the result. */
    @Override
    public Policy open(GrpcOptions options, Timers timers) {
        ClientProvider.register(own);
        ServiceConfig config = new ServiceConfig(options, version);
        return new SimulatedChannel(config, new Picks(config, options.keyHeader()), timers);
    }
}
