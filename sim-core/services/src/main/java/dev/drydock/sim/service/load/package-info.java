/**
 * Follows the load of services through calls and queues by arithmetic, and compares it with their capacity. Near the capacity, a
 * backlog grows too slowly for a trial to show it.
 */
package dev.drydock.sim.service.load;
