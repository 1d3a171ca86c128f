package dev.shardwright.api.user;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;

/** The login of an application in an ElasticCluster. */
@JsonClassDescription(
        "The login of an application in an ElasticCluster. The operator writes the address, the password or API key, and"
                + " the certificate authority to one Secret, and keeps them valid.")
@Group("shardwright.dev")
@Version("v1alpha1")
@Plural("elasticusers")
@ShortNames("esuser")
@Categories("shardwright")
@ValidationRule(
        value = "size(self.metadata.name) <= 63",
        message = "metadata.name must have at most 63 characters: it is the value of a label")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef.name")
@AdditionalPrinterColumn(name = "Ready", jsonPath = ".status.conditions[?(@.type=='Ready')].status")
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.conditions[?(@.type=='Ready')].reason")
@AdditionalPrinterColumn(name = "Secret", jsonPath = ".status.secretName")
@AdditionalPrinterColumn(name = "Issued", jsonPath = ".status.issued", type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class ElasticUser extends CustomResource<ElasticUserSpec, ElasticUserStatus> implements Namespaced {
    /** The namespace of its cluster. */
    public String clusterNamespace() {
        return Objects.requireNonNullElse(
                getSpec().clusterRef().namespace(), getMetadata().getNamespace());
    }

    /** The name of the Secret for the application. */
    public String secretName() {
        return Objects.requireNonNullElse(getSpec().secretName(), getMetadata().getName());
    }
}
