package dev.drydock.live.plan;

/** The settings of a real system in which servers register, and from which balancers get their lists. */
public sealed interface RegistryPlan extends SystemPlan permits ZooKeeperPlan, EtcdPlan, ConsulPlan {}
