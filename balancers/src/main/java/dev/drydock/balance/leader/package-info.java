/** Policies that balance the leaders of shards among machines. */
package dev.drydock.balance.leader;
