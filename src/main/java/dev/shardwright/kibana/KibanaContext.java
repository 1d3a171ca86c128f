package dev.shardwright.kibana;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.certificates.CertificateChecks;
import dev.shardwright.kubernetes.Applier;
import dev.shardwright.kubernetes.KubernetesApi;
import dev.shardwright.kubernetes.LabelledObjects;
import dev.shardwright.kubernetes.NamedSecrets;
import dev.shardwright.snapshot.clusters.ClusterResolver;
import dev.shardwright.snapshot.reconcile.StartupGracePeriod;
import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * What all reconciles of Kibanas use.
 *
 * @param objects the cached objects of Kibanas
 * @param secrets the Secrets in their specs
 * @param gracePeriod the time in which the operator does not know all clusters yet
 * @param registry has the official images
 */
record KibanaContext(
        KubernetesClient client,
        KubernetesApi api,
        Applier applier,
        LabelledObjects<Kibana> objects,
        NamedSecrets secrets,
        ClusterResolver clusters,
        ClusterPoll poll,
        StartupGracePeriod gracePeriod,
        CertificateChecks checks,
        String registry) {}
