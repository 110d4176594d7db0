/** Benchmarks on real disks and processes: the journal, timers and servers, and a live group compared with etcd. */
package dev.drydock.bench.live;
