package dev.drydock.orchestrator.placement.flow;

import java.util.Arrays;

/** A binary heap of nodes, ordered by distance and then by number. */
final class NearestFirst {
    private static final int ABSENT = -1;

    private final long[] distance;
    private final int[] heap;
    private final int[] position;
    private int size;

    /** Creates an empty heap that reads the distances of nodes from this array. */
    NearestFirst(long[] distance) {
        this.distance = distance;
        this.heap = new int[distance.length];
        this.position = new int[distance.length];
        clear();
    }

    void clear() {
        Arrays.fill(position, ABSENT);
        size = 0;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Adds a node, or moves it after its distance has shrunk. */
    void nearer(int node) {
        int at = position[node] == ABSENT ? size++ : position[node];
        while (at > 0 && isBefore(node, heap[(at - 1) / 2])) {
            put(heap[(at - 1) / 2], at);
            at = (at - 1) / 2;
        }
        put(node, at);
    }

    /** Removes and returns the nearest node. */
    int remove() {
        int nearest = heap[0];
        int last = heap[--size];
        int at = 0;
        while (2 * at + 1 < size) {
            int left = 2 * at + 1;
            int child = left + 1 < size && isBefore(heap[left + 1], heap[left]) ? left + 1 : left;
            if (!isBefore(heap[child], last)) {
                break;
            }
            put(heap[child], at);
            at = child;
        }
        put(last, at);
        position[nearest] = ABSENT;
        return nearest;
    }

    private void put(int node, int at) {
        heap[at] = node;
        position[node] = at;
    }

    private boolean isBefore(int node, int other) {
        return distance[node] < distance[other] || (distance[node] == distance[other] && node < other);
    }
}
