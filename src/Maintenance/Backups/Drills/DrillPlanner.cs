using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The backup that a drill restores, and where. <c>Config</c> is the configuration in the backup.</summary>
internal sealed record DrillSpec(
    GuestHandle Source,
    BackupVolume Backup,
    GuestConfig Config,
    string Node,
    string Storage,
    long RequiredBytes
);

/// <summary>Chooses the backup, node and storage of a drill, and checks that the drill is safe and fits.</summary>
internal sealed class DrillPlanner(BackupVolumeReader backups)
{
    /// <summary>The percentage of a storage that must stay free, because a full storage halts the guests on it.</summary>
    [Limit("Part of the storage that a restore test leaves free")]
    private const int ReservePercent = 10;

    /// <exception cref="WrongStateException">The drill cannot run.</exception>
    public async Task<DrillSpec> PlanAsync(
        GuestHandle source,
        string? volume,
        string? node,
        string? storage,
        CancellationToken cancellationToken
    )
    {
        var backup = await FindBackupAsync(source, volume, node, cancellationToken);
        node ??= backup.Storage.Node ?? source.Guest.Node;
        if (source.Cluster.Current.Node(node) is not { Status: NodeStatus.Online } nodeView)
        {
            throw Refuse(source, $"node {node} is not online.", "node", CauseCode.NodeOffline);
        }

        if (backup.Storage.StatusOn(node) is not StorageStatus.Available)
        {
            throw Refuse(
                source,
                $"the backup storage {backup.Storage.Name} is not available on {node}.",
                "node",
                CauseCode.StorageUnavailable
            );
        }

        var config = await source.Client.GetBackupConfigAsync(node, backup.VolId, cancellationToken);
        if (config.Template)
        {
            throw Refuse(source, "a template cannot be started.", "guest");
        }

        if (DrillIsolation.FindRootOnlySetting(config) is { } setting)
        {
            throw Refuse(
                source,
                $"the backup has the setting {setting}, which reaches outside the guest and which only root@pam "
                    + "may remove. Test this backup manually.",
                "guest"
            );
        }

        var volumes = DrillIsolation.GetBackedUpVolumes(config);
        if (volumes.Count == 0 || volumes.Any(v => DrillIsolation.GetSizeGib(v) is null))
        {
            throw Refuse(source, "the backup has no disks, or a disk without a size.", "volume");
        }

        await RequireStartableAsync(source, config, node, cancellationToken);
        await RequireMemoryAsync(source, config, nodeView, cancellationToken);
        var spec = new DrillSpec(
            source,
            backup,
            config,
            node,
            SelectStorage(source, node, storage, volumes),
            (long)(volumes.Sum(v => DrillIsolation.GetSizeGib(v) ?? 0) * (1L << 30))
        );
        spec = spec with { RequiredBytes = EstimateSpace(spec, volumes.Count) };
        await RequireSpaceAsync(spec, cancellationToken);
        return spec;
    }

    private async Task<BackupVolume> FindBackupAsync(
        GuestHandle source,
        string? volume,
        string? node,
        CancellationToken cancellationToken
    )
    {
        var candidates = await backups.GetForGuestAsync(source.Cluster, source.Vmid, cancellationToken);
        var onNode = node is null ? "" : $" that {node} can read";
        return candidates.FirstOrDefault(backup =>
            backup.Type == source.Guest.Type
            && !backup.IsOfEarlierGuest
            && (volume is null || backup.VolId == volume)
            && (node is null || (backup.Storage.Node ?? node) == node)
        )
            ?? throw Refuse(
                source,
                volume is null
                    ? $"no backup was found on the available storages{onNode}."
                    : $"{volume} is not one of its backups{onNode}.",
                "volume"
            );
    }

    private static string SelectStorage(
        GuestHandle source,
        string node,
        string? requested,
        IReadOnlyList<GuestVolume> volumes
    )
    {
        var content = source.Type is ApiGuestType.Lxc ? "rootdir" : "images";
        var available = NodeStorages.GetAvailable(source.Cluster, node, content).Select(s => s.Name).ToList();
        if (requested is null)
        {
            return volumes.MaxBy(DrillIsolation.GetSizeGib)?.Storage is { } original && available.Contains(original)
                ? original
                : NodeStorages.Select(source.Cluster, node, null, content).Name;
        }

        return available.Contains(requested)
            ? requested
            : throw Refuse(
                source,
                $"{requested} cannot hold its disks on {node}. Available: {PlanText.FormatList(available)}.",
                "storage"
            );
    }

