package dev.drydock.sim.service.server;

import java.util.Arrays;
import java.util.List;

/**
 * Jobs by rank, lowest first, and among equal ranks in order of arrival; a binary heap from which any job can be
 * removed.
 */
final class JobHeap extends OrderedJobs {
    private Job[] heap = new Job[4];
    private int size;

    @Override
    void add(Job job) {
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, 2 * size);
        }
        up(size++, job);
    }

    /** Returns the first job; there must be one. */
    Job first() {
        return heap[0];
    }

    @Override
    Job take() {
        Job job = heap[0];
        remove(job);
        return job;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Jobs are compared by identity.
    void remove(Job job) {
        int at = job.place;
        Job last = heap[--size];
        if (last == job) {
            return;
        }
        if (at > 0 && precedes(last, heap[(at - 1) >> 1])) {
            up(at, last);
        } else {
            down(at, last);
        }
    }

    @Override
    int size() {
        return size;
    }

    /** Moves all jobs to the end of a list, in arbitrary order. */
    @Override
    void drainTo(List<Job> all) {
        all.addAll(Arrays.asList(heap).subList(0, size));
        size = 0;
    }

    private void up(int from, Job job) {
        int at = from;
        while (at > 0) {
            int parent = (at - 1) >> 1;
            if (!precedes(job, heap[parent])) {
                break;
            }
            put(at, heap[parent]);
            at = parent;
        }
        put(at, job);
    }

    private void down(int from, Job job) {
        int at = from;
        while (2 * at + 1 < size) {
            int child = 2 * at + 1;
            if (child + 1 < size && precedes(heap[child + 1], heap[child])) {
                child++;
            }
            if (!precedes(heap[child], job)) {
                break;
            }
            put(at, heap[child]);
            at = child;
        }
        put(at, job);
    }

    private void put(int at, Job job) {
        heap[at] = job;
        job.place = at;
    }

    private static boolean precedes(Job a, Job b) {
        return a.rank < b.rank || (a.rank == b.rank && a.ticket < b.ticket);
    }
}
