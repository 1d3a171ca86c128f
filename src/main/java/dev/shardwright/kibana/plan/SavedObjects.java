package dev.shardwright.kibana.plan;

import dev.shardwright.elasticsearch.IndexDetails;
import dev.shardwright.kubernetes.ElasticVersion;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What earlier Kibanas have left in a cluster. A Kibana that is put back without its Deployment has no other record of its
 * version.
 *
 * @param exist whether there is an index of Kibana
 * @param version the version that has migrated them; empty if the indices do not show it
 */
public record SavedObjects(boolean exist, Optional<ElasticVersion> version) {
    private static final String CURRENT = ".kibana";
    private static final Pattern VERSIONED = Pattern.compile("[.]kibana_([0-9]+[.][0-9]+[.][0-9]+)(_[0-9]+)?");

    /**
     * A migration creates an index with its version in the name, or adds such an alias to the existing one. Indices without the
     * alias {@code .kibana} are left from earlier or failed migrations.
     */
    public static SavedObjects in(List<IndexDetails> indices) {
        return new SavedObjects(
                !indices.isEmpty(),
                indices.stream()
                        .filter(index -> index.aliases().contains(CURRENT))
                        .flatMap(index -> Stream.concat(Stream.of(index.name()), index.aliases().stream()))
                        .map(VERSIONED::matcher)
                        .filter(Matcher::matches)
                        .flatMap(name -> ElasticVersion.parse(name.group(1)).stream())
                        .max(ElasticVersion::compareTo));
    }
}
