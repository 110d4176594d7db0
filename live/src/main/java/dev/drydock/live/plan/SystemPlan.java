package dev.drydock.live.plan;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** The settings of a real system, such as etcd, and of its clients. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "system")
@JsonSubTypes({
    @JsonSubTypes.Type(value = ZooKeeperPlan.class, name = "zookeeper"),
    @JsonSubTypes.Type(value = EtcdPlan.class, name = "etcd"),
    @JsonSubTypes.Type(value = ConsulPlan.class, name = "consul"),
    @JsonSubTypes.Type(value = StorePlan.class, name = "store")
})
public sealed interface SystemPlan permits RegistryPlan, StorePlan {}
