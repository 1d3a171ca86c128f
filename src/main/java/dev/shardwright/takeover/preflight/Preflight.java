package dev.shardwright.takeover.preflight;

import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.plan.InterferenceRule;
import dev.shardwright.takeover.plan.TakeoverRecord;
import dev.shardwright.takeover.source.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks everything before a takeover, and proposes it. It is a pure function.
 *
 * @param record empty if there is no ElasticCluster to propose
 * @param copies the Secrets and ConfigMaps to create first
 */
public record Preflight(Findings findings, Optional<TakeoverRecord> record, List<KubeObject> copies) {
    public static Preflight of(Survey survey) {
        Findings findings = new Findings();
        Source source = survey.source();
        InterferenceRule.find(
                        source.kind(),
                        source.name(),
                        source.sets(),
                        survey.namespace(),
                        survey.choices().gitOpsSuspended())
                .forEach(findings::obstacle);
        ClusterChecks.check(survey, findings);
        VolumeChecks.check(survey, findings);
        TransportChecks.check(survey, findings);
        EckChecks.check(survey, findings);

        List<KubeObject> copies = new ArrayList<>();
        Optional<TakeoverRecord> record = Draft.of(survey, findings).map(draft -> {
            copies.addAll(new KeptCredentials(survey, draft.resource(), findings).addToResource());
            TakeoverRecord proposed = Proposal.of(survey, draft, findings);
            ResourceChecks.check(survey, draft, findings);
            NameChecks.check(survey, proposed, copies, findings);
            NetworkChecks.check(survey, proposed, findings);
            return proposed;
        });
        if (!findings.changes().isEmpty() && !survey.choices().acceptChanges()) {
            findings.obstacle(
                    "The takeover changes what is listed under \"Changes\". Prepare for that, and add --accept-changes.");
        }
        return new Preflight(findings, record, copies);
    }
}
