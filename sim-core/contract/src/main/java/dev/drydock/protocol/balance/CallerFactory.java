package dev.drydock.protocol.balance;

/** Creates a service's callers, one for each balancer. Factories that create equal callers must be equal. */
public interface CallerFactory {

    /** Creates the caller of one balancer. */
    Caller create(Setup setup);
}
