using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Operations.Packages;

/// <summary>The latest check of a guest for updates. If the counts are null, <c>Error</c> has the reason.</summary>
public sealed record PendingGuestUpdates(
    [Unit(UnitKind.GuestId)] int Vmid,
    DateTimeOffset CheckedAt,
    [Unit(UnitKind.Count)] int? Total,
    [Unit(UnitKind.Count)] int? Security,
    string? Error
)
{
    /// <summary>apk or dnf, whose updates only a guest update installs. Null for apt.</summary>
    public string? PackageManager { get; init; }
}

/// <summary>The guests that were checked recently. The updates of all others are unknown.</summary>
public sealed record PendingGuestUpdateList(IReadOnlyList<PendingGuestUpdates> Items);

/// <summary>Remembers the checks of containers and VMs, each of which runs commands in the guest.</summary>
internal sealed class PendingUpdateCache(TimeProvider time)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(1);

    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<int, PendingGuestUpdates>> _checks = [];

    public PendingGuestUpdates Save(
        LiveCluster cluster,
        int vmid,
        PendingUpgrade pending,
        GuestPackageProgram? manager
    ) =>
        Save(
            cluster,
            new(vmid, time.GetUtcNow(), pending.Steps.Count, pending.SecurityCount, null)
            {
                PackageManager = manager?.Name,
            }
        );

    public void SaveError(LiveCluster cluster, int vmid, string error) =>
        Save(cluster, new(vmid, time.GetUtcNow(), null, null, error));

    public void Invalidate(LiveCluster cluster, int vmid) => _checks.GetOrCreateValue(cluster).TryRemove(vmid, out _);

    /// <summary>
    /// Lists the checks within the caller's scope. A check ends with the guest's next start, because a rollback, a restore
    /// or a new guest under the same ID can have other packages.
    /// </summary>
    public PendingGuestUpdateList List(LiveCluster cluster)
    {
        var snapshot = cluster.Current;
        return new([
            .. from check in _checks.GetOrCreateValue(cluster).Values
            let guest = snapshot.Guest(check.Vmid)
            where guest is { Missing: false, Status: GuestStatus.Running }
            where guest.StartedAt <= check.CheckedAt && time.GetUtcNow() - check.CheckedAt < MaxAge
            orderby check.Vmid
            select check,
        ]);
    }

    private PendingGuestUpdates Save(LiveCluster cluster, PendingGuestUpdates check) =>
        _checks.GetOrCreateValue(cluster)[check.Vmid] = check;
}
