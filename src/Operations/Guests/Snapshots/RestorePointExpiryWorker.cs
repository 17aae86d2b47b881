using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Asks the gate to delete the restore points that have expired, and notices those that a user has deleted.</summary>
internal sealed class RestorePointExpiryWorker(
    LiveClusters clusters,
    TargetResolver resolver,
    ManagedSnapshotStore records,
    ManagedSnapshotService restorePoints,
    GuestSnapshotLock snapshotLock,
    IProtectionReader protections,
    SafetyKernel kernel,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "expiry of restore points")
{
    /// <summary>A deletion that keeps failing, such as for a missing privilege, must not fill the audit log.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromHours(12);

    private readonly Dictionary<(string Cluster, int Vmid), DateTimeOffset> _retryAt = [];

    protected override TimeSpan Period => TimeSpan.FromHours(1);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        foreach (var cluster in clusters.All.Where(cluster => !cluster.Entry.Paused))
        {
            var points = await records.ListAsync(cluster.Key, null, cancellationToken);
            foreach (var vmid in points.Select(point => point.Vmid).Distinct())
            {
                if (await IsDueAsync(cluster, vmid, cancellationToken))
                {
                    await DeleteAsync(cluster.Key, vmid, cancellationToken);
                }
            }
        }
    }

    private async Task<bool> IsDueAsync(LiveCluster cluster, int vmid, CancellationToken cancellationToken)
    {
        if (
            cluster.Current.Guest(vmid) is not { Missing: false, Lock: null } guest
            || snapshotLock.IsHeld(cluster.Key, vmid)
        )
        {
            return false;
        }

        try
        {
            var expired = await restorePoints.ReconcileAsync(resolver.CreateHandle(cluster, guest), cancellationToken);
            return expired.Count > 0
                && !kernel.KillSwitch.State.Active
                && !protections.IsProtected(cluster, guest)
                && _retryAt.GetValueOrDefault((cluster.Key, vmid)) <= time.GetUtcNow();
        }
        catch (Exception e) when (e is ProxmoxException or WrongStateException)
        {
            // The guest's node or storage cannot be read now.
            return false;
        }
    }

    private async Task DeleteAsync(string cluster, int vmid, CancellationToken cancellationToken)
    {
        var caller = new Caller.Runbook
        {
            Role = Role.Admin,
            Name = ActorNames.RestorePointExpiry,
            Tool = RestorePointTools.ToolName,
            Incident = $"{cluster}/{vmid}",
            Autonomy = (int)AutonomyLevel.Act,
        };
        var arguments = new JsonObject { ["guest"] = vmid, ["cluster"] = cluster };
        var outcome = await kernel.Invoker.InvokeAsync(
            RestorePointTools.ToolName,
            Encoding.UTF8.GetBytes(arguments.ToJsonString()),
            caller,
            new Turn("runbook", Guid.NewGuid().ToString("N")),
            cancellationToken
        );
        while (outcome is ToolOutcome.Running)
        {
            // The gate runs one such call per cluster at a time.
            await Task.Delay(TimeSpan.FromSeconds(5), time, cancellationToken);
            outcome = kernel.Invoker.Find(outcome.AuditId);
        }

        if (outcome is not ToolOutcome.Completed)
        {
            _retryAt[(cluster, vmid)] = time.GetUtcNow() + RetryInterval;
        }
    }
}
