/** Remarks about valid settings of a scenario that have no effect. */
package dev.drydock.scenario.remark;
