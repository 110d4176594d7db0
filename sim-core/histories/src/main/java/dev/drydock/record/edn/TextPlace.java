package dev.drydock.record.edn;

/** A position in a text; lines and columns are counted from 1. */
record TextPlace(int line, int column) {}
