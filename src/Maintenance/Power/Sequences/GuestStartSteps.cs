using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Starts the guests that were running before a shutdown, and checks their services.</summary>
internal sealed class GuestStartSteps(Lazy<IGuestServiceChecks> serviceChecks, AddressOwnerFinder owners)
{
    private const int MaxAttempts = 3;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan TaskTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan StorageTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan HaStartTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(15);

    public async Task StartAllAsync(
        PowerSession session,
        IReadOnlyList<SequenceGuest> guests,
        CancellationToken cancellationToken
    )
    {
        var stages = ShutdownOrder.GetStages(guests);
        stages.Reverse();
        foreach (var stage in stages)
        {
            await session.RequireMayContinueAsync(cancellationToken);
            await session.SaveAsync(s => s with { GuestStage = stage[0].Stage });
            session.Run.Progress($"Starting {NameList.Format([.. stage.Select(g => g.GetDisplayName())], 3)}.");
            await SequenceGuests.ForEachAsync(
                session,
                stage,
                (guest, handle) =>
                    session.TryAsync(
                        $"start {guest.GetDisplayName()}",
                        () => StartAsync(session, guest, handle, cancellationToken),
                        guest.GetDisplayName()
                    ),
                cancellationToken
            );
            if (stage != stages[^1])
            {
                await session.DelayAsync(
                    TimeSpan.FromSeconds(stage.Max(guest => guest.StartDelaySeconds)),
                    cancellationToken
                );
            }
        }
    }

    /// <summary>Reads every guest once more, and reports the differences from the state before the shutdown.</summary>
    public Task CheckAsync(
        PowerSession session,
        IReadOnlyList<SequenceGuest> guests,
        CancellationToken cancellationToken
    ) =>
        SequenceGuests.ForEachAsync(
            session,
            guests,
            (guest, handle) =>
                session.TryAsync(
                    $"check {guest.GetDisplayName()}",
                    () => CheckAsync(session, guest, handle, cancellationToken),
                    guest.GetDisplayName()
                ),
            cancellationToken
        );

    private async Task CheckAsync(
        PowerSession session,
        SequenceGuest guest,
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var isRunning = await IsRunningAsync(handle, cancellationToken);
        if (isRunning != guest.WasRunning)
        {
            var difference = isRunning ? "is running, but was stopped before" : "is not running";
            await session.AddProblemAsync(
                $"{guest.GetDisplayName()} {difference}.",
                isRunning ? null : guest.GetDisplayName()
            );
            return;
        }

        var deadline = session.Now + ServiceCheckRunner.BootTime;
        while (isRunning)
        {
            var results = await serviceChecks.Value.RunAsync(session.Cluster.Key, guest.Vmid, cancellationToken);
            if (results.FirstOrDefault(result => result.Status is not ServiceCheckStatus.Passing) is not { } failed)
            {
                return;
            }

            if (session.Now >= deadline)
            {
                await session.AddProblemAsync(
                    $"The service check “{failed.Name}” of {guest.GetDisplayName()} does not pass. {failed.Message}",
                    guest.GetDisplayName()
                );
                return;
            }

            await session.DelayAsync(CheckInterval, cancellationToken);
        }
    }

