using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Whether a backup may take the place of a snapshot, and on which storage. Null selects the default storage.</summary>
internal sealed record BackupFallback(bool IsAllowed, StorageId? Storage);

/// <summary>Finds the guests that can be updated, what will be updated in them, and what a rollback would restore.</summary>
internal sealed class GuestUpdatePlanner(
    NodeShellService shellService,
    GuestShellService appShell,
    GuestAptRunner apt,
    GuestInspector inspector,
    UpdatePartFactory partFactory,
    ComposeConfigReader composeConfigs,
    DependencyMapReader maps,
    ManagedSnapshotService snapshots,
    Lazy<IGuestServiceChecks> checks,
    OutboundTransport transport
)
{
    private const int MaxParallelReads = 4;

    /// <summary>A plan has only a few seconds, so a larger selection does not list what runs in each guest.</summary>
    private const int MaxGuestsWithReport = 10;

    /// <summary>Binds the approval to the guests for which the plan announced a rollback.</summary>
    public static string GetRollbackBinding(int vmid) => $"may roll back {PlanText.FormatNumber(vmid)}";

    /// <exception cref="WrongStateException">None of the guests can be updated.</exception>
    public async Task<PreparedGuestUpdates> CreateAsync(
        IReadOnlyList<GuestHandle> guests,
        GuestUpdateRequest request,
        BackupFallback fallback,
        CancellationToken cancellationToken
    )
    {
        var candidates = guests.Select(handle => new GuestUpdateCandidate(handle)).ToList();
        await ForEachAsync(candidates, (c, token) => ReadConfigAsync(c, fallback, token), cancellationToken);
        var mapRequest = new MapRequest([.. guests.Select(handle => handle.Guest)], RollbackRisks.Parts);
        var map = maps.ReadAsync(guests[0].Cluster, mapRequest, cancellationToken);
        var inspection = OptionalPlanRead.TryAsync(
            async token =>
            {
                await ForEachAsync(candidates, (c, t) => InspectAsync(c, request, t), token);
                if (candidates.Count(c => c.SkipReason is null) <= MaxGuestsWithReport)
                {
                    await ForEachAsync(candidates, (c, t) => ReadAppsAsync(c, request, t), token);
                }

                return true;
            },
            OptionalPlanRead.Timeout,
            transport.TimeoutClock,
            cancellationToken
        );
        await Task.WhenAll(map, inspection);
        foreach (var candidate in candidates)
        {
            candidate.RollbackRisk = RollbackRisks.Find(
                candidate.Handle,
                await map,
                candidate.System,
                candidate.Report
            );
        }

        var planned = candidates.FindAll(c => c.SkipReason is null);
        var skipped = candidates.FindAll(c => c.SkipReason is not null);
        if (planned.Count == 0)
        {
            throw new WrongStateException(
                string.Join(' ', skipped.Take(20).Select(c => $"Cannot update {c.Name}. {c.SkipReason}"))
            )
            {
                Cause = skipped.Select(c => c.SkipCause).SelectCause(),
            };
        }

        if (planned.TrueForAll(c => c.Lock is not null))
        {
            throw new WrongStateException(string.Join(' ', planned.Take(20).Select(DescribeLock)))
            {
                Cause = CauseCode.GuestLocked,
            };
        }

        var scheduled = request with { IsScheduled = true };
        var rollbacks = planned
            .Where(c => RollbackPlanText.CanRollBack(scheduled, c))
            .Select(c => GetRollbackBinding(c.Handle.Vmid));
        var updated = planned.ConvertAll(candidate => ToPlannedGuest(candidate, request));
        var plan = CreatePlan(request, planned, skipped) with
        {
            Binds =
            [
                .. updated.SelectMany(GetBindings).OfType<string>(),
                .. skipped.Select(c => $"skip {PlanText.FormatNumber(c.Handle.Vmid)}"),
            ],
            OnSchedule = CreatePlan(scheduled, planned, skipped) with { Binds = [.. rollbacks] },
        };
        return new(plan, updated, skipped.ConvertAll(c => new OmittedGuest(c.Handle.Guest, c.SkipReason!)));
    }

    private static Plan CreatePlan(
        GuestUpdateRequest request,
        List<GuestUpdateCandidate> planned,
        List<GuestUpdateCandidate> skipped
    )
    {
        var undo = planned.TrueForAll(c => c.BackupStorage is null)
            ? "roll back to the snapshot (jarvis-…)"
            : "roll back to the snapshot (jarvis-…), or restore the backup";
        return new()
        {
            Summary = GuestUpdatePlanText.Summarize(request, planned),
            Headline = GuestUpdatePlanText.GetHeadline(planned),
            Changes = [.. GuestUpdatePlanText.ListChanges(request, planned)],
            Touches =
            [
                .. planned.Select(c => new PlannedTarget(
                    new(Kind.Guest, PlanText.FormatNumber(c.Handle.Vmid), c.Handle.Cluster.Key),
                    Effect.Interrupts
                )),
            ],
            WarningDetails =
            [
                .. planned.Select(c => c.ReleaseWarning).OfType<string>(),
                .. from candidate in planned
                where candidate.Lock is not null
                select $"{DescribeLock(candidate)} It is updated only if the lock has ended by its turn.",
                .. RollbackPlanText.Describe(request, planned, hasUnlisted: request.IsOpenEnded || skipped.Count > 0),
                .. GuestUpdatePlanText.DescribePrograms(request, planned),
                .. request.Packages ? request.Options.Describe() : [],
                .. planned.SelectMany(c =>
                    GuestUpdatePlanText.DescribeGuest(request, c).Concat(c.RestorePointWarnings)
                ),
                .. GuestUpdatePlanText.DescribeRetention(planned),
                .. skipped.Select(c =>
                    PlanWarning.Skip(c.Handle.Vmid, c.Handle.Guest.DisplayName, c.SkipReason!, c.SkipCause)
                ),
            ],
            Duration = "a few minutes per guest",
            Undo = undo,
        };
    }

    /// <summary>Lists the settings whose data a snapshot does not contain.</summary>
    internal static List<string> FindExternalSettings(IReadOnlyDictionary<string, string> settings) =>
        [
            .. GuestDevice
                .From(settings)
                .Select(device => device.Key)
                .Concat(settings.Keys.Where(key => key is "lxc"))
                .Order(StringComparer.Ordinal)
                .Select(key => key is "lxc" ? "any lxc.mount.entry" : key),
        ];

    /// <summary>Returns why no update can run in the guest, as far as its configuration shows.</summary>
    internal static string? FindCommandObstacle(GuestHandle handle, GuestConfig config)
    {
        // Every Windows OS type starts with a w, and no other type does.
        if (config.OsType is ['w', ..])
        {
            return GuestSystem.UnsupportedReason;
        }

        if (handle.Type is ApiGuestType.Qemu && !config.HasAgent)
        {
            return "It has no guest agent. Install qemu-guest-agent and enable it in the VM's options.";
        }

        return null;
    }

    private static string DescribeLock(GuestUpdateCandidate candidate) =>
        $"{candidate.Handle.DisplayName} is locked ({candidate.Lock}) by another operation.";

    private static PlannedGuest ToPlannedGuest(GuestUpdateCandidate candidate, GuestUpdateRequest request) =>
        new()
        {
            Vmid = candidate.Handle.Vmid,
            ReleaseWarning = candidate.ReleaseWarning,
            MayRollBack = request.Rollback && candidate.RollbackObstacle is null,
            BackupStorage = candidate.BackupStorage,
            HasScriptAsApp = candidate.Selection?.Script is not null && !request.CommunityScript,
            ReconfiguredContainers = [.. candidate.Reconfigured.Select(container => container.Name)],
        };

    private static string?[] GetBindings(PlannedGuest guest)
    {
        var vmid = PlanText.FormatNumber(guest.Vmid);
        return
        [
            guest.ReleaseWarning,
            guest.MayRollBack ? GetRollbackBinding(guest.Vmid) : null,
            guest.BackupStorage is { } storage ? $"back up {vmid} to {storage}" : null,
            guest.HasScriptAsApp ? $"may run the script in {vmid}" : null,
            .. guest.ReconfiguredContainers.Select(name => $"may reconfigure {name} in {vmid}"),
        ];
    }

    private static Task ForEachAsync(
        List<GuestUpdateCandidate> candidates,
        Func<GuestUpdateCandidate, CancellationToken, ValueTask> read,
        CancellationToken cancellationToken
    ) =>
        Parallel.ForEachAsync(
            candidates.Where(c => c.SkipReason is null),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = cancellationToken },
            read
        );

    private static async Task PlanBackupAsync(
        GuestUpdateCandidate candidate,
        GuestConfig config,
        string snapshotObstacle,
        StorageId? requested,
        CancellationToken cancellationToken
    )
    {
        var (handle, name, warnings) = (candidate.Handle, candidate.Name, candidate.RestorePointWarnings);
        var storage = BackupTools.SelectBackupStorage(handle, requested);
        candidate.BackupStorage = storage.Name;
        candidate.RestoreObstacle = InPlaceRestore.FindObstacle(handle, config);
        candidate.Uncovered.AddRange(InPlaceRestore.FindUncovered(config));
        warnings.Add(
            $"{name} cannot have a snapshot: {snapshotObstacle}. It is backed up to {storage.Name} instead, "
                + "and is not updated if the backup fails."
        );
        if (await BackupPreflight.FindSuspendReasonAsync(handle, cancellationToken) is not null)
        {
            warnings.Add($"{name} is suspended during a part of the backup.");
        }

        warnings.AddRange(
            from volume in GuestVolume.From(config)
            where volume is { IsHostPath: true, IsBackedUp: true }
            select new PlanWarning($"The backup of {name} includes all of {volume.Source}, which can take hours.")
        );
        warnings.Add(StorageSpace.Describe(storage, handle.Guest.MaxDisk) with { StorageGuests = [handle.Guest.Vmid] });
    }

    private async ValueTask ReadConfigAsync(
        GuestUpdateCandidate candidate,
        BackupFallback fallback,
        CancellationToken cancellationToken
    )
    {
        var handle = candidate.Handle;
        if (handle.Guest.Status is not GuestStatus.Running)
        {
            candidate.SkipReason = "It is not running.";
            return;
        }

        try
        {
            var config = await handle.Client.GetGuestConfigNowAsync(
                handle.Guest.Node,
                handle.Type,
                handle.Vmid,
                cancellationToken
            );
            if (FindCommandObstacle(handle, config) is { } obstacle)
            {
                candidate.SkipReason = obstacle;
                return;
            }

            candidate.Lock = config.Lock;
            if (SnapshotRules.FindObstacle(handle, config) is not { } snapshotObstacle)
            {
                candidate.RestorePointWarnings.AddRange(
                    StorageSpace.WarnOfSnapshot(handle.Cluster.Current, handle.Guest.Node, GuestVolume.From(config))
                );
            }
            else if (fallback.IsAllowed)
            {
                await PlanBackupAsync(candidate, config, snapshotObstacle, fallback.Storage, cancellationToken);
            }
            else
            {
                candidate.SkipReason = $"Proxmox cannot create a snapshot of it: {snapshotObstacle}.";
                return;
            }

            candidate.RestorePointWarnings.AddRange(await snapshots.WarnOfReplacementAsync(handle, cancellationToken));
            candidate.Uncovered.AddRange(FindExternalSettings(config.Settings));
            candidate.Checks = (await checks.Value.ListAsync(handle.Cluster.Key, handle.Vmid, cancellationToken)).Count;
            if (handle.Type is ApiGuestType.Lxc && !appShell.IsSimulated(handle.Cluster.Key))
            {
                shellService.GetContainerHostShell(handle);
            }
        }
        catch (WrongStateException e)
        {
            (candidate.SkipReason, candidate.SkipCause) = (e.Message, e.Cause);
        }
    }

    private async ValueTask InspectAsync(
        GuestUpdateCandidate candidate,
        GuestUpdateRequest request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var system = await apt.InspectAsync(candidate.Handle, cancellationToken);
            candidate.System = system;
            candidate.SkipReason = request.IncludesApps ? null : UpdateSelection.FindPackageObstacle(request, system);
            if (request.Packages && system.UsesApt)
            {
                candidate.ReleaseWarning = await apt.FindReleaseWarningAsync(
                    candidate.Handle,
                    system,
                    cancellationToken
                );
            }
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            // The plan warns that the mounts are unknown, and the run reports the error before it changes anything.
        }
    }

    private async ValueTask ReadAppsAsync(
        GuestUpdateCandidate candidate,
        GuestUpdateRequest request,
        CancellationToken cancellationToken
    )
    {
        if (candidate.System is not { } system)
        {
            return;
        }

        var inspection = await inspector.InspectAsync(candidate.Handle, cancellationToken);
        candidate.Report = inspection.Report;
        if (UpdateSelection.DescribeUnread(inspection) is not null)
        {
            return;
        }

        try
        {
            var selection = await partFactory.SelectAsync(
                request,
                candidate.Handle,
                system,
                inspection.Report,
                cancellationToken
            );
            candidate.Selection = selection;
            candidate.SkipReason = selection.IsEmpty ? selection.SkipReason : null;
            // A slow guest leaves no time for the comparison, so the result of an earlier one comes first.
            var containers = selection.Projects.SelectMany(p => p.AddNetworkUsers(p.Pullable)).ToList();
            candidate.Reconfigured = containers.FindAll(composeConfigs.WasChanged);
            foreach (var project in selection.Projects)
            {
                await composeConfigs.FindChangedAsync(candidate.Handle, project, project.Pullable, cancellationToken);
            }

            candidate.Reconfigured = containers.FindAll(composeConfigs.WasChanged);
            candidate.IsConfigCompared = true;
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            // The run selects the apps again.
        }
    }
}
