package dev.drydock.protocol.registry;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.Packer;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.StateMachine;
import dev.drydock.protocol.Unpacker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A service registry: the listed servers of each service, with the last heartbeat of each. Its state contains no times.
 * The leader of the group measures leases from the last heartbeat that it has applied and proposes a {@link
 * RegistryCommand.Expire}; a renewal that is ordered before it wins. A new leader starts every lease again at its full
 * length.
 */
public final class Registry implements StateMachine {
    private final Listener listener;
    private final SortedMap<String, SortedMap<String, Long>> services = new TreeMap<>();

    /** Receives the changes of one copy of a registry. */
    public interface Listener {

        /** Called when a server was added, or its lease renewed. */
        void renewed(String service, String server);

        /** Called when a lease ended because it was not renewed. */
        void expired(String service, String server, long heartbeat);

        /** Called when the set of a service's listed servers changed. */
        void changed(String service);

        /** Called when the whole registry was replaced by a snapshot. */
        void restored();
    }

    /** Creates an empty registry. */
    public Registry(Listener listener) {
        this.listener = listener;
    }

    /** Returns a service's servers with the last heartbeat of each; empty if none is listed. */
    public SortedMap<String, Long> servers(String service) {
        return Collections.unmodifiableSortedMap(services.getOrDefault(service, Collections.emptySortedMap()));
    }

    /** Returns all services that have ever had a server. */
    public List<String> services() {
        return List.copyOf(services.keySet());
    }

    @Override
    public Result apply(Command command) {
        boolean changed = switch ((RegistryCommand) command) {
            case RegistryCommand.Register register -> register(register);
            case RegistryCommand.Deregister leave -> of(leave.service()).remove(leave.server()) != null;
            case RegistryCommand.Expire expire -> expire(expire);
            case RegistryCommand.Read read ->
                throw new IllegalArgumentException("a listing must be read, not applied: " + read);
        };
        if (changed) {
            listener.changed(((RegistryCommand) command).service());
        }
        return new RegistryResult.Noted(changed);
    }

    private boolean register(RegistryCommand.Register register) {
        Long before = of(register.service()).get(register.server());
        if (before != null && before >= register.heartbeat()) {
            // An earlier heartbeat that arrives late does not renew the lease.
            return false;
        }
        of(register.service()).put(register.server(), register.heartbeat());
        listener.renewed(register.service(), register.server());
        return before == null;
    }

    private boolean expire(RegistryCommand.Expire expire) {
        boolean expired = of(expire.service()).remove(expire.server(), expire.heartbeat());
        if (expired) {
            listener.expired(expire.service(), expire.server(), expire.heartbeat());
        }
        return expired;
    }

    private SortedMap<String, Long> of(String service) {
        return services.computeIfAbsent(service, name -> new TreeMap<>());
    }

    @Override
    public Result read(Command command) {
        return new RegistryResult.Listed(new ArrayList<>(
                servers(((RegistryCommand.Read) command).service()).keySet()));
    }

    @Override
    public Bytes snapshot() {
        Packer packer = new Packer().number(services.size());
        services.forEach((service, servers) -> {
            packer.text(service).number(servers.size());
            servers.forEach((server, heartbeat) -> packer.text(server).number(heartbeat));
        });
        return packer.packed();
    }

    @Override
    public void restore(Bytes snapshot) {
        Unpacker unpacker = new Unpacker(snapshot);
        services.clear();
        for (int left = unpacker.count(); left > 0; left--) {
            SortedMap<String, Long> servers = of(unpacker.text());
            for (int more = unpacker.count(); more > 0; more--) {
                servers.put(unpacker.text(), unpacker.number());
            }
        }
        listener.restored();
    }

    @Override
    public void pack(Result result, Packer packer) {
        packer.number(((RegistryResult.Noted) result).changed() ? 1 : 0);
    }

    @Override
    public Result unpack(Unpacker unpacker) {
        return new RegistryResult.Noted(unpacker.number() == 1);
    }
}
