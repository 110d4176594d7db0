package dev.drydock.sim.registry.ensemble;

/** What distinguishes one system from another: the software on its nodes, beside each server, and in each balancer. */
public interface RegistrySystem {

    /** Called when a node has started or gone down, or has another role or leader. */
    void changed(Member member);

    /** Called when a node has applied a command to a server's entry. */
    void applied(Member member, Instance instance);

    /** Creates what registers a server. */
    Registrant registrant(Instance instance);

    /** Starts to keep a balancer's list up to date; at time 0 it is. */
    void follow(ServerList list);

    /** Returns a sentence for the timeline that says why the registry has removed a server. */
    String removal(Instance instance, Change.Kind why);
}
