package dev.drydock.sim.service.call;

import dev.drydock.sim.service.spec.GroupCallers;
import dev.drydock.sim.workload.GroupEntry;

/** The consensus group as services reach it. */
public record CalledGroup(GroupEntry entry, GroupCallers sites) {}
