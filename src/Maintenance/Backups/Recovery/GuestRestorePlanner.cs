using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Chooses a VMID, a node and storages for each guest of one plan, and adds up the space that they need.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="client">Its client.</param>
/// <param name="request">The user's choices.</param>
/// <param name="vmidsWithBackups">A guest never moves to one of these IDs, where its backups would mix with another's.</param>
internal sealed class GuestRestorePlanner(
    LiveCluster cluster,
    ProxmoxClient client,
    GuestRestoreRequest request,
    IEnumerable<int> vmidsWithBackups
)
{
    private readonly HashSet<int> _vmidsWithBackups = [.. vmidsWithBackups];
    private readonly List<Placement> _placements = [];
    private readonly NodeFactsReader _nodes = new(cluster, client);

    /// <param name="candidates">If two have one VMID, the first keeps it.</param>
    /// <param name="leftOut">The guests that are no candidates. The list is extended.</param>
    /// <param name="unread">The storages that could not be listed.</param>
    /// <param name="cancellationToken">Cancels the planning.</param>
    public async Task<GuestRestorePlan> PlanAsync(
        IReadOnlyList<RestoreCandidate> candidates,
        List<LeftOutGuest> leftOut,
        IReadOnlyList<UnreadSource> unread,
        CancellationToken cancellationToken
    )
    {
        // Proxmox starts the guests without an order last, and those with the same order by VMID.
        var inStartOrder = candidates
            .OrderBy(candidate => GuestStartup.GetOption(candidate.Config, "order") ?? int.MaxValue)
            .ThenBy(candidate => candidate.Vmid);
        foreach (var candidate in inStartOrder)
        {
            try
            {
                // A restore under the old ID keeps the MAC addresses.
                var mayKeepVmid =
                    !candidate.NeedsNewAddresses
                    && ReferenceEquals(candidate, candidates.First(other => other.Vmid == candidate.Vmid));
                var obstacle = await client.FindVmidObstacleAsync(candidate.Vmid, cancellationToken);
                var vmid = await ChooseVmidAsync(candidate, obstacle, mayKeepVmid, cancellationToken);
                _placements.Add(await PlaceAsync(candidate, vmid, cancellationToken) with { VmidObstacle = obstacle });
            }
            catch (Exception e) when (e is WrongStateException or ProxmoxException)
            {
                leftOut.Add(candidate.LeaveOut(e.Message));
            }
        }

        var planned = _placements.Take(JobLimits.MaxSteps).ToList();
        return new(
            $"Restore {Plural.Format(planned.Count, "guest")}",
            planned.ConvertAll(CreateStep),
            planned.ConvertAll(Describe),
            [.. _placements.Skip(JobLimits.MaxSteps).Select(Describe)],
            [.. leftOut.OrderBy(guest => guest.Vmid)],
            [.. GetPlanWarnings()],
            unread
        );
    }

    private static PlannedGuestRestore Describe(Placement placement)
    {
        var (candidate, vmid, node, _) = placement;
        List<string> warnings = [];
        if (candidate.NeedsNewAddresses)
        {
            warnings.Add($"Another guest has its MAC address, so it gets new addresses and the ID {vmid}.");
        }
        else if (vmid != candidate.Vmid)
        {
            warnings.Add(GuestIds.DescribeChange(candidate.Vmid, placement.VmidObstacle, vmid));
        }

        if (candidate.Group.Files[0].CreatedAt > candidate.Backup.CreatedAt)
        {
            warnings.Add("Its newest backup is not usable, so an older one is restored.");
        }

        var excluded = GuestVolume
            .From(candidate.Config)
            .Where(disk => disk is { IsDisk: true, IsBackedUp: false })
            .ToList();
        if (excluded.Count > 0)
        {
            warnings.Add(
                $"Not in the backup, so not restored: {PlanText.FormatList(excluded.Select(disk => disk.Slot))}."
            );
        }

        if (BackupTools.DescribeDroppedSettings(candidate.Config.Settings.Keys) is { } dropped)
        {
            warnings.Add(dropped);
        }

        if (placement.StartObstacle is { } obstacle)
        {
            warnings.Add($"It will not be started: {obstacle}.");
        }

        warnings.AddRange(
            placement
                .Unmet.Where(unmet => unmet.Reason != placement.StartObstacle)
                .Select(unmet => unmet.Describe("It", node))
        );

        return new(
            candidate.Vmid,
            candidate.Config.Name,
            candidate.Group.Type,
            vmid,
            node,
            candidate.Backup.CreatedAt,
            warnings
        );
    }

    private GuestRestoreStep CreateStep(Placement placement)
    {
        JsonObject arguments = new()
        {
            ["volume"] = placement.Candidate.Backup.VolumeId,
            ["node"] = placement.Node,
            ["new_vmid"] = placement.Vmid,
        };
        if (placement.Storage is not null)
        {
            arguments["storage"] = placement.Storage;
        }

        if (placement.Vmid != placement.Candidate.Vmid && !placement.Candidate.NeedsNewAddresses)
        {
            arguments["keep_mac_addresses"] = true;
        }

        if (request.Start && placement.StartObstacle is null)
        {
            arguments["start"] = true;
        }

        arguments["cluster"] = cluster.Key;
        return new("restore_backup", JsonElement.Parse(arguments.ToJsonString()));
    }

    private IEnumerable<string> GetPlanWarnings()
    {
        if (_placements.Count > JobLimits.MaxSteps)
        {
            yield return $"A job has at most {JobLimits.MaxSteps} steps. Plan again afterwards for the remaining "
                + $"{Plural.Format(_placements.Count - JobLimits.MaxSteps, "guest")}.";
        }

        foreach (var disks in _placements.SelectMany(GetDisks).GroupBy(disk => disk.Storage.Id))
        {
            var storage = disks.First().Storage;
            var space = StorageSpace.Describe(storage, disks.Sum(disk => disk.Bytes));
            if (space.Severity is not WarningSeverity.Note || storage is not { Total: > 0, Used: not null })
            {
                yield return space.Text;
            }
        }
    }

    /// <exception cref="WrongStateException">The guest may exist, or no VMID is free.</exception>
    private async Task<int> ChooseVmidAsync(
        RestoreCandidate candidate,
        string? obstacle,
        bool mayKeepVmid,
        CancellationToken cancellationToken
    )
    {
        if (obstacle is null && mayKeepVmid)
        {
            return candidate.Vmid;
        }

        var isInUse = obstacle is not null && !ProxmoxClient.IsIdPolicyError(obstacle);
        if (isInUse && cluster.Current.Guest(candidate.Vmid) is not { Missing: false })
        {
            throw new WrongStateException(
                "It may exist: its ID belongs to a guest that Jarvis cannot see yet, or that the API token may not see."
            );
        }

        HashSet<int> reserved = [.. _vmidsWithBackups, .. _placements.Select(placement => placement.Vmid)];
        return await GuestIds.FindFreeAsync(cluster, client, reserved, cancellationToken);
    }

    /// <summary>Tries the nodes that can read the backup, those with the most free memory first.</summary>
    /// <exception cref="WrongStateException">The guest fits on no node. The message is that of the first one.</exception>
    private async Task<Placement> PlaceAsync(RestoreCandidate candidate, int vmid, CancellationToken cancellationToken)
    {
        var inMaintenance = await _nodes.ReadNodesInMaintenanceAsync(cancellationToken);
        var nodes = cluster
            .Current.View.Nodes.Where(node => node is { Missing: false, Status: NodeStatus.Online })
            .Where(node => request.Node is not { } requested || node.Name == requested.Value)
            .Where(node => candidate.Storage.StatusOn(node.Name) is StorageStatus.Available)
            .OrderBy(node => inMaintenance.Contains(node.Name))
            .ThenBy(node => CountMissingStorages(candidate, node))
            .ThenByDescending(GetFreeMemory);
        string? firstObstacle = null;
        Placement? withoutStart = null;
        foreach (var node in nodes)
        {
            try
            {
                var placement = await PlaceOnAsync(candidate, vmid, node, cancellationToken);
                if (!placement.Unmet.Any(unmet => unmet.IsCertain))
                {
                    return placement;
                }

                withoutStart ??= placement;
            }
            catch (WrongStateException e)
            {
                firstObstacle ??= e.Message;
            }
        }

        return withoutStart
            ?? throw new WrongStateException(
                firstObstacle
                    ?? $"Its backup is on {candidate.Storage.Id}, which {request.Node?.Value ?? "the online nodes"} cannot read."
            );
    }

    /// <summary>A container whose storage is missing would get another one, so a node that has its own is better.</summary>
    private int CountMissingStorages(RestoreCandidate candidate, NodeView node) =>
        GuestVolume
            .From(candidate.Config)
            .Count(disk =>
                request.Storage is null
                && disk is { IsBackedUp: true, Storage: { } name }
                && NodeStorages.Find(cluster, node.Name, name)?.StatusOn(node.Name) is null
            );

    private long? GetFreeMemory(NodeView node)
    {
        var plannedMib = _placements
            .Where(p => p.Node == node.Name)
            .Sum(p => (long)(p.Candidate.Config.MemoryMib ?? 0));
        return node.MaxMemory - node.Memory - (plannedMib << 20);
    }

    private async Task<Placement> PlaceOnAsync(
        RestoreCandidate candidate,
        int vmid,
        NodeView node,
        CancellationToken cancellationToken
    )
    {
        if (!NodeName.TryParse(node.Name, out var nodeName))
        {
            throw new WrongStateException($"{node.Name} is not a valid node name.");
        }

        var config = candidate.Config;
        var volumes = GuestVolume.From(config);
        var storage = candidate.IsContainer
            ? BackupTools.ChooseContainerStorage(cluster, nodeName, request.Storage, volumes)
            : BackupTools.ChooseVmStorage(cluster, nodeName, request.Storage, volumes);
        RestorePreflight.RequireAllowedForToken(
            new(candidate.Backup.VolumeId, candidate.IsContainer, node.Name, vmid, storage),
            config,
            node.Version
        );

        var needs = RestorePreflight.GetNeeds(config, candidate.IsContainer);
        var unmet = await _nodes.CheckAsync(needs, node.Name, cancellationToken);
        // A bridge that the guest's own node seems to lack can be unlisted. The guest is then restored without a start.
        var home = RestorePreflight.FindHome(cluster, candidate.Storage);
        var unmetWithHome = await _nodes.CheckAsync(needs with { Home = home }, node.Name, cancellationToken);
        if (
            unmetWithHome.FirstOrDefault(item => item.IsCertain && item.Requirement is Requirement.Bridge) is { } bridge
        )
        {
            throw new WrongStateException(bridge.Explanation);
        }

        var placement = new Placement(candidate, vmid, node.Name, storage) { Unmet = unmet };
        foreach (var disks in _placements.Append(placement).SelectMany(GetDisks).GroupBy(disk => disk.Storage.Id))
        {
            // Throws if a storage that allocates whole disks has no room for all of them.
            StorageSpace.DescribeDisks(disks.First().Storage, disks.Sum(disk => disk.Bytes));
        }

        // A start that fails would stop the job before the other guests are restored.
        var obstacle = config.Template ? "it is a template" : unmet.FirstOrDefault(item => item.IsCertain)?.Reason;
        return request.Start ? placement with { StartObstacle = obstacle } : placement;
    }

    private IEnumerable<(StorageView Storage, long Bytes)> GetDisks(Placement placement) =>
        from disk in GuestVolume.From(placement.Candidate.Config)
        where disk is { IsBackedUp: true, IsHostPath: false }
        let storage = NodeStorages.Find(cluster, placement.Node, placement.Storage ?? disk.Storage ?? "")
        where storage is not null
        select (storage, StorageSpace.GetSize([disk]));

    /// <summary>Where a guest is restored. Without a storage, each disk returns to its own.</summary>
    private sealed record Placement(RestoreCandidate Candidate, int Vmid, string Node, string? Storage)
    {
        public string? VmidObstacle { get; init; }

        public string? StartObstacle { get; init; }

        public IReadOnlyList<UnmetRequirement> Unmet { get; init; } = [];
    }
}
