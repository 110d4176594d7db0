/** The form in which trials pass between the workers of the page, which share no memory. */
package dev.drydock.lab.wire;
