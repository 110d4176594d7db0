/** The picture with which a report begins: which one shows the answer, and how it is drawn over that of an earlier run. */
package dev.drydock.report.lead;
