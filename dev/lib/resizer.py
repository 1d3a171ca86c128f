"""Grows volumes, with the conditions and events of kubernetes-csi/external-resizer. Only numbers change: a directory has no size."""
import re
from decimal import Decimal
from typing import Any

from kube_api import API, Backoff, Json, now

retries = Backoff(longest=30)
# The claims, by UID, whose last resize failed because a pod uses them.
refused_in_use: set[str] = set()


def size(quantity: str) -> Decimal:
    parts = re.fullmatch(r"([0-9.]+)([A-Za-z]*)", quantity)
    if not parts:
        raise ValueError(f"{quantity} is not a size")
    number, unit = parts.groups()
    power = " kMGTPE".index(unit[0].replace("K", "k")) if unit else 0
    return Decimal(number) * Decimal(1024 if unit.endswith("i") else 1000) ** power


def grow(api: Any, claim: Json, driver: str, parameters: Json) -> Any:
    """Makes one attempt. Returns the seconds until the next one, if the volume has not grown."""
    metadata, volume, wanted = claim["metadata"], claim["spec"]["volumeName"], claim["spec"]["resources"]["requests"]["storage"]
    attempt, where = (metadata["uid"], wanted), f"{metadata['namespace']}/{metadata['name']}"
    if retries.remaining(attempt):
        return retries.remaining(attempt)

    def report(state: Any, conditions: Any, **more: Any) -> Any:
        status = {"allocatedResources": {"storage": wanted}, "allocatedResourceStatuses": state and {"storage": state}, "conditions": conditions, **more}
        api.ask("PATCH", f"{API}/namespaces/{metadata['namespace']}/persistentvolumeclaims/{metadata['name']}/status", {"status": status}).read()

    def fail(state: str, code: str, description: str) -> Any:
        error = f"rpc error: code = {code} desc = {description}"
        report(state, [resizing, condition(claim, "ControllerResizeError", message=f"failed to expand pvc with {error}")])
        api.event(claim, "Warning", "VolumeResizeFailed", f'resize volume "{volume}" by resizer "{driver}" failed: {error}')
        return retries.failed(attempt)

    resizing = condition(claim, "Resizing")
    if claim["status"].get("allocatedResources", {}).get("storage") != wanted:
        report("ControllerResizeInProgress", [resizing])
    blocked = parameters.get("growsOnlyDetached") == "true" and is_in_use(api, claim)
    if blocked and metadata["uid"] in refused_in_use:
        api.event(claim, "Warning", "VolumeResizeFailed",
                  f"Unable to expand {where} because CSI driver {driver} only supports offline expansion and volume is currently in-use")
        # Soon, because the real resizer also watches the pods.
        return 3
    api.event(claim, "Normal", "Resizing", f"External resizer is resizing volume {volume}")
    if blocked:
        refused_in_use.add(metadata["uid"])
        return fail("ControllerResizeInProgress", "FailedPrecondition", "the volume is attached to a host")
    refused_in_use.discard(metadata["uid"])
    if "largestSize" in parameters and size(wanted) > size(parameters["largestSize"]):
        return fail("ControllerResizeInfeasible", "OutOfRange", f"a volume can have at most {parameters['largestSize']}")
    api.ask("PATCH", f"{API}/persistentvolumes/{volume}", {"spec": {"capacity": {"storage": wanted}}}).read()
    report(None, None, capacity={"storage": wanted})
    api.event(claim, "Normal", "VolumeResizeSuccessful", "Resize volume succeeded")
    return None


def condition(claim: Json, kind: str, **more: str) -> Json:
    """A condition that the claim already has keeps its time."""
    since = [c["lastTransitionTime"] for c in claim["status"].get("conditions", []) if c["type"] == kind]
    return {"type": kind, "status": "True", "lastTransitionTime": since[0] if since else now(), **more}


def is_in_use(api: Any, claim: Json) -> bool:
    pods = api.get(f"{API}/namespaces/{claim['metadata']['namespace']}/pods")["items"]
    return any(volume.get("persistentVolumeClaim", {}).get("claimName") == claim["metadata"]["name"]
               for pod in pods if pod["status"].get("phase") not in ("Succeeded", "Failed")
               for volume in pod["spec"].get("volumes", []))
