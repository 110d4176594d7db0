package dev.drydock.sim.registry.ensemble;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.Packer;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.StateMachine;
import dev.drydock.protocol.Unpacker;
import dev.drydock.protocol.registry.RegistryResult;
import java.util.Arrays;
import java.util.List;

/**
 * One node's copy of the entries of all servers: ZooKeeper's ephemeral nodes, etcd's keys, or Consul's passing
 * instances. It contains no times; only the leader measures those, and proposes what follows from them.
 */
public final class Catalog implements StateMachine {
    /** The session of the servers that are listed at the start. */
    public static final long FIRST_SESSION = 1;

    private final List<Instance> instances;
    private final Listener listener;
    private final long[] sessions;
    private final boolean[] present;
    private final boolean[] machineFailed;
    private final long[] revisions;
    /** By service; null until it is asked for. */
    private final Listing[] listings;

    /** Receives the changes of a copy, in the middle of a step of the protocol. */
    interface Listener {

        /** Called when a command was applied. */
        void applied(Change change, boolean listChanged);

        /** Called when a snapshot has replaced all entries. */
        void restored();
    }

    /** Creates a copy in which all servers are listed. */
    Catalog(List<Instance> instances, Listener listener) {
        this.instances = instances;
        this.listener = listener;
        this.sessions = new long[instances.size()];
        this.present = new boolean[instances.size()];
        this.machineFailed = new boolean[instances.size()];
        this.revisions = new long[instances.getLast().service() + 1];
        this.listings = new Listing[revisions.length];
        Arrays.fill(sessions, FIRST_SESSION);
        Arrays.fill(present, true);
    }

    /** Removes a server from the initial state, which must be done to all copies. */
    void neverListed(int id) {
        present[id] = false;
        listings[instances.get(id).service()] = null;
    }

    /** Returns the latest session of a server, which may have ended. */
    public long session(int id) {
        return sessions[id];
    }

    /** True if this session of a server has its entry. */
    public boolean holds(int id, long session) {
        return present[id] && sessions[id] == session;
    }

    /** True if a server's machine is recorded as failed. */
    public boolean hasFailed(int id) {
        return machineFailed[id];
    }

    /** Returns the number of changes of a service's list. */
    public long revision(int service) {
        return revisions[service];
    }

    /** Returns the listed servers of a service. */
    public Listing listing(int service) {
        if (listings[service] == null) {
            int[] servers = instances.stream()
                    .filter(each -> each.service() == service && isListed(each.id()))
                    .mapToInt(Instance::server)
                    .toArray();
            listings[service] = new Listing(revisions[service], servers);
        }
        return listings[service];
    }

    private boolean isListed(int id) {
        return present[id] && !machineFailed[id];
    }

    @Override
    public Result apply(Command command) {
        Change change = (Change) command;
        int id = change.id();
        boolean before = isListed(id);
        switch (change.kind()) {
            case PUT -> enter(change, change.session() > sessions[id], true);
            case LEAVE, EXPIRE -> enter(change, change.session() >= sessions[id], false);
            case MACHINE_FAILED -> machineFailed[id] = true;
            case MACHINE_ALIVE -> machineFailed[id] = false;
        }
        boolean changed = before != isListed(id);
        if (changed) {
            int service = instances.get(id).service();
            revisions[service]++;
            listings[service] = null;
        }
        listener.applied(change, changed);
        return new RegistryResult.Noted(changed);
    }

    private void enter(Change change, boolean current, boolean is) {
        if (current) {
            sessions[change.id()] = change.session();
            present[change.id()] = is;
        }
    }

    @Override
    public Result read(Command command) {
        throw new IllegalArgumentException("clients read the catalog at a node, not through the protocol: " + command);
    }

    @Override
    public Bytes snapshot() {
        Packer packer = new Packer();
        Arrays.stream(revisions).forEach(packer::number);
        for (int id = 0; id < sessions.length; id++) {
            packer.number(sessions[id]).number(present[id] ? 1 : 0).number(machineFailed[id] ? 1 : 0);
        }
        return packer.packed();
    }

    @Override
    public void restore(Bytes snapshot) {
        Unpacker unpacker = new Unpacker(snapshot);
        Arrays.setAll(revisions, service -> unpacker.number());
        for (int id = 0; id < sessions.length; id++) {
            sessions[id] = unpacker.number();
            present[id] = unpacker.number() == 1;
            machineFailed[id] = unpacker.number() == 1;
        }
        Arrays.fill(listings, null);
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