    /// <summary>A start that fails because of the node says nothing about the backup.</summary>
    private static async Task RequireStartableAsync(
        GuestHandle source,
        GuestConfig config,
        string node,
        CancellationToken cancellationToken
    )
    {
        var isolated = RestorePreflight
            .GetNeeds(config, source.Type is ApiGuestType.Lxc)
            .With(GuestEditChecker.ToChanges(DrillIsolation.GetChanges(config)));
        var nodes = new NodeFactsReader(source.Cluster, source.Client);
        var unmet = await nodes.CheckAsync(isolated with { Home = source.Guest.Node }, node, cancellationToken);
        if (unmet.FirstOrDefault(item => item.IsCertain) is { } obstacle)
        {
            throw Refuse(source, obstacle.Explanation, "node", obstacle.Cause);
        }
    }

    // A container's memory setting is only a limit, whereas a VM can claim all of its memory while it boots.
    private static async Task RequireMemoryAsync(
        GuestHandle source,
        GuestConfig config,
        NodeView node,
        CancellationToken cancellationToken
    )
    {
        var required = (config.MemoryMib ?? 512) * (1L << 20);
        var headroom = await MemoryHeadroom.GetAsync(source.Cluster, source.Client, node, required, cancellationToken);
        if (source.Type is ApiGuestType.Qemu && (headroom.Bytes is null || headroom.IsTooSmallFor(required)))
        {
            throw Refuse(
                source,
                $"it needs {Sizes.FormatGib(required)} of memory, and {node.Name} has {headroom.Describe()}. "
                    + "Choose another node.",
                "node"
            );
        }
    }

    /// <summary>
    /// On a thin storage, a container takes only what its files need. That is known for a running one with a single disk.
    /// The estimate is generous, because the backup can hold more than the guest does now.
    /// </summary>
    private static long EstimateSpace(DrillSpec spec, int disks)
    {
        const int CompressionRatio = 4;
        const double FileSystemOverhead = 0.05;
        var type = spec.Source.Cluster.Current.View.Storages.FirstOrDefault(s => s.Name == spec.Storage)?.Type;
        if (
            !StorageTypes.IsThin(type)
            || disks > 1
            || spec.Source.Guest.Disk is not { } files
            || spec.Backup.Bytes is not { } archive
        )
        {
            return spec.RequiredBytes;
        }

        var estimate =
            Math.Max(2 * files, CompressionRatio * archive) + (long)(FileSystemOverhead * spec.RequiredBytes);
        return Math.Min(spec.RequiredBytes, estimate);
    }

    private static async Task RequireSpaceAsync(DrillSpec spec, CancellationToken cancellationToken)
    {
        var storages = await spec.Source.Client.GetStoragesAsync(spec.Node, TimeSpan.Zero, cancellationToken);
        if (
            storages.FirstOrDefault(s => s.Storage == spec.Storage)
            is not { Active: true, Total: { } total and > 0, Avail: { } free }
        )
        {
            throw Refuse(
                spec.Source,
                $"the free space on {spec.Storage} is unknown.",
                "storage",
                CauseCode.StorageUnavailable
            );
        }

        if (free - spec.RequiredBytes < total / 100 * ReservePercent)
        {
            throw Refuse(
                spec.Source,
                $"its disks need {Sizes.FormatGib(spec.RequiredBytes)}, {spec.Storage} has {Sizes.FormatGib(free)} "
                    + $"free, and {ReservePercent}% of the storage must stay free. Free up space or choose another storage.",
                "storage"
            );
        }
    }

    private static WrongStateException Refuse(
        GuestHandle source,
        string reason,
        string argument,
        CauseCode? cause = null
    ) => new($"Cannot test the restore of {source.Guest.DisplayName}: {reason}", argument) { Cause = cause };
}
