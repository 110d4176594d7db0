/**
 * What every protocol and every balancing policy must do, built-in or plug-in, as named checks: {@link
 * dev.drydock.check.schedule.contract.ProtocolContract} and {@link dev.drydock.check.schedule.contract.PolicyContract}.
 * They need a provider and nothing else.
 */
package dev.drydock.check.schedule.contract;
