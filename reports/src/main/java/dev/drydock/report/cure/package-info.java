/** Shows what reruns of a failed scenario have found, in a terminal, a page and JSON. */
package dev.drydock.report.cure;
