using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Creates the snapshots of a schedule, and deletes its old ones.</summary>
internal sealed class SnapshotRetentionTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    ManagedSnapshotStore records,
    GuestSequence sequence,
    GuestLockWaiter lockWaiter,
    IProtectionReader protections,
    TimeProvider time
)
{
    [Limit("Guests in one snapshot schedule")]
    private const int MaxGuests = 100;
    private const int MaxPrefixLength = 24;
    private const int TwelveHours = 43_200;

    [
        Tool(
            Tier.Yellow,
            Scope = ScopeAccess.AnyScope,
            TimeoutSeconds = TwelveHours,
            Raise = nameof(RaiseForRetention)
        ),
        ClusterWide,
        Description(
            "Only for create_schedule: snapshots a guest or a selection, and deletes the schedule's own oldest snapshots."
        )
    ]
    [Examples(
        "snapshot {guest} every night and keep {number}",
        "take daily snapshots of {guest}",
        "automatic hourly snapshots with retention",
        "set up rotating snapshots for {guest}"
    )]
    [ReadBack("each guest's snapshots")]
    [Phrase("create snapshots of {guests}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.EndsWithTask | ToolTraits.NotInRunbooks | ToolTraits.OnlySnapshots)]
    [ReportsTargets]
    public async Task<Planned> CreateScheduledSnapshotAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef? guest = null,
        GuestSelector? selector = null,
        [Range(0, 365), Description("snapshots to keep per guest, 0 for all; default: 7 if recurring")]
            int? keep = null,
        [Description("prefix, followed by the time; default: auto")] SnapshotName? name = null,
        [MaxLength(500)] string? description = null,
        [Description("include the RAM of a running VM")] bool withMemory = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (guest.HasValue == (selector is not null))
        {
            throw new WrongStateException("Specify either guest or selector.", "guest");
        }

        if (name?.Value.Length > MaxPrefixLength)
        {
            throw new WrongStateException($"The name can have at most {MaxPrefixLength} characters.", "name");
        }

        var handles = guest is { } single ? [resolver.GetGuest(single, cluster)] : SelectGuests(selector!, cluster);
        if (guest is not null)
        {
            await RequireSnapshotSupportAsync(handles[0], withMemory, cancellationToken);
        }

        var subject = guest is null
            ? $"each guest that matches the selector ({handles.Count} now)"
            : handles[0].DisplayName;
        var retention = keep > 0 ? $" and keep the newest {keep}" : "";
        // Protection forbids a deletion, which must not cost the guest, or the others in the selection, their snapshots.
        var pruned = handles.FindAll(h => keep > 0 && !protections.IsProtected(h.Cluster, h.Guest));
        var plan = new Plan
        {
            Summary = $"Create a snapshot of {subject}{retention}.",
            Touches =
            [
                .. handles.Select(h =>
                    GuestSequence.ToTarget(h.Cluster.Key, h.Vmid, pruned.Contains(h) ? Effect.Changes : Effect.Adds)
                ),
            ],
            WarningDetails =
            [
                keep > 0
                    ? PlanWarning.DataLoss(
                        "Older snapshots of this schedule will be deleted. Other snapshots are never deleted."
                    )
                    : PlanWarning.Note("No snapshots will be deleted."),
                .. from handle in handles
                where keep > 0 && !pruned.Contains(handle)
                select PlanWarning.Omission(
                    $"{handle.Guest.DisplayName} is protected, so Jarvis deletes none of its snapshots."
                ),
                .. await MigrationRules.WarnOfSnapshotsAsync(handles, cancellationToken),
            ],
        };
        var request = new SnapshotRequest(
            name?.Value ?? "auto",
            description,
            withMemory,
            keep,
            [.. pruned.Select(handle => handle.Vmid)]
        );
        return new(plan, (run, cancellationToken) => CreateAllAsync(request, run, cancellationToken));
    }

    private static Raised? RaiseForRetention(int? keep) => keep > 0 ? new(Tier.Red, "it deletes old snapshots") : null;

    private async Task CreateAllAsync(SnapshotRequest request, ToolRun run, CancellationToken cancellationToken)
    {
        if (run.Caller is not Caller.Schedule schedule)
        {
            throw new WrongStateException("This action runs only from a schedule. Use “Create snapshot” instead.");
        }

        await sequence.RunAsync(run, "Created snapshots of", CreateAndPruneAsync, cancellationToken);

        async Task<string?> CreateAndPruneAsync(GuestHandle handle)
        {
            var view = handle.Guest;
            var key = handle.Cluster.Key;
            var timestamp = Timestamps.FormatForName(time.GetUtcNow());
            var snapshot = $"{request.Prefix}-{timestamp}";
            await RunTaskAsync(
                handle,
                $"Creating a snapshot of {handle.DisplayName}",
                token =>
                    handle.Client.CreateSnapshotAsync(
                        view.Node,
                        handle.Type,
                        handle.Vmid,
                        snapshot,
                        request.Description ?? $"Created by Jarvis schedule {schedule.Id}",
                        request.WithMemory && view.Type is GuestType.Vm,
                        token
                    ),
                run,
                cancellationToken
            );
            await run.RequireSnapshotAsync(handle, snapshot, exists: true);
            try
            {
                await records.RecordAsync(handle.Client, key, view, snapshot, schedule.Id, cancellationToken);
            }
            catch (DbException)
            {
                throw new TaskFailedException(
                    $"Created {snapshot}, but could not record it, so retention will not delete it. "
                        + "Check the free space of Jarvis's data folder."
                );
            }

            if (request.Keep is not { } count || !request.PrunedVmids.Contains(handle.Vmid))
            {
                return $"Created {snapshot}.";
            }

            var own = await FindExistingAsync(handle, schedule.Id, cancellationToken);
            var deleted = await DeleteAsync(handle, [.. own.SkipLast(count)], run, cancellationToken);
            return $"Created {snapshot}. {deleted}".TrimEnd();
        }
    }

    private List<GuestHandle> SelectGuests(GuestSelector selector, ClusterKey? cluster)
    {
        var (liveCluster, selected) = SelectedGuests.Find(resolver, selector, BulkOrder.Number, cluster);
        List<GuestHandle> handles =
        [
            .. selected.Where(g => !g.Template).Select(g => resolver.CreateHandle(liveCluster, g)),
        ];
        return handles.Count is > 0 and <= MaxGuests
            ? handles
            : throw new WrongStateException(
                $"The selector matches {handles.Count} guests, but must match 1 to {MaxGuests}."
            );
    }

    // This does not change by itself, so it also refuses the schedule's creation.
    private static async Task RequireSnapshotSupportAsync(
        GuestHandle handle,
        bool withMemory,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var savesMemory = withMemory && handle.Guest is { Type: GuestType.Vm, Status: not GuestStatus.Stopped };
            await SnapshotRules.CheckCreateAsync(handle, savesMemory, cancellationToken);
        }
        catch (WrongStateException e)
        {
            throw new WrongStateException(e.Message, "guest") { Cause = e.Cause };
        }
    }

    private Task<TaskReport> RunTaskAsync(
        GuestHandle handle,
        string operation,
        Func<CancellationToken, Task<Upid>> start,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        lockWaiter.RunAsync(
            handle,
            run,
            () => taskRunner.RunAsync(handle, operation, start, run, cancellationToken),
            cancellationToken
        );

    /// <summary>Returns the records whose snapshots still exist, oldest first, and deletes the other records.</summary>
    private async Task<List<ManagedSnapshot>> FindExistingAsync(
        GuestHandle handle,
        string scheduleId,
        CancellationToken cancellationToken
    )
    {
        var recorded = await records.ListAsync(handle.Cluster.Key, scheduleId, cancellationToken);
        var snapshots = await handle.Client.GetSnapshotsAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        List<ManagedSnapshot> existing = [];
        foreach (var record in recorded.Where(r => r.Vmid == handle.Vmid))
        {
            if (snapshots.Any(s => s.Name == record.Name && s.SnapTime == record.SnapTime))
            {
                existing.Add(record);
            }
            else
            {
                await records.DeleteAsync(record.Id, cancellationToken);
            }
        }

        return existing;
    }

    private async Task<string?> DeleteAsync(
        GuestHandle handle,
        List<ManagedSnapshot> snapshots,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        foreach (var snapshot in snapshots)
        {
            await RunTaskAsync(
                handle,
                $"Deleting snapshot {snapshot.Name} of {handle.DisplayName}",
                token =>
                    handle.Client.DeleteSnapshotAsync(
                        handle.Guest.Node,
                        handle.Type,
                        handle.Vmid,
                        snapshot.Name,
                        token
                    ),
                run,
                cancellationToken
            );
            await run.RequireSnapshotAsync(handle, snapshot.Name, exists: false);
            await records.DeleteAsync(snapshot.Id, cancellationToken);
        }

        return snapshots.Count == 0 ? null : $"Deleted {string.Join(", ", snapshots.Select(s => s.Name))}.";
    }

    private sealed record SnapshotRequest(
        string Prefix,
        string? Description,
        bool WithMemory,
        int? Keep,
        HashSet<int> PrunedVmids
    );
}
