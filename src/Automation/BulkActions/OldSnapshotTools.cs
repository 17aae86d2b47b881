using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Snapshot = Jarvis.Proxmox.Wire.Snapshot;

namespace Jarvis.Automation.BulkActions;

/// <summary>Deletes the old snapshots of many guests, with one plan and one approval.</summary>
internal sealed class OldSnapshotTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    GuestSequence sequence,
    IProtectionReader protections,
    PrivilegeCheck privileges,
    ManagedSnapshotStore records,
    TimeProvider time
)
{
    private const int TwelveHours = 43_200;

    [
        Tool(
            Tier.Red,
            Scope = ScopeAccess.AnyScope,
            TimeoutSeconds = TwelveHours,
            PlansManyGuests = true,
            Outline = nameof(OutlineDeleteOld)
        ),
        ClusterWide,
        Description(
            "Deletes every snapshot older than a number of days, of all guests or a selection, on one approval. "
                + "Finds the snapshots itself, and its plan lists them."
        )
    ]
    [Examples(
        "delete all snapshots older than {number} days",
        "remove the old snapshots of all guests",
        "purge every snapshot that is more than {number} days old",
        "clean up stale snapshots across the cluster",
        "get rid of forgotten snapshots everywhere",
        "prune snapshots older than {number} days on {node}",
        "delete the outdated snapshots of the guests tagged {name}",
        "bulk delete snapshots by age"
    )]
    [ReadBack("each guest's snapshots", MayChangeNothing = true)]
    [Destructive]
    [Phrase("delete old snapshots of {guests}", "delete old snapshots")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.OnlySnapshots | ToolTraits.NotSchedulable | ToolTraits.NotInRunbooks)]
    [OfferedTo(Audiences.LargeChat)]
    [ReportsTargets]
    public async Task<Planned> DeleteOldSnapshotsAsync(
        [Range(0, 3650), Description("0 deletes all snapshots")] int olderThanDays,
        [Description("default: all guests")] GuestSelector? selector = null,
        [Description("guests that keep their snapshots")] IReadOnlyList<GuestRef>? except = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var live = SelectedGuests.GetCluster(resolver, cluster);
        var found = await FindAsync(
            live,
            SelectGuests(live, selector, except, cluster),
            olderThanDays,
            cancellationToken
        );
        var skips = found.Select(guest => guest.Skip).OfType<PlanWarning>().ToList();
        var due = found.Where(guest => guest.Skip is null && guest.Snapshots.Count > 0).ToList();
        var age = olderThanDays == 0 ? "" : $" older than {Plural.Format(olderThanDays, "day")}";
        if (due.Count == 0)
        {
            throw skips.Count == 0
                ? StateErrors.AlreadyDone($"No selected guest has a snapshot{age}.")
                : BulkChangeRules.CreateRefusal($"No snapshot{age} can be deleted.", skips);
        }

        var planned = due.Take(BulkChangeRules.MaxGuests).ToList();
        var sample = planned.Take(BulkChangeRules.MaxCheckedForPrivileges).Select(entry => entry.Guest);
        await privileges.RequireOnGuestsAsync(live, "delete_old_snapshots", sample, "VM.Snapshot", cancellationToken);
        var undos = await records.ListNeededAsync(live.Key, cancellationToken);
        var snapshots = planned
            .SelectMany(entry => entry.Snapshots, (entry, snapshot) => (entry.Guest, Snapshot: snapshot))
            .ToList();
        List<PlanWarning> warnings = [.. OutlineDeleteOld().Warnings, .. skips];
        warnings.AddRange(
            snapshots
                .Where(item => undos.Contains((item.Guest.Vmid, item.Snapshot.Name)))
                .Select(item =>
                    PlanWarning.DataLoss(
                        $"Without {item.Snapshot.Name}, a change of {item.Guest.DisplayName} can no longer be rolled back."
                    )
                )
        );
        if (due.Count > planned.Count)
        {
            var remaining = Plural.Format(due.Count - planned.Count, "guest");
            warnings.Add(PlanWarning.Omission($"The limit of one call leaves out {remaining}. Repeat it afterwards."));
        }

        var plan = new Plan
        {
            Summary =
                $"Delete {Plural.Format(snapshots.Count, "snapshot")}{age} of {Plural.Format(planned.Count, "guest")} "
                + $"in {live.Entry.Name}.",
            Changes =
            [
                .. planned.Select(entry => new Change(
                    entry.Guest.DisplayName,
                    string.Join(", ", entry.Snapshots.Select(Describe)),
                    null
                )),
            ],
            Touches = [.. planned.Select(entry => GuestSequence.ToTarget(live.Key, entry.Guest.Vmid, Effect.Changes))],
            Binds = [.. snapshots.Select(item => GetBinding(item.Guest, item.Snapshot))],
            WarningDetails = warnings,
        };
        var byVmid = planned.ToDictionary(entry => entry.Guest.Vmid, entry => entry.Snapshots);
        return new(plan, (run, cancellationToken) =>
        {
            run.RecordExclusions(found.Select(entry => entry.Guest));
            return sequence.RunAsync(
                run,
                "Deleted old snapshots of",
                handle => DeleteAsync(handle, byVmid[handle.Vmid], run, cancellationToken),
                cancellationToken
            );
        });
    }

    private static StepOutline OutlineDeleteOld() =>
        new() { NeedsPlan = true, Warnings = [SnapshotTools.DeletionWarning] };

    private static string GetBinding(GuestView guest, Snapshot snapshot) =>
        FormattableString.Invariant($"{guest.Vmid} {snapshot.Name} {snapshot.SnapTime}");

    private static string Describe(Snapshot snapshot) =>
        $"{snapshot.Name} ({Timestamps.FormatDate(DateTimeOffset.FromUnixTimeSeconds(snapshot.SnapTime!.Value))})";

    /// <summary>Deletes the planned snapshots that still exist when the guest's turn comes.</summary>
    private async Task<string?> DeleteAsync(
        GuestHandle handle,
        List<Snapshot> planned,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var existing = await handle.ReadSnapshotsAsync(cancellationToken);
        var names = existing
            .Where(snapshot => planned.Exists(old => old.Name == snapshot.Name && old.SnapTime == snapshot.SnapTime))
            .OrderBy(snapshot => snapshot.SnapTime)
            .Select(snapshot => snapshot.Name)
            .ToList();
        foreach (var name in names)
        {
            await BulkChangeRules.RequireAllowedAsync(run, handle, cancellationToken);
            await taskRunner.RunAsync(
                handle,
                $"Deleting snapshot {name} of {handle.DisplayName}",
                token => handle.Client.DeleteSnapshotAsync(handle.Guest.Node, handle.Type, handle.Vmid, name, token),
                run,
                cancellationToken
            );
            await run.RequireSnapshotAsync(handle, name, exists: false);
            await records.TryDeleteAsync(handle.Cluster.Key, handle.Vmid, name);
        }

        return names.Count == 0 ? null : $"Deleted {string.Join(", ", names)}.";
    }

    private List<GuestView> SelectGuests(
        LiveCluster live,
        GuestSelector? selector,
        IReadOnlyList<GuestRef>? except,
        ClusterKey? cluster
    )
    {
        // An old list of guests would look like a cluster without snapshots.
        if (TargetResolver.GetReadProblem(live) is { } problem)
        {
            throw new WrongStateException(problem.Reason);
        }

        var all = live.Current.View.Guests.Where(guest => !guest.Missing).ToList();
        var kept = (except ?? []).Select(guest => GuestLookup.Find(live, all, guest).Vmid).ToHashSet();
        var selected =
            selector is null || selector == new GuestSelector()
                ? all
                : SelectedGuests.Find(resolver, selector, BulkOrder.Number, cluster).Guests;
        return [.. selected.Where(guest => !guest.Template && !kept.Contains(guest.Vmid)).OrderBy(guest => guest.Vmid)];
    }

    private async Task<OldSnapshots[]> FindAsync(
        LiveCluster live,
        List<GuestView> guests,
        int olderThanDays,
        CancellationToken cancellationToken
    )
    {
        var cutoff = time.GetUtcNow().AddDays(-olderThanDays).ToUnixTimeSeconds();
        return await ParallelReads.SelectAsync(
            guests,
            (guest, token) => ReadAsync(live, guest, cutoff, token),
            cancellationToken
        );
    }

    private async Task<OldSnapshots> ReadAsync(
        LiveCluster live,
        GuestView guest,
        long cutoff,
        CancellationToken cancellationToken
    )
    {
        if (BulkChangeRules.FindOfflineSkip(live, guest) is { } offline)
        {
            return new(guest, [], offline);
        }

        try
        {
            var snapshots = await resolver.CreateHandle(live, guest).ReadSnapshotsAsync(cancellationToken);
            // The entry "current" has no time, and a snapshot of unknown age is never old.
            var old = snapshots
                .Where(snapshot => snapshot.SnapTime > 0 && snapshot.SnapTime <= cutoff)
                .OrderBy(snapshot => snapshot.SnapTime)
                .ThenBy(snapshot => snapshot.Name, StringComparer.Ordinal)
                .ToList();
            return new(guest, old, old.Count == 0 ? null : BulkChangeRules.FindSkip(live, guest, protections));
        }
        catch (ProxmoxException)
        {
            return new(guest, [], BulkChangeRules.Skip(guest, "Its snapshots could not be read."));
        }
    }

    private sealed record OldSnapshots(GuestView Guest, List<Snapshot> Snapshots, PlanWarning? Skip);
}
