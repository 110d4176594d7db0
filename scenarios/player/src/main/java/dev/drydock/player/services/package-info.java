/** Records what happens to the requests and servers of services, and why each server was chosen, for people. */
package dev.drydock.player.services;
