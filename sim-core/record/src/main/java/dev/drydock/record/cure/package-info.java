/** What reruns of a failed scenario have shown: which events are to blame, and which changes make it pass. */
package dev.drydock.record.cure;
