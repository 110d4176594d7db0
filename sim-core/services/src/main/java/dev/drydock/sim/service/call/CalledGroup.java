package dev.drydock.sim.service.call;

import dev.drydock.sim.service.spec.GroupCallers;
import dev.drydock.sim.workload.GroupEntry;
import dev.drydock.sim.workload.KeySpec;

/** The consensus group as services reach it, with the keys that their calls use by default. */
public record CalledGroup(GroupEntry entry, GroupCallers sites, KeySpec usualKeys) {}
