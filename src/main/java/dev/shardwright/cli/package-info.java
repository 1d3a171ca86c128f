/**
 * The command line: the kubectl plugin, whose commands the jar has too. They run without the operator, with the rights
 * of their user.
 *
 * <ul>
 *   <li>{@code cli.command}: finds the command, and has the help and the completion
 *   <li>{@code cli.terminal}: the user's streams and files, and text that is safe to print
 *   <li>{@code cli.kubectl}: reaches Kubernetes by running kubectl
 *   <li>{@code cli.status}, {@code cli.why}, {@code cli.logs}, {@code cli.report}, {@code cli.console}: show the state
 *   <li>{@code cli.connection}: reaches Elasticsearch and Kibana
 *   <li>{@code cli.backup}, {@code cli.restore}, {@code cli.change}: write resources, and wait for the operator
 *   <li>{@code cli.sizing}: the command plan
 *   <li>{@code cli.manifests}: reads the files of convert, preview and takeover
 *   <li>{@code cli.validation}: applies the operator's rules to a manifest
 *   <li>{@code cli.convert}: turns manifests of ECK or of a Helm chart into ours
 *   <li>{@code cli.preview}: says what applying manifests would do
 *   <li>{@code cli.takeover}: moves a running cluster from ECK or Helm to the operator
 *   <li>{@code cli.kubeconfig}: the client in Java, with which preview and takeover reach Kubernetes and its pods
 * </ul>
 */
package dev.shardwright.cli;
