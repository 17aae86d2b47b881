using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Runtime.CompilerServices;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using GuestStatus = Jarvis.Server.Clusters.State.GuestStatus;
using GuestType = Jarvis.Server.Clusters.State.GuestType;

namespace Jarvis.Server.Clusters.Queries.Guests;

/// <summary>The fullest file system of a VM; <c>Fullest</c> is null when the VM has no agent or no file system that can fill up.</summary>
internal sealed record FileSystemUsage(MountUsage? Fullest)
{
    /// <summary>The largest file systems, whose usage is kept in the history.</summary>
    public IReadOnlyList<RecordedMount> Recorded { get; init; } = [];

    /// <summary>The last read has failed or was denied. Any values are from before it.</summary>
    public bool IsStale { get; init; }
}

internal sealed record MountUsage(string MountPoint, long UsedBytes, long TotalBytes);

/// <summary>A file system and the name of its series in the history.</summary>
internal sealed record RecordedMount(string Series, MountUsage Usage);

/// <summary>Reads the file systems of running VMs through the guest agent. Proxmox itself does not know how full they are.</summary>
internal sealed class GuestFileSystems(LookupService lookupService, UncheckedItems uncheckedItems, TimeProvider clock)
{
    private const string CheckName = "file systems";
    private const int MinVmsPerPass = 6;
    private const int VmsPerPassAndNode = 2;
    private const int MinVmsInFirstPass = 64;
    private const int MaxRecordedPerVm = 4;
    private const int MaxRecordedPerCluster = 4096;
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan RetryAfterFailure = TimeSpan.FromMinutes(20);
    private static readonly TimeSpan RetryWithoutAgent = TimeSpan.FromHours(6);
    private static readonly TimeSpan BootTime = TimeSpan.FromMinutes(3);

