package dev.shardwright.kibana;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.certificates.CertificateChecks;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.connection.StartupGracePeriod;
import dev.shardwright.kubernetes.apply.Applier;
import dev.shardwright.kubernetes.apply.KubernetesApi;
import dev.shardwright.kubernetes.cache.LabelledObjects;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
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
