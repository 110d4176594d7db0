package dev.drydock.check.schedule.contract;

import dev.drydock.protocol.balance.Request;

/** A request to a policy that is checked. */
record CheckedRequest(long key, int priority, long work, int avoid) implements Request {}
