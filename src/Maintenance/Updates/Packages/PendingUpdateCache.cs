using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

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
    [Limit("Time for which the result of a guest's update check is shown")]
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

    /// <summary>Saves the updates in package lists that were not refreshed for this check.</summary>
    /// <exception cref="WrongStateException">The lists have no updates, but are outdated. That is saved as the error.</exception>
    public async Task SaveUnrefreshedAsync(
        LiveCluster cluster,
        int vmid,
        AptHost host,
        PendingUpgrade pending,
        GuestPackageProgram? manager,
        CancellationToken cancellationToken
    )
    {
        if (
            pending.Steps.Count > 0
            || (await host.QueryAsync(AptCommands.FindRecentLists, cancellationToken)).Output.Trim().Length > 0
        )
        {
            Save(cluster, vmid, pending, manager);
            return;
        }

        // A refresh does not touch the lists of a repository without changes, so its result stays until it expires.
        if (!List(cluster).Items.Any(check => check.Vmid == vmid && check.Total == 0))
        {
            var error =
                $"The package lists of {host.DisplayName} are missing or more than {AptCommands.MaxListAgeDays} days old, "
                + "so its updates are unknown. Refresh them with Check on the Updates page.";
            SaveError(cluster, vmid, error);
            throw new WrongStateException(error);
        }
    }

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
