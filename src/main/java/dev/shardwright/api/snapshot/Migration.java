package dev.shardwright.api.snapshot;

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

/** Copies documents from one cluster to another by snapshots or one by one, compares them, and can switch the application to the target. */
@JsonClassDescription(
        "Copies documents from one cluster to another by snapshots or one by one, compares them, and can switch the application to the target.")
@Group("shardwright.dev")
@Version("v1alpha1")
@Plural("migrations")
@ShortNames("esmig")
@Categories("shardwright")
@ValidationRule(
        value = "size(self.metadata.name) <= 40",
        message = "metadata.name can have at most 40 characters: the operator creates objects with the name"
                + " <name>-<step>")
@ValidationRule(
        value = "!has(oldSelf.status) || !has(oldSelf.status.startedAt)"
                + " || has(self.spec.cutover) == has(oldSelf.spec.cutover)",
        message = "cutover cannot be added or removed after the Migration has started: create a new Migration; to"
                + " decide later, start with cutover.move Wait",
        fieldPath = ".spec.cutover")
@ValidationRule(
        value = "!has(oldSelf.status) || !has(oldSelf.status.startedAt)"
                + " || !has(self.spec.cutover) || !has(oldSelf.spec.cutover) || oldSelf.spec.cutover.move == 'Wait'"
                + " || (has(oldSelf.status.phase) && oldSelf.status.phase == 'Waiting')"
                + " || (has(self.spec.cutover.service) == has(oldSelf.spec.cutover.service)"
                + " && (!has(self.spec.cutover.service) || self.spec.cutover.service == oldSelf.spec.cutover.service)"
                + " && has(self.spec.cutover.aliases) == has(oldSelf.spec.cutover.aliases)"
                + " && (!has(self.spec.cutover.aliases) || self.spec.cutover.aliases == oldSelf.spec.cutover.aliases))",
        message =
                "service and aliases can change only while move is Wait or the phase is Waiting, or before the Migration has started",
        fieldPath = ".spec.cutover")
@AdditionalPrinterColumn(name = "Source", jsonPath = ".status.source")
@AdditionalPrinterColumn(name = "Target", jsonPath = ".status.target")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Succeeded", jsonPath = ".status.conditions[?(@.type=='Succeeded')].status")
@AdditionalPrinterColumn(
        name = "Documents",
        jsonPath = ".status.documents",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "Waiting for", jsonPath = ".status.waitingFor", priority = 1)
public class Migration extends CustomResource<MigrationSpec, MigrationStatus> implements Namespaced {}
