using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Reads the file systems of running VMs through the guest agent, and the mount points of running containers through their
/// node. Proxmox itself does not know how full they are.
/// </summary>
/// <param name="readers">Queries the guest agents.</param>
/// <param name="containerReaders">Empty in a watcher, which has no SSH.</param>
/// <param name="uncheckedItems">Gets the guests that cannot be read.</param>
/// <param name="clock">The clock.</param>
internal sealed class GuestFileSystems(
    ClusterReaders readers,
    IEnumerable<IContainerMountReader> containerReaders,
    UncheckedItems uncheckedItems,
    TimeProvider clock
)
{
    private const string CheckName = "file systems";

    [Limit("Monitored file systems per guest")]
    private const int MaxMountsPerGuest = 64;

    [Limit("Minimum VMs whose file systems are read in each pass")]
    private const int MinVmsPerPass = 6;

    [Limit("VMs per node whose file systems are read in each pass")]
    private const int VmsPerPassAndNode = 2;

    [Limit("VMs whose file systems are read in the first pass after a start")]
    private const int MinVmsInFirstPass = 64;

    [Limit("Largest file systems per guest that get a history and a forecast")]
    private const int MaxRecordedPerVm = 4;

    [Limit("File systems per cluster that get a history")]
    private const int MaxRecordedPerCluster = 4096;
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(4);

    [Limit("Time before a guest agent that did not answer is asked for its file systems again")]
    private static readonly TimeSpan RetryAfterFailure = TimeSpan.FromMinutes(20);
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

        var minGuests = entries.IsEmpty ? MinVmsInFirstPass : MinVmsPerPass;
        if (await ReadDueAsync(cluster, minGuests, cancellationToken))
        {
            // A privilege was granted, probably for the other VMs too.
            await ReadDueAsync(cluster, MinVmsInFirstPass, cancellationToken);
        }

        await ReadContainersAsync(cluster, minGuests, cancellationToken);
    }

    /// <summary>Reads a guest after an action has changed its file systems, so that its alert follows at once.</summary>
    public async Task RefreshAsync(
        LiveCluster cluster,
        GuestView guest,
        GuestConfig config,
        CancellationToken cancellationToken
    )
    {
        if (guest.Type is GuestType.Vm)
        {
            _entries.GetOrCreateValue(cluster)[guest.Vmid] = await ReadAsync(cluster, guest, cancellationToken);
        }
        else
        {
            await ReadMountPointsAsync(cluster, [guest], _ => GuestOptions.From(config), cancellationToken);
        }
    }

    private async Task ReadContainersAsync(LiveCluster cluster, int minGuests, CancellationToken cancellationToken)
    {
        if (!containerReaders.Any())
        {
            return;
        }

        var view = cluster.Current.View;
        var running = view
            .Guests.Where(g => g is { Type: GuestType.Container, Status: GuestStatus.Running, Lock: null })
            .ToList();
        var unknown = running.Where(guest => cluster.Configs.FindOptions(guest.Vmid) is null);
        foreach (var guest in unknown.Take(Math.Max(minGuests, view.Nodes.Count * VmsPerPassAndNode)))
        {
            if (
                (await readers.For(cluster, CallerScope.Jarvis).GetOptionsAsync(guest, cancellationToken)).Error is
                { } error
            )
            {
                _entries.GetOrCreateValue(cluster)[guest.Vmid] = CreateFailure(cluster, guest, error.Detail, error);
            }
        }

        await ReadMountPointsAsync(cluster, running, cluster.Configs.FindOptions, cancellationToken);
    }

    private async Task ReadMountPointsAsync(
        LiveCluster cluster,
        List<GuestView> containers,
        Func<int, GuestOptions?> findOptions,
        CancellationToken cancellationToken
    )
    {
        var entries = _entries.GetOrCreateValue(cluster);
        var paths = containers.ToDictionary(guest => guest.Vmid, guest => findOptions(guest.Vmid)?.MountPoints);
        foreach (var guest in containers.Where(guest => paths[guest.Vmid] is []))
        {
            entries[guest.Vmid] = CreateReading(cluster, guest, [], []);
        }

        var withMountPoints = containers.FindAll(guest => paths[guest.Vmid] is [_, ..]);
        foreach (
            var (guest, mounts, error) in await containerReaders
                .First()
                .ReadAsync(cluster, withMountPoints, cancellationToken)
        )
        {
            var wanted = paths[guest.Vmid]!;
            var missing = wanted
                .Select(volume => volume.MountPath!)
                .Except(mounts.Select(mount => mount.MountPoint))
                .ToList();
            var measured =
                from mount in mounts
                join volume in wanted on mount.MountPoint equals volume.MountPath
                select mount.OnVolume(volume);
            entries[guest.Vmid] = error is null
                ? CreateReading(cluster, guest, measured, missing)
                : CreateFailure(cluster, guest, error);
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
            .Where(g => !IsKnownToLackAgent(cluster, g.Guest))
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

    private bool IsKnownToLackAgent(LiveCluster cluster, GuestView vm) =>
        GetUsage(cluster, vm.Vmid) is { Mounts: [], IsStale: false }
        && cluster.Configs.FindOptions(vm.Vmid) is { HasAgent: false };

    private async Task<Entry> ReadAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken)
    {
        var (known, error) = await readers.For(cluster, CallerScope.Jarvis).GetOptionsAsync(guest, cancellationToken);
        if (known is { HasAgent: true })
        {
            var result = await readers
                .For(cluster, CallerScope.Jarvis)
                .ReadInBackgroundAsync(TimeSpan.Zero, client => QueryAsync(client, guest), cancellationToken);
            error = result.Error;
            if (result.Value is { FileSystems: { } fileSystems })
            {
                // A bind mount repeats its file system under another path. The shortest path names it.
                var mounts = fileSystems
                    .Where(CanFillUp)
                    .OrderBy(f => f.MountPoint.Length)
                    .DistinctBy(f => (f.Name ?? f.MountPoint, f.TotalBytes))
                    .Select(f =>
                        new MountUsage(f.MountPoint, f.UsedBytes!.Value, f.TotalBytes!.Value).OnDisks(known.Disks)
                    );
                return CreateReading(cluster, guest, mounts, []);
            }
        }

        var failure = CreateFailure(cluster, guest, error?.Detail ?? "No guest agent is configured.", error);
        return error?.Status switch
        {
            null => failure with { Usage = new([]) },
            StatusCodes.Status403Forbidden => new(
                new([]) { IsStale = true },
                clock.GetTimestamp(),
                Interval,
                IsDenied: true
            ),
            _ => failure,
        };
    }

    private Entry CreateReading(
        LiveCluster cluster,
        GuestView guest,
        IEnumerable<MountUsage> found,
        List<string> unmeasured
    )
    {
        uncheckedItems.Record(cluster, guest.Ref, CheckName, null);
        if (unmeasured.Count > 0)
        {
            var reason =
                $"Not mounted, read-only or not responding: {string.Join(", ", unmeasured.Select(MountUsage.Show))}.";
            uncheckedItems.Add(cluster, guest.Ref, CheckName, reason, isError: false);
        }

        List<MountUsage> mounts =
        [
            .. found
                .Where(mount => mount.MountPoint.Length <= MountUsage.MaxPathLength)
                .DistinctBy(mount => mount.MountPoint)
                .Take(MaxMountsPerGuest),
        ];
        var usage = new FileSystemUsage(mounts)
        {
            Unmeasured = unmeasured,
            RootVolume = cluster.Configs.FindOptions(guest.Vmid)?.RootVolume,
            // Series are numbered by size: the guest chooses the mount points, and could invent any number of them.
            Recorded =
            [
                .. mounts
                    .DistinctBy(f => (f.UsedBytes, f.TotalBytes))
                    .OrderByDescending(f => f.TotalBytes)
                    .ThenBy(f => f.MountPoint, StringComparer.Ordinal)
                    .Take(MaxRecordedPerVm)
                    .Select((mount, rank) => new RecordedMount($"{guest.Ref}/fs/{rank}", mount)),
            ],
        };
        return new(usage, clock.GetTimestamp(), Interval);
    }

    /// <summary>Many VMs have no working agent, and many nodes no SSH, so a failure raises no alert.</summary>
    private Entry CreateFailure(LiveCluster cluster, GuestView guest, string reason, ApiError? error = null)
    {
        uncheckedItems.Add(cluster, guest.Ref, CheckName, reason, isError: false, error);
        var last = GetUsage(cluster, guest.Vmid)
            ?? (cluster.Configs.FindOptions(guest.Vmid)?.RootVolume is { } root ? new([]) { RootVolume = root } : null);
        return new(last is null ? null : last with { IsStale = true }, clock.GetTimestamp(), RetryAfterFailure);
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
