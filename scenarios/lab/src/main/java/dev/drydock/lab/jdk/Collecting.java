package dev.drydock.lab.jdk;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Stand-ins for methods on collections, arrays and streams. */
final class Collecting {
    private Collecting() {}

    /** Nothing in Drydock changes what it was given as unmodifiable; the tests on the JVM would show it. */
    static <K, V> SortedMap<K, V> unmodifiableSortedMap(SortedMap<K, ? extends V> map) {
        @SuppressWarnings("unchecked") // Only read from.
        SortedMap<K, V> same = (SortedMap<K, V>) map;
        return same;
    }

    static <T> NavigableSet<T> unmodifiableNavigableSet(NavigableSet<T> set) {
        return set;
    }

    static <T> SortedSet<T> unmodifiableSortedSet(SortedSet<T> set) {
        return set;
    }

    static <K, V> SortedMap<K, V> emptySortedMap() {
        return new TreeMap<>();
    }

    static byte[] copyOfRange(byte[] all, int from, int to) {
        return filled(new byte[to - from], all, all.length, from, to);
    }

    static char[] copyOfRange(char[] all, int from, int to) {
        return filled(new char[to - from], all, all.length, from, to);
    }

    static int[] copyOfRange(int[] all, int from, int to) {
        return filled(new int[to - from], all, all.length, from, to);
    }

    static long[] copyOfRange(long[] all, int from, int to) {
        return filled(new long[to - from], all, all.length, from, to);
    }

    static double[] copyOfRange(double[] all, int from, int to) {
        return filled(new double[to - from], all, all.length, from, to);
    }

    static <T> T[] copyOfRange(T[] all, int from, int to) {
        T[] copy = Arrays.copyOf(all, to - from);
        Arrays.fill(copy, null);
        return filled(copy, all, all.length, from, to);
    }

    /** Copies what there is of a range; TeaVM throws an exception if it goes beyond the end. */
    private static <A> A filled(A copy, A all, int length, int from, int to) {
        System.arraycopy(all, from, copy, 0, Math.min(length, to) - from);
        return copy;
    }

    static <T> Stream<T> ofNullable(T element) {
        return element == null ? Stream.empty() : Stream.of(element);
    }

    /** TeaVM keeps duplicates after {@code flatMap}. */
    static <T> Stream<T> distinct(Stream<T> all) {
        return new LinkedHashSet<>(all.toList()).stream();
    }

    static IntStream parallel(IntStream all) {
        return all;
    }
}
