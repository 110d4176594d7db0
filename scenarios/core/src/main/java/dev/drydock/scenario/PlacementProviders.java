package dev.drydock.scenario;

import dev.drydock.protocol.leader.LeaderPolicyProvider;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * An unmodifiable map of the policies that place replicas, which also carries those that place leaders. The components of
 * {@link Protocols} are public API, so it cannot get another one; this way, a copy made from them keeps its leader policies.
 */
@SuppressWarnings("JdkObsolete") // The component is a SortedMap.
final class PlacementProviders extends AbstractMap<String, PlacementPolicyProvider<?>>
        implements SortedMap<String, PlacementPolicyProvider<?>> {
    private final SortedMap<String, PlacementPolicyProvider<?>> ofReplicas;
    final SortedMap<String, LeaderPolicyProvider<?>> ofLeaders;

    PlacementProviders(
            SortedMap<String, PlacementPolicyProvider<?>> ofReplicas,
            SortedMap<String, LeaderPolicyProvider<?>> ofLeaders) {
        this.ofReplicas = Collections.unmodifiableSortedMap(ofReplicas);
        this.ofLeaders = Collections.unmodifiableSortedMap(ofLeaders);
    }

    @Override
    public Set<Map.Entry<String, PlacementPolicyProvider<?>>> entrySet() {
        return ofReplicas.entrySet();
    }

    @Override
    public Comparator<? super String> comparator() {
        return ofReplicas.comparator();
    }

    @Override
    public SortedMap<String, PlacementPolicyProvider<?>> subMap(String from, String to) {
        return ofReplicas.subMap(from, to);
    }

    @Override
    public SortedMap<String, PlacementPolicyProvider<?>> headMap(String to) {
        return ofReplicas.headMap(to);
    }

    @Override
    public SortedMap<String, PlacementPolicyProvider<?>> tailMap(String from) {
        return ofReplicas.tailMap(from);
    }

    @Override
    public String firstKey() {
        return ofReplicas.firstKey();
    }

    @Override
    public String lastKey() {
        return ofReplicas.lastKey();
    }
}
