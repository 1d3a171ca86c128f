/**
 * Decides what restored indices need so that ILM and the lifecycles of data streams can go on, and describes what is
 * no longer managed. Begin at {@link IlmResumptionRule}.
 */
package dev.shardwright.snapshot.restore.plan.lifecycle;
