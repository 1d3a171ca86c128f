/**
 * What the status of an ElasticCluster says: its fields, conditions and messages. {@code cluster.status.publish} writes
 * it, and the reasons with their help texts are in {@code api}.
 *
 * <p>Begin at {@link ClusterStatusFactory} for a field or a condition, and at {@link ReadyCondition} for Ready.
 *
 * <p>For Stalled, {@link StatusCheck} lists all checks in their order. Their messages and deadlines are in
 * {@link NodeFindings} and {@link NodeStarts} (nodes that do not start), {@link KubernetesWaits} (hosts, volumes and
 * images), {@link UnhealthyNodeFindings}, {@link ShardFindings} and {@link RedShardAdvice} (shards),
 * {@link ChangeFindings} (a spec that cannot be applied) and {@link NoProgress}. Those about a trial are in
 * {@code cluster.trial.plan}. {@link Outage} and {@link PlannedChange} decide whether a cluster that is not ready needs
 * no action.
 */
package dev.shardwright.cluster.status;
