/**
 * The controller of Migration, which copies indices to another cluster, and then switches the application. Each method
 * of copying has its package: {@code migration.snapshots} and {@code migration.documents}. The decisions and the status
 * are in {@code migration.plan}.
 *
 * <p>Begin at {@link MigrationWorkflow}. Each Migration has one {@link CopyMethod}, and one kind of {@link CutoverSteps}.
 * All share {@link StartStep}, {@link CatchUpSteps}, {@link BlockStep} and {@link RollBackSteps}.
 * {@link TargetPreparation} copies pipelines, templates and policies.
 */
package dev.shardwright.migration;
