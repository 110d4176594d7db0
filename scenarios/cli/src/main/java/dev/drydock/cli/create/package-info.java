/** Makes projects for protocols and policies of users, with a small example that works. */
package dev.drydock.cli.create;
