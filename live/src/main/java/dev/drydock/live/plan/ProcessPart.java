package dev.drydock.live.plan;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** The role and settings of a process. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "part")
@JsonSubTypes({
    @JsonSubTypes.Type(value = NodePart.class, name = "node"),
    @JsonSubTypes.Type(value = ServerPart.class, name = "server"),
    @JsonSubTypes.Type(value = BalancerPart.class, name = "balancer"),
    @JsonSubTypes.Type(value = ProxyPart.class, name = "proxy"),
    @JsonSubTypes.Type(value = StoreLoadPart.class, name = "store-load"),
    @JsonSubTypes.Type(value = TrafficPart.class, name = "traffic"),
    @JsonSubTypes.Type(value = SystemPart.class, name = "system")
})
public interface ProcessPart {}
