/**
 * Stand-ins for parts of the JDK that TeaVM's class library lacks or does differently. {@link dev.drydock.lab.jdk.Detours}
 * lists the methods; whole classes are in {@code org.teavm.classlib.java}, where TeaVM looks for them. Nothing outside this
 * module knows of them.
 */
package dev.drydock.lab.jdk;
