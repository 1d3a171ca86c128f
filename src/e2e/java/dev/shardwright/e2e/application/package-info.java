/**
 * An application that searches, writes and exports with Elastic's Java client, and checks each answer. It runs in a pod,
 * with the Java of an Elasticsearch image. So only its tests may use more than Java 17, or our other packages.
 */
package dev.shardwright.e2e.application;
