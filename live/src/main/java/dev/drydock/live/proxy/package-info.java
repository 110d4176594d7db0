/**
 * Real proxies in place of Drydock's balancers: nginx and HAProxy. Each is a {@link
 * dev.drydock.live.proxy.ProxySystem}, and a {@link dev.drydock.live.proxy.ProxyProcess} runs it.
 */
package dev.drydock.live.proxy;
