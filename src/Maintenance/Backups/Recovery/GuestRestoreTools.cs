using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The tool that plans how to bring guests back from their backups.</summary>
internal sealed class GuestRestoreTools(
    TargetResolver resolver,
    CoverageSourceReader sourceReader,
    RestoreCandidateFinder candidateFinder
)
{
    private static readonly TimeSpan MaxListingAge = TimeSpan.FromSeconds(10);

    [Tool(Tier.Green, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = 600)]
    [Description(
        "Plans the restore of guests that have backups but do not exist, as after a reinstallation. Changes nothing. "
            + "To restore them, run the returned title and steps as one job. Lists the guests left out, with reasons."
    )]
    [Examples(
        "which guests exist only as backups",
        "I reinstalled Proxmox, which guests can be brought back",
        "plan the recovery of all lost guests after a reinstallation",
        "disaster recovery plan for a fresh installation"
    )]
    [Title("Restorable guests")]
    [Headline(
        "{guests#missing guest} can be restored.",
        "{?leftOut}None of the guests can be restored as planned.",
        "{?unread}It is unknown whether any guest can be restored.",
        "No backups of missing guests were found."
    )]
    [ShowWarning("warnings")]
    [ShowWarning("leftOut", "{vmid} is left out: {reason:sentence}")]
    [ShowTable("guests", "vmid | node | Backup: backupAt | Notes: warnings:sentence")]
    [ShowText("{remaining#more guest} can follow in a second job.")]
    public async Task<GuestRestorePlan> PlanGuestRestoresAsync(
        [
            Description("the VMIDs in the backups; default: all that do not exist"),
            Length(1, RestoreCandidateFinder.MaxGuests)
        ]
            IReadOnlyList<VmId>? guests = null,
        [Description("default: chosen for each guest")] NodeName? node = null,
        [Description("for all disks; default: the storages in the backups")] StorageId? storage = null,
        [Description("start each guest when restored, in start order")] bool start = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var sources = await sourceReader.ReadAsync(liveCluster, MaxListingAge, cancellationToken);
        if (sources.Status.Error is { } error)
        {
            throw new ReadFailedException(error);
        }

        if (node is { } name && resolver.GetNode(name, cluster).Node.Status is not NodeStatus.Online)
        {
            throw new ReadFailedException($"Node {name} is not online. Choose another node.");
        }

        if (storage is { } id && liveCluster.Current.View.Storages.All(s => s.Missing || s.Name != id.Value))
        {
            throw new ReadFailedException($"{liveCluster.Entry.Name} has no storage {id}.");
        }

        var request = new GuestRestoreRequest(
            guests?.Select(vmid => vmid.Value).Distinct().ToList(),
            node,
            storage,
            start
        );
        var groups = BackupGroup.List(liveCluster, sources.Status.Inventory);
        var (candidates, leftOut) = await candidateFinder.FindAsync(
            liveCluster,
            sources,
            groups,
            request.Vmids,
            cancellationToken
        );
        var planner = new GuestRestorePlanner(liveCluster, client, request, groups.Select(group => group.Vmid));
        var unread = BackupCoverageService.GetUnavailable(liveCluster, sources.Status);
        return await planner.PlanAsync(
            candidates,
            leftOut,
            [.. unread.Select(source => new UnreadSource($"{source.Cluster}/{source.Storage}", source.Reason))],
            cancellationToken
        );
    }
}
