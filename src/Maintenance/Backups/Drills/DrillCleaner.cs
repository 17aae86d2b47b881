using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Removes a drill's temporary guest. Each step reads the state from Proxmox again and proves ownership again,
/// so cleanup can resume after a crash at any point.
/// </summary>
internal sealed class DrillCleaner(
    LiveClusters clusters,
    TargetResolver resolver,
    DrillRecorder recorder,
    Lazy<KillSwitch> killSwitch,
    TimeProvider time
)
{
    /// <summary>Enough to end a task, stop the guest, destroy it and confirm that it is gone.</summary>
    private const int MaxSteps = 4;
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromMinutes(10);

    /// <summary>How long a cached guest list may still contain a destroyed guest.</summary>
    private static readonly TimeSpan MaxListLag = TimeSpan.FromMinutes(1);

    /// <summary>Makes one attempt. If the drill is still pending afterwards, its cleanup message has the reason.</summary>
    public async Task CleanUpAsync(StoredDrill drill, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(AttemptTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        string? obstacle = null;
        try
        {
            for (var step = 0; step < MaxSteps && obstacle is null && IsPending(drill); step++)
            {
                obstacle = await RunStepAsync(drill, linked.Token);
            }
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            obstacle = timeout.IsCancellationRequested ? "Proxmox did not finish in time." : e.Message;
        }

        if (IsPending(drill))
        {
            drill.CleanupMessage = PlainText.Shown(obstacle ?? "The guest still exists.", 600);
        }

        await recorder.SaveAsync(drill);
    }

    private static bool IsPending(StoredDrill drill) => drill.Cleanup is RestoreDrillCleanup.Pending;

    /// <summary>Returns why cleanup has to wait, or null if the step made progress.</summary>
    private async Task<string?> RunStepAsync(StoredDrill drill, CancellationToken cancellationToken)
    {
        if (clusters.Find(drill.Cluster) is not { Entry.Paused: false } cluster)
        {
            return "The cluster is not monitored.";
        }

        // Without quorum, a node may not know of the guest.
        if (cluster.Current.View.Header is { ObservedAt: null } or { Quorate: false })
        {
            return "The cluster is unreachable or has no quorum.";
        }

        var client = resolver.GetClient(cluster);
        var vmid = drill.TemporaryVmid;
        if (await client.IsVmidFreeAsync(vmid, cancellationToken))
        {
            return ConfirmAbsence(drill, cluster);
        }

        client.Forget();
        var resources = await client.GetResourcesAsync(TimeSpan.Zero, cancellationToken);
        if (resources.FirstOrDefault(r => r.VmId == vmid) is not { Node: { } node } row)
        {
            return "The guest exists, but Proxmox does not list it for the API token.";
        }

        var type = drill.Type is GuestType.Vm ? ApiGuestType.Qemu : ApiGuestType.Lxc;
        if (row.Type != (type is ApiGuestType.Qemu ? "qemu" : "lxc"))
        {
            Skip(drill, cluster, "it is another type of guest");
            return null;
        }

        var tokenId = resolver.GetTokenId(cluster);
        var tasks = (await client.GetNodeTasksAsync(node, new() { VmId = vmid }, cancellationToken))
            .Select(task => (Upid: Upid.Parse(task.Upid), task.IsRunning))
            .OrderByDescending(task => task.Upid.StartTime)
            .ToList();
        if (tasks.Find(task => task.IsRunning && task.Upid.User == tokenId) is { Upid: { } running })
        {
            if (running.Type is "qmrestore" or "vzrestore")
            {
                await client.StopTaskAsync(running, cancellationToken);
            }

            await client.WaitAsync(running, null, cancellationToken);
            return null;
        }

        var creation = tasks.Select(task => task.Upid).FirstOrDefault(upid => upid.Type is "qmrestore" or "qmcreate");
        var isOwnRestoreLatest = creation is { Type: "qmrestore" } && creation.User == tokenId;
        return await StopOrDestroyAsync(drill, cluster, node, type, isOwnRestoreLatest, cancellationToken);
    }

    private async Task<string?> StopOrDestroyAsync(
        StoredDrill drill,
        LiveCluster cluster,
        string node,
        ApiGuestType type,
        bool isOwnRestoreLatest,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        var vmid = drill.TemporaryVmid;
        var status = await client.GetGuestStatusNowAsync(node, type, vmid, cancellationToken);
        // Proxmox cannot make a deletion conditional, so the proof is the last read before it.
        var config = await client.GetGuestConfigNowAsync(node, type, vmid, cancellationToken);
        if ((config.Lock ?? status.Lock) is { } lockName)
        {
            return $"The guest is locked ({lockName}). If no task is running, unlock it on {node}.";
        }

        if (DrillOwnership.FindMismatch(drill, config, isOwnRestoreLatest) is { } mismatch)
        {
            Skip(drill, cluster, mismatch);
            return null;
        }

        drill.RequestExpiresAt = null;
        if (config.Protection)
        {
            Skip(drill, cluster, "its protection was turned on");
            return null;
        }

        if (killSwitch.Value.State.Active)
        {
            return "The kill switch is on.";
        }

        var upid =
            status.Status == "stopped"
                ? await client.DestroyGuestAsync(node, type, vmid, cancellationToken)
                : await client.StopGuestAsync(node, type, vmid, cancellationToken);
        var result = await client.WaitAsync(upid, null, cancellationToken);
        return result.Outcome is TaskOutcome.Error ? $"The {upid.Type} task failed: {result.ExitStatus}" : null;
    }

    private string? ConfirmAbsence(StoredDrill drill, LiveCluster cluster)
    {
        var now = time.GetUtcNow();
        if (now < drill.RequestExpiresAt)
        {
            return "Proxmox did not answer the restore request, and may still create the guest.";
        }

        drill.Cleanup = RestoreDrillCleanup.Removed;
        drill.CleanupMessage = null;
        cluster.TemporaryGuests.Release(drill.TemporaryVmid, now + MaxListLag);
        recorder.Post(
            drill,
            "drill.cleaned",
            Severity.Info,
            $"Cleaned up the restore test of {ResourceRef.FormatGuest(drill.Name, drill.Vmid)}: temporary guest {drill.TemporaryVmid} is gone."
        );
        return null;
    }

    private void Skip(StoredDrill drill, LiveCluster cluster, string reason)
    {
        drill.Cleanup = RestoreDrillCleanup.Skipped;
        drill.CleanupMessage =
            $"Guest {drill.TemporaryVmid} was not deleted, because {reason}. Check it in Proxmox and delete it if it is not needed. "
            + "If you keep it, turn on Backup for its disks.";
        cluster.TemporaryGuests.Release(drill.TemporaryVmid, DateTimeOffset.MinValue);
        recorder.Post(
            drill,
            "drill.cleanup-skipped",
            Severity.Warning,
            $"Restore test of {ResourceRef.FormatGuest(drill.Name, drill.Vmid)}: {drill.CleanupMessage}"
        );
    }
}