    /// <summary>Read-only images are always full, and memory-backed file systems are not disks.</summary>
    private static readonly FrozenSet<string> IgnoredTypes = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "squashfs",
        "erofs",
        "cramfs",
        "romfs",
        "iso9660",
        "cd9660",
        "cdfs",
        "udf",
        "tmpfs",
        "devtmpfs",
        "devfs",
        "ramfs",
        "overlay"
    );

    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<int, Entry>> _entries = [];

    /// <summary>
    /// Returns true for a mounted, writable, disk-backed file system. Windows lists volumes that are not mounted, such
    /// as the recovery partition, under a label instead of a path.
    /// </summary>
    public static bool CanFillUp(GuestFileSystem fileSystem) =>
        fileSystem is { MountPoint: ['/', ..] or [_, ':', ..], TotalBytes: > 0, UsedBytes: >= 0 }
        && !IgnoredTypes.Contains(fileSystem.Type ?? "");

    /// <summary>The last successful reading, or null when there is none.</summary>
    public FileSystemUsage? GetUsage(LiveCluster cluster, int vmid) =>
        _entries.GetOrCreateValue(cluster).GetValueOrDefault(vmid)?.Usage;

    /// <summary>The latest readings as history points. A VM whose last read failed has none.</summary>
    public IEnumerable<HistoryPoint> GetHistoryPoints(LiveCluster cluster) =>
        _entries
            .GetOrCreateValue(cluster)
            .Where(entry => entry.Value.Usage is { IsStale: false })
            .SelectMany(entry => entry.Value.Usage?.Recorded ?? [])
            .Take(MaxRecordedPerCluster)
            .Select(mount => new HistoryPoint(mount.Series, Disk: mount.Usage.UsedBytes));

    /// <summary>Reads the VMs that have been due for longest, one at a time.</summary>
    public async Task RefreshAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var snapshot = cluster.Current;
        if (snapshot.View.Header is { UnreachableSince: not null } or { ObservedAt: null })
        {
            return;
        }

        var entries = _entries.GetOrCreateValue(cluster);
        foreach (
            var vmid in entries.Keys.Where(id =>
                snapshot.Guest(id) is not { Missing: false, Status: not GuestStatus.Stopped }
            )
        )
        {
            entries.TryRemove(vmid, out _);
        }

        var isFirstPass = entries.IsEmpty;
        if (await ReadDueAsync(cluster, isFirstPass ? MinVmsInFirstPass : MinVmsPerPass, cancellationToken))
        {
            // A privilege was granted, probably for the other VMs too.
            await ReadDueAsync(cluster, MinVmsInFirstPass, cancellationToken);
        }
    }

    /// <summary>Returns whether a read that was denied before is now allowed.</summary>
    private async Task<bool> ReadDueAsync(LiveCluster cluster, int minVms, CancellationToken cancellationToken)
    {
        var snapshot = cluster.Current;
        var entries = _entries.GetOrCreateValue(cluster);
        var now = clock.GetUtcNow();
        // A locked VM may have its file systems frozen for a backup or snapshot.
        var due = snapshot
            .View.Guests.Where(g =>
                g is { Type: GuestType.Vm, Status: GuestStatus.Running, Lock: null } && !(now - g.StartedAt < BootTime)
            )
            .Select(g =>
                (
                    Guest: g,
                    Overdue: entries.TryGetValue(g.Vmid, out var entry)
                        ? clock.GetElapsedTime(entry.ReadAt) - entry.Wait
                        : TimeSpan.MaxValue
                )
            )
            .Where(g => g.Overdue >= TimeSpan.Zero)
            .OrderByDescending(g => g.Overdue)
            .Take(Math.Max(minVms, snapshot.View.Nodes.Count * VmsPerPassAndNode))
            .ToList();
        var wasGranted = false;
        foreach (var (guest, _) in due)
        {
            var entry = await ReadAsync(cluster, guest, cancellationToken);
            wasGranted |= !entry.IsDenied && entries.GetValueOrDefault(guest.Vmid)?.IsDenied is true;
            entries[guest.Vmid] = entry;
        }

        return wasGranted;
    }

    private async Task<Entry> ReadAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken)
    {
        var target = guest.Ref;
        var result = await lookupService.RunInBackgroundAsync(
            cluster,
            () =>
                lookupService.QueryAsync(
                    cluster,
                    $"file systems of {guest.Vmid}",
                    TimeSpan.Zero,
                    1,
                    client => QueryAsync(client, guest),
                    cancellationToken
                ),
            cancellationToken
        );
        if (result.Value is { FileSystems: { } fileSystems })
        {
            uncheckedItems.Record(cluster, target, CheckName, null);
            var mounts = fileSystems
                .Where(CanFillUp)
                .Select(f => new MountUsage(f.MountPoint, f.UsedBytes!.Value, f.TotalBytes!.Value))
                .ToList();
            var usage = new FileSystemUsage(mounts.MaxBy(f => (double)f.UsedBytes / f.TotalBytes))
            {
                // Series are numbered by size: the guest chooses the mount points, and could invent any number of them.
                Recorded =
                [
                    .. mounts
                        .DistinctBy(f => (f.UsedBytes, f.TotalBytes))
                        .OrderByDescending(f => f.TotalBytes)
                        .ThenBy(f => f.MountPoint, StringComparer.Ordinal)
                        .Take(MaxRecordedPerVm)
                        .Select((mount, rank) => new RecordedMount($"{target}/fs/{rank}", mount)),
                ],
            };
            return new(usage, clock.GetTimestamp(), Interval);
        }

        // Many VMs have no working agent, so that raises no alert.
        uncheckedItems.Add(
            cluster,
            target,
            CheckName,
            result.Error?.Detail ?? "No guest agent is configured.",
            isError: false,
            result.Error
        );
        return result.Error?.Status switch
        {
            null => new(new(null), clock.GetTimestamp(), RetryWithoutAgent),
            StatusCodes.Status403Forbidden => new(
                new(null) { IsStale = true },
                clock.GetTimestamp(),
                Interval,
                IsDenied: true
            ),
            _ => new(
                GetUsage(cluster, guest.Vmid) is { } last ? last with { IsStale = true } : null,
                clock.GetTimestamp(),
                RetryAfterFailure
            ),
        };
    }

    private static async Task<AgentResponse> QueryAsync(ProxmoxClient client, GuestView guest)
    {
        try
        {
            return new(await client.GetGuestFileSystemsAsync(guest.Node, guest.Vmid, CancellationToken.None));
        }
        catch (ProxmoxException failure)
            when (failure.Reason?.Contains("guest agent configured", StringComparison.OrdinalIgnoreCase) is true)
        {
            return new(null);
        }
    }

    private sealed record AgentResponse(IReadOnlyList<GuestFileSystem>? FileSystems);

    private sealed record Entry(FileSystemUsage? Usage, long ReadAt, TimeSpan Wait, bool IsDenied = false);
}
