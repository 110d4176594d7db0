/** Benchmarks of live runs: the codec, the timers of event loops, and a live group compared with etcd. */
package dev.drydock.bench.live;
