using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// Keeps HA from restarting, moving or fencing during a shutdown. Stopping a guest through HA is not enough: HA also
/// fences a node that only has stopped guests, and moves them, if the node returns a minute later than the quorum.
/// </summary>
internal static class HaPowerSteps
{
    private const string Ignored = "ignored";

    /// <summary>The manager and each node apply a request in cycles of ten seconds.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    /// <summary>
    /// A manager that lost quorum during the shutdown has left its lock behind. After the boot there is no manager until
    /// that lock expires, which takes two minutes.
    /// </summary>
    private static readonly TimeSpan ArmTimeout = TimeSpan.FromMinutes(4);

    /// <summary>Disarms HA where Proxmox can do that, and otherwise sets the resources to ignored.</summary>
    public static async Task SuspendAsync(PowerSession session, CancellationToken cancellationToken)
    {
        var rows = await session.Client.GetHaStatusNowAsync(cancellationToken);
        var node = session.Sequence.Node;
        var resources = rows.Where(row => IsManaged(row) && (node is null || row.Node == node)).ToList();

        // If an administrator has disarmed HA, it is not for Jarvis to arm it.
        var canDisarm = node is null && resources.Count > 0 && GetArmedState(rows) is "armed" or "standby";
        if (session.Sequence.IsHaDisarmed || canDisarm)
        {
            await DisarmAsync(session, cancellationToken);
        }
        else if (resources.Count > 0)
        {
            await IgnoreAsync(session, resources, cancellationToken);
        }
    }

    /// <summary>
    /// Restarts the active LRMs whose resources are all ignored. Such an LRM keeps its watchdog for ten more minutes, and
    /// a node that powers off stops its guests before its LRM. A guest that is still stopping a minute after quorum is
    /// lost would therefore get the node reset. A restart closes the watchdog, and the new LRM stays idle.
    /// </summary>
    public static async Task ReleaseWatchdogsAsync(PowerSession session, CancellationToken cancellationToken)
    {
        // A single node keeps its quorum while it stops, and disarming releases the watchdogs.
        if (session.Sequence.Node is not null || session.Sequence.Nodes.Count < 2 || session.Sequence.IsHaDisarmed)
        {
            return;
        }

        var rows = await session.Client.GetHaStatusNowAsync(cancellationToken);
        var nodes = rows.Where(row =>
                row.Type == "lrm" && row.Status?.Contains("(active", StringComparison.Ordinal) is true
            )
            .Select(row => row.Node)
            .OfType<string>()
            .Where(node => !rows.Any(row => IsManaged(row) && row.Node == node));
        await Task.WhenAll(
            nodes.Select(node =>
                session.TryAsync($"release the HA watchdog of {node}", () =>
                    RestartLrmAsync(session, node, cancellationToken)
                )
            )
        );
    }

    public static bool SupportsDisarming(IReadOnlyList<HaStatusRow> rows) => GetArmedState(rows) is not null;

    /// <summary>Records the state of guests that are about to be stopped through HA, which sets it to stopped.</summary>
    public static async Task RecordAsync(PowerSession session, CancellationToken cancellationToken)
    {
        var vmids = session.Sequence.Guests.Select(guest => PlanText.FormatNumber(guest.Vmid)).ToList();
        var rows = await session.Client.GetHaStatusNowAsync(cancellationToken);
        await SaveStatesAsync(session, [.. rows.Where(row => IsManaged(row) && vmids.Contains(GetVmid(row.Sid!)))]);
    }

    /// <summary>
    /// Restores the requested states first, so that HA does not stop a guest when it is armed. The resources of a missing
    /// node stay ignored: HA would recover them from an older replica, or on a node that lacks their disks.
    /// </summary>
    public static async Task RestoreAsync(PowerSession session, CancellationToken cancellationToken)
    {
        var waiting = ListGuestsOfMissingNodes(session);
        foreach (var saved in session.Sequence.HaStates.Where(saved => !waiting.ContainsKey(GetVmid(saved.Sid))))
        {
            await session.TryAsync($"set the HA resource {saved.Sid} back to {saved.State}", () =>
                RestoreStateAsync(session, saved, cancellationToken)
            );
        }

        if (session.Sequence.IsHaDisarmed)
        {
            await session.TryAsync("arm HA", async () =>
            {
                var rows = waiting.Count == 0 ? [] : await session.Client.GetHaStatusNowAsync(cancellationToken);
                var held = rows.Where(row => IsManaged(row) && waiting.ContainsKey(GetVmid(row.Sid!))).ToList();
                if (held.Count > 0)
                {
                    await IgnoreAsync(session, held, cancellationToken);
                }

                await ArmAsync(session, cancellationToken);
            });
        }

        var names = session
            .Sequence.HaStates.Select(saved => waiting.GetValueOrDefault(GetVmid(saved.Sid))?.GetDisplayName())
            .OfType<string>()
            .ToList();

        // If HA is still disarmed, the failure to arm it is the problem.
        if (names.Count > 0 && !session.Sequence.IsHaDisarmed)
        {
            await session.AddProblemAsync(
                $"HA ignores {NameList.Format(names, 10)} until the node is back. To recover a guest on another node "
                    + "instead, set its HA state to started in Proxmox."
            );
        }
    }

