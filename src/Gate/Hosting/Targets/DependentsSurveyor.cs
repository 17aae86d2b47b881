using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Names the storages and guests that depend on the guests which a call changes or interrupts.</summary>
internal sealed class DependentsSurveyor(DependencyMapReader maps, ProtectionReader protection)
{
    private const int MaxNames = 5;

    /// <exception cref="WrongStateException">The call would make a guest depend on itself.</exception>
    public async Task<Surroundings> SurveyAsync(CallTargets targets, Plan? plan, CancellationToken cancellationToken)
    {
        var cluster = targets.Cluster;
        var written = ListWrittenShares(targets, plan);
        var effects = targets
            .Guests.Where(target =>
                target.Effect >= Effect.Changes || target.Guest.MayBeRunning() || written.Contains(target.Guest.Vmid)
            )
            .Concat(targets.GuestsOfInterruptedNodes.Select(guest => (Guest: guest, Effect: Effect.Interrupts)))
            .GroupBy(target => target.Guest, target => target.Effect)
            .ToDictionary(guest => guest.Key, guest => guest.Max());
        // A shutdown of the whole cluster stops the dependents first.
        if (effects.Count == 0 || targets.Facts.Has(ToolTraits.StopsCluster))
        {
            return Surroundings.None;
        }

        var changesVolumes = targets.Facts.Has(ToolTraits.ChangesVolumes);
        var parts = MapParts.Dependents | (changesVolumes ? MapParts.SharedVolumes : MapParts.None);
        var map = await maps.ReadAsync(cluster, new([.. effects.Keys], parts), cancellationToken);
        List<PlanWarning> warnings = [];
        List<Consequence> consequences = [];
        foreach (var (guest, effect) in effects.OrderBy(entry => entry.Key.Vmid))
        {
            warnings.AddRange(
                written[guest.Vmid].Distinct().SelectMany(storage => CheckDestination(map, guest, effect, storage))
            );
            var interrupts = effect is Effect.Removes || (effect is Effect.Interrupts && guest.MayBeRunning());
            warnings.AddRange(
                map.ListServedStorages(guest).Select(s => DescribeStorage(cluster, map, guest, s, interrupts))
            );
            warnings.AddRange(changesVolumes ? DescribeSharedVolumes(cluster, map, guest) : []);
            consequences.AddRange(interrupts ? FindProtected(targets, map, guest, effects) : []);
        }

        warnings.AddRange(map.Gaps.Describe(cluster).Select(PlanWarning.Note));
        return new(warnings, consequences);
    }

    /// <summary>Returns the shared storages that the call writes to, by the VMID of the guest whose data it writes.</summary>
    private static ILookup<int, StorageView> ListWrittenShares(CallTargets targets, Plan? plan)
    {
        int[] onlyGuest = targets.Guests is [var only] ? [only.Guest.Vmid] : [];
        var writes =
            from warning in plan?.WarningDetails ?? []
            from storage in targets.Cluster.Unfiltered.View.Storages
            where storage.Shared && storage.Id == warning.Storage
            from vmid in warning.StorageGuests ?? onlyGuest
            select (Vmid: vmid, Storage: storage);
        return writes.ToLookup(write => write.Vmid, write => write.Storage);
    }

    private static PlanWarning[] CheckDestination(
        DependencyMap map,
        GuestView guest,
        Effect effect,
        StorageView storage
    )
    {
        if (!map.ListDependents(MapResource.Guest(guest)).Contains(MapResource.Storage(storage)))
        {
            return [];
        }

        var reason = $"the storage {storage.Id} is available only while {guest.DisplayName} is running";
        return effect < Effect.Changes
            ?
            [
                new($"The copy of {guest.DisplayName} cannot replace the guest: {reason}.")
                {
                    Cause = CauseCode.Dependents,
                },
            ]
            : throw new WrongStateException(
                $"Cannot store the data of {guest.DisplayName} there: {reason}. Choose another storage."
            )
            {
                Cause = CauseCode.Dependents,
            };
    }

    private static PlanWarning DescribeStorage(
        LiveCluster cluster,
        DependencyMap map,
        GuestView server,
        StorageView storage,
        bool interrupts
    )
    {
        var users = map.ListDependentGuests(MapResource.Storage(storage)).Where(guest => guest != server).ToList();
        var running = users.FindAll(guest => guest.MayBeRunning());
        var stopped = users.Except(running).ToList();
        var blocksBackups = interrupts && storage.Content.Contains("backup");
        string?[] sentences =
        [
            $"{MapGaps.FormatGuests(cluster, [server])} provides the storage {storage.Id}"
                + (users.Count == 0 ? "." : $" to {MapGaps.FormatGuests(cluster, [.. running, .. stopped])}."),
            interrupts && running.Count > 0 ? "A running guest that loses its disks can hang or lose data." : null,
            blocksBackups
                ? $"Backups on {storage.Id} are unavailable, and new ones fail, while the storage is down."
                : null,
            // Proxmox does not list the storage of a task.
            blocksBackups
            && cluster.Current.View.Tasks.Any(task => task is { Type: "vzdump", State: TaskState.Running })
                ? $"A backup is running, and fails if it writes to {storage.Id}."
                : null,
        ];
        var severity = (interrupts, running.Count) switch
        {
            (true, > 0) => WarningSeverity.DataLoss,
            (true, _) => WarningSeverity.Warning,
            _ => WarningSeverity.Note,
        };
        return new(string.Join(' ', sentences.OfType<string>()), severity) { Cause = CauseCode.Dependents };
    }

    private static IEnumerable<PlanWarning> DescribeSharedVolumes(
        LiveCluster cluster,
        DependencyMap map,
        GuestView guest
    ) =>
        from volume in map.ListSharedVolumes(guest)
        group volume.Other.IsVisible(cluster) ? volume.Other.Name : "another guest" by volume.VolumeId into others
        select new PlanWarning(
            $"{guest.DisplayName} shares the disk {others.Key} with {NameList.Format([.. others.Distinct()], MaxNames)}, "
                + "which this action also affects."
        )
        {
            Cause = CauseCode.Dependents,
        };

    /// <summary>The gate itself protects a guest that is a target, or that stops with its node.</summary>
    private IEnumerable<Consequence> FindProtected(
        CallTargets targets,
        DependencyMap map,
        GuestView server,
        Dictionary<GuestView, Effect> effects
    ) =>
        from guest in map.ListDependentGuests(MapResource.Guest(server))
        where guest.MayBeRunning() && !effects.ContainsKey(guest) && protection.IsProtected(targets.Cluster, guest)
        select new Consequence(
            ConsequenceKind.InterruptsProtected,
            $"A protected guest would lose a storage: {MapGaps.FormatGuests(targets.Cluster, [guest])}."
        );
}
