/** What the tests of every module share. */
package dev.drydock.testing;
