using System.Collections.Concurrent;
using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Automation.BulkActions;

public enum BulkAction
{
    Start,
    Shutdown,
    Stop,
    Restart,
    Snapshot,
    Backup,
}

/// <summary>Applies one action to many guests, with one plan and one approval.</summary>
internal sealed class BulkTools(
    TargetResolver resolver,
    GuestPowerService power,
    SnapshotCreator snapshots,
    BackupCreator backups,
    GuestLockWaiter lockWaiter,
    PrivilegeCheck privileges,
    TimeProvider time
)
{
    [Limit("Guests in one bulk action")]
    private const int MaxGuests = 100;
    private const int SixHours = 21_600;
    private static readonly TimeSpan ShutdownTimeout = GuestPowerService.ShutdownTimeout;

    [
        Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = SixHours, Outline = nameof(OutlineBulkGuests)),
        ClusterWide
    ]
    [Description(
        "Starts, shuts down, stops, restarts, snapshots or backs up many guests in sequence, selected "
            + "by node, tag, pool or name. Skips guests already in the requested state. Backups without "
            + "stop_at_failure run on all nodes at once."
    )]
    [Examples(
        "shut down all guests on {node}",
        "start everything tagged {name}",
        "restart all containers",
        "snapshot every VM in pool {name}",
        "stop all the test VMs",
        "back up all guests with the tag {name}",
        "power on all stopped machines"
    )]
    [ReadBack("each guest's status, uptime, snapshots or backups", MayChangeNothing = true)]
    [Destructive(Argument = "action", Values = ["stop"])]
    [Title("Bulk action")]
    [Phrase(
        "{action=start}start {guests}",
        "{action=shutdown}shut down {guests}",
        "{action=stop}stop {guests}",
        "{action=restart}reboot {guests}",
        "{action=snapshot}create snapshots of {guests}",
        "{action=backup}back up {guests}"
    )]
    [Traits(ToolTraits.PublicPlan)]
    [ReportsTargets]
    public async Task<Planned> BulkGuestsAsync(
        BulkAction action,
        GuestSelector selector,
        BulkOrder order = BulkOrder.Number,
        [Description("skip the remaining guests after a failure")] bool stopAtFailure = true,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, selected) = SelectedGuests.Find(resolver, selector, order, cluster);
        var matching = selected.Where(g => !g.Template).ToList();
        var eligible = matching.Where(g => IsEligible(action, g)).ToList();
        var paused = action is BulkAction.Shutdown or BulkAction.Restart
            ? await FindPausedAsync(liveCluster, eligible, cancellationToken)
            : [];
        var planned = eligible.Except(paused).ToList();
        if (matching.Count > 0 && matching.TrueForAll(guest => IsInRequestedState(action, guest)))
        {
            throw StateErrors.AlreadyDone($"All matching guests are already {GetResultingState(action)}.");
        }

        if (planned.Count == 0)
        {
            throw new WrongStateException(
                $"The action applies to none of the {matching.Count} matching guests in their current state: "
                    + $"{FormatGuestList(matching, DescribeState)}."
            );
        }

        if (planned.Count > MaxGuests)
        {
            throw new WrongStateException(
                $"{planned.Count} guests match, but the limit is {MaxGuests} per call. Select fewer guests."
            );
        }

        if (planned.Find(g => g.Lock is not null && !IsHibernated(g)) is { } locked)
        {
            throw new WrongStateException($"{locked.DisplayName} is locked ({locked.Lock}) by another operation.")
            {
                Cause = CauseCode.GuestLocked,
            };
        }

        cancellationToken.ThrowIfCancellationRequested();
        var excluded = matching.Except(planned).ToList();
        var checks = await BulkPreflight.CheckAsync(
            action,
            [.. planned.Select(g => resolver.CreateHandle(liveCluster, g))],
            cancellationToken
        );
        var skipped = checks.Where(c => c.Refusal is not null).ToList();
        if (skipped.Count == planned.Count)
        {
            throw new WrongStateException(string.Join(' ', skipped.Take(20).Select(c => c.Refusal)))
            {
                Cause = skipped.Select(c => c.RefusalCause).SelectCause(),
            };
        }

        planned = [.. planned.Except(skipped.Select(c => c.Guest))];
        var privilege = action switch
        {
            BulkAction.Snapshot => "VM.Snapshot",
            BulkAction.Backup => "VM.Backup",
            _ => "VM.PowerMgmt",
        };
        await privileges.RequireOnGuestsAsync(liveCluster, "bulk_guests", planned, privilege, cancellationToken);
        var suspended = checks.Where(c => c.IsSuspended).Select(c => c.Guest.Vmid).ToHashSet();
        var plan = new Plan
        {
            Summary =
                $"{GetVerb(action)} {Plural.Format(planned.Count, "guest")} in {liveCluster.Entry.Name}, "
                + (RunsOnAllNodes(action, stopAtFailure) ? "on all their nodes at once." : "one at a time."),
            Changes =
            [
                .. planned.Select(g =>
                    GetResultingState(action) is { } after
                        ? new Change($"{g.DisplayName} on {g.Node}", g.Status.ToString().ToLowerInvariant(), after)
                        : new Change(
                            $"{g.DisplayName} on {g.Node}",
                            null,
                            action is BulkAction.Backup
                                ? $"new backup on {BackupTools.SelectBackupStorage(resolver.CreateHandle(liveCluster, g), null).Name}"
                                : "new snapshot"
                        )
                ),
            ],
            Touches =
            [
                .. planned.Select(g => new PlannedTarget(
                    new(Kind.Guest, PlanText.FormatNumber(g.Vmid), liveCluster.Key),
                    suspended.Contains(g.Vmid) ? Effect.Interrupts : GetEffect(action)
                )),
            ],
            Excludes = [.. excluded.Select(g => g.Vmid)],
            WarningDetails =
            [
                .. planned.SelectMany(guest => DescribeInterruption(action, guest)),
                .. skipped.Select(c => PlanWarning.Skip(c.Guest.Vmid, c.Guest.DisplayName, c.Refusal!, c.RefusalCause)),
                .. checks.Where(c => c.Refusal is null).SelectMany(c => c.Warnings),
                .. action is BulkAction.Backup ? DescribeBackupSpace(liveCluster, planned) : [],
                .. OutlineBulkGuests(action).Warnings,
                .. excluded.Count > 0
                    ? (PlanWarning[])
                        [
                            PlanWarning.Note(
                                $"Excluded because of their current state: {FormatGuestList(excluded, DescribeState)}."
                            ),
                        ]
                    : [],
                stopAtFailure
                    ? PlanWarning.Note("If one guest fails, the remaining guests will be skipped.")
                    : PlanWarning.Note("If one guest fails, the remaining guests will still be processed."),
            ],
            Undo = action switch
            {
                BulkAction.Start => "shut them down",
                BulkAction.Shutdown or BulkAction.Stop => "start them",
                BulkAction.Restart => UndoTexts.Restart,
                BulkAction.Snapshot => "delete the snapshots",
                BulkAction.Backup => "delete the backups",
                _ => null,
            },
        };
        var selection = new BulkSelection(liveCluster, selected, planned);
        return new(plan, (run, cancellationToken) =>
            ApplyToAllAsync(action, selection, stopAtFailure, run, cancellationToken)
        );

        string DescribeState(GuestView guest) =>
            paused.Contains(guest) ? "paused" : guest.Status.ToString().ToLowerInvariant();
    }

    private async Task ApplyToAllAsync(
        BulkAction action,
        BulkSelection selection,
        bool stopAtFailure,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, selected, guests) = selection;
        var snapshotName = $"bulk-{Timestamps.FormatForName(time.GetUtcNow())}";
        var startedCount = 0;
        run.Expect(GetPastVerb(action), "guest", guests.Select(guest => guest.DisplayName));
        run.RecordExclusions(selected);
        foreach (var guest in selected.Except(guests).Where(guest => IsInRequestedState(action, guest)))
        {
            run.Record(TargetResult.NothingToDo(guest.DisplayName, $"already {GetResultingState(action)}"));
        }

        var queues = guests.GroupBy(guest => RunsOnAllNodes(action, stopAtFailure) ? guest.Node : "");
        await Task.WhenAll(queues.Select(RunInSequenceAsync));

        async Task RunInSequenceAsync(IEnumerable<GuestView> queue)
        {
            foreach (var guest in queue)
            {
                var result = await run.RunTargetAsync(guest.DisplayName, () => RunAsync(guest));
                if (stopAtFailure && result.Outcome is not TargetOutcome.Done)
                {
                    return;
                }
            }
        }

        async Task<TargetResult> RunAsync(GuestView guest)
        {
            var number = Interlocked.Increment(ref startedCount);
            run.BeginItem($"{GetActivity(action)} {guest.Name}", number - 1, guests.Count);
            var handle = resolver.CreateHandle(liveCluster, guest);
            await lockWaiter.RunAsync(
                handle,
                run,
                () => ApplyAsync(action, handle, snapshotName, run, cancellationToken),
                cancellationToken
            );
            return TargetResult.Done(guest.DisplayName, action is BulkAction.Snapshot ? snapshotName : null);
        }
    }

    /// <summary>A node runs one backup at a time. Stopping at the first failure needs a single sequence.</summary>
    private static bool RunsOnAllNodes(BulkAction action, bool stopAtFailure) =>
        action is BulkAction.Backup && !stopAtFailure;

    private static StepOutline OutlineBulkGuests(BulkAction action) =>
        new()
        {
            Effect = GetEffect(action),
            Warnings =
                action is BulkAction.Stop
                    ? [PlanWarning.DataLoss("The guests will be powered off immediately. Unsaved data will be lost.")]
                    : [],
        };

    private static IEnumerable<PlanWarning> DescribeInterruption(BulkAction action, GuestView guest)
    {
        var timeout = Durations.FormatSeconds(ShutdownTimeout);
        if (action is BulkAction.Restart)
        {
            yield return PlanWarning.Downtime($"{guest.DisplayName} is unavailable while it reboots.");
        }

        if (action is BulkAction.Restart && guest.Type is GuestType.Container)
        {
            yield return PlanWarning.DataLoss(
                $"Proxmox kills {guest.DisplayName} if it has not shut down after {timeout}, and unsaved data is lost."
            ) with
            {
                Plural =
                    $"Proxmox kills containers that have not shut down after {timeout}, and their unsaved data is lost: {{0}}.",
            };
        }

        if (action is BulkAction.Shutdown && guest.HaState is not (null or "ignored"))
        {
            yield return PlanWarning.DataLoss(
                $"HA WILL FORCE STOP {guest.DisplayName} if it has not shut down after {timeout}, even though no force stop was requested."
            ) with
            {
                Plural =
                    $"HA WILL FORCE STOP these guests if they have not shut down after {timeout}, even though no force stop was requested: {{0}}.",
            };
        }
    }

    private IEnumerable<PlanWarning> DescribeBackupSpace(LiveCluster cluster, List<GuestView> guests) =>
        from guest in guests
        let storage = BackupTools.SelectBackupStorage(resolver.CreateHandle(cluster, guest), null)
        group (storage, guest) by storage.Id into backups
        select StorageSpace.Describe(backups.First().storage, backups.Sum(backup => backup.guest.MaxDisk)) with
        {
            StorageGuests = [.. backups.Select(backup => backup.guest.Vmid)],
        };

    /// <summary>
    /// Finds paused VMs, which the cluster list reports with a delay. A VM that cannot be queried keeps its listed
    /// state.
    /// </summary>
    private async Task<IReadOnlyCollection<GuestView>> FindPausedAsync(
        LiveCluster liveCluster,
        List<GuestView> guests,
        CancellationToken cancellationToken
    )
    {
        ConcurrentBag<GuestView> paused = [];
        var vms = guests.Where(g => g.Type is GuestType.Vm).Take(MaxGuests);
        await ParallelReads.ForEachAsync(
            vms,
            async (guest, token) =>
            {
                try
                {
                    var handle = resolver.CreateHandle(liveCluster, guest);
                    if (
                        PowerTransition.IsPaused(
                            await handle.Client.GetGuestStatusNowAsync(
                                handle.Guest.Node,
                                handle.Type,
                                handle.Vmid,
                                token
                            )
                        )
                    )
                    {
                        paused.Add(guest);
                    }
                }
                catch (ProxmoxException)
                {
                    // The guest's own shutdown will report the error.
                }
            },
            cancellationToken
        );
        return paused;
    }

    private async Task<TaskReport> ApplyAsync(
        BulkAction action,
        GuestHandle handle,
        string snapshot,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        action switch
        {
            BulkAction.Start => await power.StartAsync(handle, run, cancellationToken),
            BulkAction.Shutdown => await power.ShutDownAsync(
                handle,
                ShutdownTimeout,
                force: false,
                run,
                cancellationToken
            ),
            BulkAction.Stop => await power.StopAsync(handle, run, cancellationToken),
            BulkAction.Restart => await power.RestartAsync(handle, run, cancellationToken),
            BulkAction.Backup => await backups.CreateAsync(handle, CreateBackupRequest(handle), run, cancellationToken),
            _ => await snapshots.CreateAsync(
                handle,
                snapshot,
                description: null,
                withMemory: false,
                run,
                cancellationToken
            ),
        };

    private static BackupRequest CreateBackupRequest(GuestHandle handle) =>
        new()
        {
            Storage = BackupTools.SelectBackupStorage(handle, null).Name,
            Mode = "snapshot",
            Compress = "zstd",
        };

    private static bool IsEligible(BulkAction action, GuestView guest) =>
        action switch
        {
            BulkAction.Start => guest.Status is GuestStatus.Stopped || IsHibernated(guest),
            BulkAction.Shutdown or BulkAction.Restart => guest.Status is GuestStatus.Running,
            BulkAction.Stop => guest.Status is GuestStatus.Running or GuestStatus.Paused,
            _ => guest.Status is not GuestStatus.Unknown,
        };

    private static bool IsInRequestedState(BulkAction action, GuestView guest) =>
        !guest.Template
        && action switch
        {
            BulkAction.Start => guest.Status is GuestStatus.Running,
            BulkAction.Shutdown or BulkAction.Stop => guest.Status is GuestStatus.Stopped,
            _ => false,
        };

    private static bool IsHibernated(GuestView guest) =>
        guest is { Status: GuestStatus.Suspended, Lock: PowerTransition.HibernationLock };

    private static Effect GetEffect(BulkAction action) =>
        action is BulkAction.Start or BulkAction.Snapshot or BulkAction.Backup ? Effect.Adds : Effect.Interrupts;

    private static string GetActivity(BulkAction action) =>
        action switch
        {
            BulkAction.Start => "Starting",
            BulkAction.Shutdown => "Shutting down",
            BulkAction.Stop => "Stopping",
            BulkAction.Restart => "Rebooting",
            BulkAction.Backup => "Backing up",
            _ => "Taking a snapshot of",
        };

    private static string GetVerb(BulkAction action) =>
        action switch
        {
            BulkAction.Start => "Start",
            BulkAction.Shutdown => "Shut down",
            BulkAction.Stop => "Force stop",
            BulkAction.Restart => "Reboot",
            BulkAction.Backup => "Back up",
            _ => "Create a snapshot of",
        };

    private static string GetPastVerb(BulkAction action) =>
        action switch
        {
            BulkAction.Start => "Started",
            BulkAction.Shutdown => "Shut down",
            BulkAction.Stop => "Stopped",
            BulkAction.Restart => "Rebooted",
            BulkAction.Backup => "Backed up",
            _ => "Created snapshots of",
        };

    private static string? GetResultingState(BulkAction action) =>
        action switch
        {
            BulkAction.Start => "running",
            BulkAction.Shutdown or BulkAction.Stop => "stopped",
            BulkAction.Restart => "rebooted",
            _ => null,
        };

    private static string FormatGuestList(List<GuestView> guests, Func<GuestView, string> describe) =>
        NameList.Format(guests.ConvertAll(g => $"{g.Name} ({describe(g)})"), 20);

    /// <summary>The guests that the selector matches, and those of them that the action applies to.</summary>
    private sealed record BulkSelection(
        LiveCluster Cluster,
        IReadOnlyList<GuestView> Matching,
        List<GuestView> Eligible
    );
}
