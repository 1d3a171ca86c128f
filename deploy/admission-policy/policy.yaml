apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: shardwright-secret-readers
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [shardwright.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [elasticclusters, elasticusers, kibanas, snapshotrepositories, restores, migrations, indexlifecycles, clustercontents, snapshotschedules]
  # Labels, finalizers and the status are not checked.
  matchConditions:
    - name: spec-changes
      expression: request.operation == 'CREATE' || object.spec != oldObject.spec
    # A schedule copies documents inside the cluster only with this kind of drill.
    - name: gives-access
      expression: request.resource.resource != 'snapshotschedules' || (has(object.spec.drill) && has(object.spec.drill.scratchIndices))
  validations:
    - expression: authorizer.group('').resource('secrets').namespace(request.namespace).check('get').allowed()
      reason: Forbidden
      message: >-
        this kind gives access to Secrets and documents of the namespace, so only users who may get Secrets there can
        create or change it. To fix: get this permission, or ask a user who has it to apply the resource
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: shardwright-secret-readers
spec:
  policyName: shardwright-secret-readers
  validationActions: [Deny]
