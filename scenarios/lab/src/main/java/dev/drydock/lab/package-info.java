/**
 * The lab in a web page: what the page's worker calls ({@link dev.drydock.lab.Lab}), and the program that compiles it to
 * WebAssembly and writes the page ({@code build}).
 */
package dev.drydock.lab;
