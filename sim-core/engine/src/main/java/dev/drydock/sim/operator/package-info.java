/** The operator of a group, who changes its members and transfers its leadership during a run. */
package dev.drydock.sim.operator;
