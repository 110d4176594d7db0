/** How fast schedules are searched, and how soon each method finds the seeded mistakes. */
package dev.drydock.bench.search;
