/** Why requests were lost or repeated, and where their time went: as tables, bars and JSON. */
package dev.drydock.report.why;
