package dev.shardwright.base.elasticsearch.content;

import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import java.util.Map;

/**
 * What has become of the search analyzers that use a synonym set, after the set was stored.
 *
 * @param failures the cause for each index whose analyzers were not reloaded on some node
 */
public record Reload(Map<String, ErrorResponse> failures) {}
