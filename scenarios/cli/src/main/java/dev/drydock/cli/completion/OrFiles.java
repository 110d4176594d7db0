package dev.drydock.cli.completion;

/** Marks completion candidates of an argument that also accepts a file. */
public interface OrFiles {}
