/**
 * What the settings of real proxies are called in a scenario: one table for each proxy. Imports and hints read a table
 * forwards; live runs and advice for a proxy's file read it backwards.
 */
package dev.drydock.balance.proxy;
