/**
 * Reaches Kubernetes by running the user's kubectl, so each login that kubectl accepts works: exec plugins, proxies, and
 * several kubeconfigs. It also starts faster than a client in Java.
 *
 * <p>Begin at {@link KubectlCommand}, the base of the commands, and at {@link UserKubectl}.
 */
package dev.shardwright.cli.kubectl;
