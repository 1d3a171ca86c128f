package dev.shardwright.migration.documents;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.migration.documents.plan.WantedCopy;
import dev.shardwright.migration.plan.TargetRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets ILM roll the copies of documents over. They are new indices, which lack what the server knows about the old ones. */
record TargetRollovers(Migration migration, TargetCluster source, TargetCluster target) {
    /** A name with date math and a counter, as the server keeps it to form the next name. */
    private static final Pattern DATED = Pattern.compile("(<.*-)(\\d{1,9})>");

    /** An empty index that the user has created gets these settings too, because it gets the policy. */
    void handOver(List<WantedCopy> copies, TargetView view) {
        List<WantedCopy> rolling = copies.stream()
                .filter(copy -> copy.rolloverAlias().isPresent() && view.isCopy(copy.target()))
                .toList();
        if (rolling.isEmpty()) {
            return;
        }
        Set<String> rolledOver = source.require(api ->
                        api.rollovers(rolling.stream().map(WantedCopy::name).toList()))
                .keySet();
        for (WantedCopy copy : rolling) {
            Map<String, Optional<String>> values = copy.rolloverSettings(rolledOver.contains(copy.name()));
            if (!values.entrySet().stream()
                    .allMatch(value -> view.hasSetting(
                            copy.target(), value.getKey(), value.getValue().orElseThrow()))) {
                target.require(api -> api.putSettings(copy.target(), values));
            }
        }
    }

    /** No request can give an index the date math of another one, so the user must start such a series again. */
    List<String> remarks(List<WantedCopy> copies) {
        List<String> remarks = new ArrayList<>();
        for (WantedCopy copy : copies) {
            Matcher name = DATED.matcher(
                    copy.source().settings().path("index.provided_name").asText());
            if (copy.isWriteIndex() && name.matches()) {
                String next = String.format(Locale.ROOT, "%s%06d>", name.group(1), Integer.parseInt(name.group(2)) + 1);
                remarks.add("the indices that follow " + copy.target() + " on the target keep the date in its name, and"
                        + " index.lifecycle.parse_origination_date would take them for that old. To get current dates,"
                        + " roll over once when the Migration has succeeded: "
                        + TargetRequest.text(
                                migration,
                                "POST",
                                "/" + UrlText.of(copy.rolloverAlias().orElseThrow()) + "/_rollover/"
                                        + UrlText.of(next)));
            }
        }
        return remarks;
    }
}
