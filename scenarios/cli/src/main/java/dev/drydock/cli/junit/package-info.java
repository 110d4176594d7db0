/** JUnit XML files, in which CI systems and editors show the results of a command as tests. */
package dev.drydock.cli.junit;
