/**
 * Reads and writes many documents with their exact bytes, on OpenSearch and on Elasticsearch since 5.5.
 *
 * <p>Begin at {@link DocumentsApi}.
 */
package dev.shardwright.migration.documents.worker.client;