    /// <summary>By VMID. A guest that a user has recovered on another node is not among them.</summary>
    private static Dictionary<string, SequenceGuest> ListGuestsOfMissingNodes(PowerSession session)
    {
        var missing = session.Sequence.Nodes.Where(node => node.IsMissing).Select(node => node.Name).ToList();
        return session
            .Sequence.Guests.Where(guest =>
                missing.Contains(session.Cluster.Current.Guest(guest.Vmid)?.Node ?? guest.Node)
            )
            .ToDictionary(guest => PlanText.FormatNumber(guest.Vmid), StringComparer.Ordinal);
    }

    private static string GetVmid(string sid) => sid.Split(':')[^1];

    /// <summary>HA does not act on a disabled resource, and accepts no new state for one in error.</summary>
    private static bool IsManaged(HaStatusRow row) =>
        row
            is {
                Type: "service",
                Sid: not null,
                RequestState: "started" or "enabled" or "stopped",
                State: not "error"
            };

    private static string? GetArmedState(IReadOnlyList<HaStatusRow> rows) =>
        rows.FirstOrDefault(row => row.Type == "fencing")?.ArmedState;

    private static async Task DisarmAsync(PowerSession session, CancellationToken cancellationToken)
    {
        var wasDisarmed = session.Sequence.IsHaDisarmed;
        await session.SaveAsync(s => s with { IsHaDisarmed = true });
        try
        {
            // Also if it is disarmed already, because an interrupted start can have queued the opposite request.
            await session.Client.DisarmHaAsync(cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.Forbidden or ProxmoxFailure.NotSupported)
        {
            await session.SaveAsync(s => s with { IsHaDisarmed = wasDisarmed });
            throw;
        }

        await WaitAsync(session, rows => GetArmedState(rows) is "disarmed", Timeout, cancellationToken);
    }

    private static async Task IgnoreAsync(
        PowerSession session,
        List<HaStatusRow> resources,
        CancellationToken cancellationToken
    )
    {
        await SaveStatesAsync(session, resources);
        var sids = resources.ConvertAll(resource => resource.Sid!);
        foreach (var sid in sids)
        {
            await session.Client.SetHaResourceStateAsync(sid, Ignored, cancellationToken);
        }

        // Until the manager has dropped a resource, its node would restart the guest. A disarmed manager drops none.
        await WaitAsync(
            session,
            rows =>
                GetArmedState(rows) is "disarmed"
                || !rows.Any(row => row.CrmState is not null && sids.Contains(row.Sid!)),
            Timeout,
            cancellationToken
        );
    }

    private static async Task RestartLrmAsync(PowerSession session, string node, CancellationToken cancellationToken)
    {
        var upid = await session.Client.ControlServiceAsync(
            node,
            "pve-ha-lrm",
            NodeServiceAction.Restart,
            cancellationToken
        );
        LiveTaskStatus? task = null;
        await session.WaitUntilAsync(
            async () =>
            {
                task = await session.Client.GetTaskStateAsync(upid, cancellationToken);
                return task.Status == "stopped";
            },
            Timeout,
            cancellationToken
        );
        if (TaskResult.OutcomeOf(task?.ExitStatus) is not (TaskOutcome.Ok or TaskOutcome.Warnings))
        {
            throw new TaskFailedException(
                task?.ExitStatus ?? $"pve-ha-lrm did not restart within {Durations.FormatSeconds(Timeout)}"
            );
        }
    }

    private static Task SaveStatesAsync(PowerSession session, List<HaStatusRow> resources)
    {
        var current = resources.Select(row => new SavedHaState(row.Sid!, row.RequestState!));
        return session.SaveAsync(s => s with { HaStates = [.. s.HaStates.UnionBy(current, saved => saved.Sid)] });
    }

    private static async Task RestoreStateAsync(
        PowerSession session,
        SavedHaState saved,
        CancellationToken cancellationToken
    )
    {
        var rows = await session.Client.GetHaStatusNowAsync(cancellationToken);
        var current = rows.FirstOrDefault(row => row.Sid == saved.Sid)?.RequestState;

        // Jarvis causes only these two states. Any other is a user's later choice.
        if (current is Ignored or "stopped" && current != saved.State)
        {
            await session.Client.SetHaResourceStateAsync(saved.Sid, saved.State, cancellationToken);
        }

        await session.SaveAsync(s => s with { HaStates = [.. s.HaStates.Where(other => other != saved)] });
    }

    private static async Task ArmAsync(PowerSession session, CancellationToken cancellationToken)
    {
        await session.Client.ArmHaAsync(cancellationToken);
        await WaitAsync(session, rows => GetArmedState(rows) is "armed" or "standby", ArmTimeout, cancellationToken);
        await session.SaveAsync(s => s with { IsHaDisarmed = false });
    }

    private static async Task WaitAsync(
        PowerSession session,
        Func<IReadOnlyList<HaStatusRow>, bool> isApplied,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var isDone = await session.WaitUntilAsync(
            async () => isApplied(await session.Client.GetHaStatusNowAsync(cancellationToken)),
            timeout,
            cancellationToken
        );
        if (!isDone)
        {
            throw new TaskFailedException(
                $"the HA manager did not apply the request within {Durations.FormatSeconds(timeout)}"
            );
        }
    }
}