    private async Task StartAsync(
        PowerSession session,
        SequenceGuest guest,
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        session.Run.Begin(guest.GetDisplayName());
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await StartOnceAsync(session, guest, handle, cancellationToken);
                session.RecordDone(guest.GetDisplayName());
                return;
            }
            catch (Exception e) when (e is ProxmoxException or TaskFailedException && attempt < MaxAttempts)
            {
                await session.DelayAsync(RetryDelay, cancellationToken);
                handle = SequenceGuests.Find(session, guest) ?? handle;
            }
        }
    }

    private async Task StartOnceAsync(
        PowerSession session,
        SequenceGuest guest,
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var (client, node) = (handle.Client, handle.Guest.Node);
        if (await SequenceGuests.IsReplacedAsync(guest, handle, cancellationToken))
        {
            await session.AddProblemAsync(
                $"{guest.GetDisplayName()} was replaced by another guest, which Jarvis did not start.",
                guest.GetDisplayName()
            );
            return;
        }

        // The guest can still be shutting down, or its node can be starting it.
        await session.WaitUntilAsync(
            async () =>
                await client.FindRunningTaskAsync(node, guest.Vmid, cancellationToken)
                    is not { Type: "qmshutdown" or "vzshutdown" or "qmstart" or "vzstart" },
            TimeSpan.FromSeconds(guest.TimeoutSeconds) + TaskTimeout,
            cancellationToken
        );
        if (await IsRunningAsync(handle, cancellationToken))
        {
            return;
        }

        if (await FindInactiveStorageAsync(session, guest, node, cancellationToken) is { } storage)
        {
            await session.AddProblemAsync(
                $"Could not start {guest.GetDisplayName()}: the storage {storage} is not available on {node}.",
                guest.GetDisplayName()
            );
            return;
        }

        if (await FindAddressConflictAsync(session, handle, cancellationToken) is { } conflict)
        {
            await session.AddProblemAsync(conflict, guest.GetDisplayName());
            return;
        }

        var upid = await client.StartGuestAsync(node, handle.Type, guest.Vmid, cancellationToken);
        string? exitStatus = null;
        await session.WaitUntilAsync(
            async () => (exitStatus = (await client.GetTaskStateAsync(upid, cancellationToken)).ExitStatus) is not null,
            TaskTimeout,
            cancellationToken
        );

        // HA's task only submits the request.
        var timeout = upid.Type is "hastart" ? HaStartTimeout : TimeSpan.Zero;
        if (!await session.WaitUntilAsync(() => IsRunningAsync(handle, cancellationToken), timeout, cancellationToken))
        {
            throw new TaskFailedException(exitStatus is null or "OK" ? "it did not start in time" : exitStatus);
        }
    }

    /// <summary>As for a schedule, no user has read a plan of the start that a power plan runs.</summary>
    private async Task<string?> FindAddressConflictAsync(
        PowerSession session,
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        if (session.Run.Caller is not Caller.PowerPlan)
        {
            return null;
        }

        try
        {
            await owners.RequireFreeForStartAsync(handle, ListRunningBefore(session), cancellationToken);
            return null;
        }
        catch (WrongStateException e)
        {
            return e.Message;
        }
    }

    /// <summary>The guests that ran before the power cut. An early stop records only those that it stops.</summary>
    private static List<Target> ListRunningBefore(PowerSession session)
    {
        var recorded = session.Sequence.Guests.Where(guest => guest.WasRunning).Select(guest => guest.Vmid);
        var stillRunning = session
            .Cluster.Unfiltered.View.Guests.Where(guest => guest.StartedAt < session.Sequence.StartedAt)
            .Select(guest => guest.Vmid);
        return
        [
            .. recorded
                .Union(stillRunning)
                .Select(vmid => new Target(session.Cluster.Key, Kind.Guest, PlanText.FormatNumber(vmid))),
        ];
    }

    /// <summary>Waits for the guest's storages. A guest of an earlier stage can need minutes to provide one.</summary>
    private static async Task<string?> FindInactiveStorageAsync(
        PowerSession session,
        SequenceGuest guest,
        string node,
        CancellationToken cancellationToken
    )
    {
        string? inactive = null;
        await session.WaitUntilAsync(
            async () =>
            {
                // A storage that the token cannot see is not listed, and is left to the start itself.
                var storages = await session.Client.GetStoragesAsync(node, TimeSpan.Zero, cancellationToken);
                inactive = storages
                    .FirstOrDefault(s => s.Active is not true && guest.Storages.Contains(s.Storage ?? ""))
                    ?.Storage;
                return inactive is null;
            },
            StorageTimeout,
            cancellationToken
        );
        return inactive;
    }

    private static async Task<bool> IsRunningAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        (await SequenceGuests.ReadStatusAsync(handle, cancellationToken)).Status == "running";
}
