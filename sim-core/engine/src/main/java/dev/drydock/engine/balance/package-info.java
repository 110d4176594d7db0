/**
 * The parts of a balancer around its policy, shared by the simulator and live balancers. Each of them sends requests,
 * checks and reports in its own way.
 */
package dev.drydock.engine.balance;
