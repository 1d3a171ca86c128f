-- For all kinds of shardwright.dev. Conditions that belong to an earlier spec are ignored, but the result of a finished resource is final.
local conditions = {}
for _, condition in ipairs(obj.status ~= nil and obj.status.conditions or {}) do
  local final = condition.type == "Succeeded" and condition.status ~= "Unknown"
  if final or condition.observedGeneration == obj.metadata.generation then
    conditions[condition.type] = condition
  end
end

local function is(type, status)
  return conditions[type] ~= nil and conditions[type].status == status
end

local function health(status, type)
  return {status = status, message = conditions[type].reason .. ": " .. conditions[type].message}
end

local result = conditions.Ready ~= nil and "Ready" or "Succeeded"
local reason = conditions[result] ~= nil and conditions[result].reason

if is("Succeeded", "True") or reason == "RolledBack" then
  return health("Healthy", "Succeeded")
end
if is("Succeeded", "False") then
  return health("Degraded", "Succeeded")
end
if is("Stalled", "True") then
  return health("Degraded", "Stalled")
end

-- The repository can be in the next sync wave. It is then Progressing until the data of the cluster is back.
if obj.kind == "ElasticCluster" and is("Stalled", "False") and conditions.Stalled.reason == "WaitingForRepository" then
  return health("Healthy", "Stalled")
end

for _, field in ipairs({"paused", "suspend", "hibernate"}) do
  if obj.spec[field] then
    return {status = "Suspended", message = "spec." .. field .. " is true"}
  end
end

if conditions[result] == nil then
  return {status = "Progressing", message = "the operator has not read the resource yet"}
end
-- A standby and its resources stay in this state until a promotion, and syncs must end meanwhile.
if reason == "ClusterIsStandby" or (reason == "Standby" and not is("Reconciling", "True")) then
  return health("Healthy", result)
end
-- A cluster that was handed over stays so until it is deleted.
if reason == "Handover" then
  return health("Suspended", result)
end
-- The user has asked for this state: for example, a Migration waits for cutover.move, or the cluster is hibernated.
-- make crds writes this list and the next one. A cluster is Stopped only because of a problem.
local requested = {
  ClusterHandedOver = true,
  ClusterHibernated = true,
  DryRun = true,
  Paused = true,
  RolledBack = true,
  Stopped = true,
  Suspended = true,
  Waiting = true,
}
if requested[reason] and not is(result, "True") and obj.kind ~= "ElasticCluster" then
  return health("Suspended", result)
end
if is("Reconciling", "True") then
  return health("Progressing", is(result, "True") and "Reconciling" or result)
end
if is(result, "True") then
  return health("Healthy", result)
end

-- Only Stalled is a failure, as for Flux and Helm. But a red cluster does not serve all of its data.
if is("Stalled", "False") and reason ~= "HealthRed" then
  return health("Progressing", result)
end

-- Without the condition Stalled, the reason decides. These can end by themselves.
local waiting = {
  ClusterIsStandby = true,
  ClusterMissing = true,
  ClusterNotFormed = true,
  ClusterRestoring = true,
  InUse = true,
  RepositoryMissing = true,
  RepositoryNotReady = true,
  UnknownClient = true,
}
return health(is(result, "False") and not waiting[reason] and "Degraded" or "Progressing", result)
