using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Power;

/// <summary>Stops the guests of a shutdown.</summary>
internal static class GuestStopSteps
{
    /// <summary>Proxmox forces the guest off at its timeout. After this much more, Jarvis does.</summary>
    private static readonly TimeSpan ForceDelay = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ForceTimeout = TimeSpan.FromSeconds(30);

    /// <summary>A backup locks its guest. A node that shuts down aborts it too, but only after the order is lost.</summary>
    /// <returns>Whether a backup was aborted.</returns>
    public static async Task<bool> AbortBackupsAsync(PowerSession session, CancellationToken cancellationToken)
    {
        var hasAborted = false;
        foreach (var task in session.Cluster.Current.View.Tasks)
        {
            if (
                task is { Type: "vzdump", State: TaskState.Running }
                && session.Sequence.Nodes.Any(n => n.Name == task.Node)
            )
            {
                hasAborted |= await session.TryAsync($"abort the backup on {task.Node}", async () =>
                {
                    await session.Client.StopTaskAsync(Upid.Parse(task.Upid), cancellationToken);
                    await session.AddProblemAsync($"Aborted a running backup on {task.Node}.");
                });
            }
        }

        return hasAborted;
    }

    public static async Task StopStageAsync(
        PowerSession session,
        IReadOnlyList<SequenceGuest> stage,
        CancellationToken cancellationToken
    )
    {
        await session.SaveAsync(s => s with { GuestStage = stage[0].Stage });
        await session.SaveGuestsAsync(stage, guest => guest with { IsStopRequested = true });
        session.Run.Progress($"Shutting down {NameList.Format([.. stage.Select(g => g.GetDisplayName())], 3)}.");
        await SequenceGuests.ForEachAsync(
            session,
            stage,
            (guest, handle) => StopAsync(session, guest, handle, cancellationToken),
            cancellationToken
        );
    }

    private static async Task StopAsync(
        PowerSession session,
        SequenceGuest guest,
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var name = guest.GetDisplayName();
        session.Run.Begin(name);
        var timeout = TimeSpan.FromSeconds(guest.TimeoutSeconds);
        var deadline = session.Now + timeout;
        var isRequested = false;
        var isForced = false;
        var obstacle = "";
        var hasStopped = await session.WaitUntilAsync(
            AdvanceAsync,
            timeout + ForceDelay + ForceTimeout,
            cancellationToken
        );
        if (!hasStopped)
        {
            await session.AddProblemAsync($"{name} did not stop{obstacle}.", name);
        }
        else if ((isRequested || isForced) && session.Now >= deadline)
        {
            await session.AddProblemAsync(
                $"{name} did not shut down within {guest.TimeoutSeconds} s and was forced off."
            );
            session.RecordDone(name, $"forced off after {guest.TimeoutSeconds} s");
        }
        else
        {
            session.RecordDone(name);
        }

        async Task<bool> AdvanceAsync()
        {
            try
            {
                // A migration that was running can have moved the guest.
                handle = SequenceGuests.Find(session, guest) ?? handle;
                var status = await SequenceGuests.ReadStatusAsync(handle, cancellationToken);
                if (status.Status == "stopped")
                {
                    return true;
                }

                obstacle = status.Lock is { } lockName ? $": it is locked ({lockName})" : "";
                if (status.Lock is null)
                {
                    await RequestAsync();
                }
            }
            catch (ProxmoxException e)
            {
                obstacle = $": {e.Message.TrimEnd('.')}";
            }

            return false;
        }

        async Task RequestAsync()
        {
            var remaining = deadline - session.Now;
            if (!isRequested && remaining > TimeSpan.Zero)
            {
                var limit = TimeSpan.FromSeconds(Math.Ceiling(remaining.TotalSeconds));
                await handle.Client.ShutDownGuestAsync(
                    handle.Guest.Node,
                    handle.Type,
                    guest.Vmid,
                    limit,
                    forceAfter: true,
                    cancellationToken
                );
                isRequested = true;
            }
            else if (!isForced && -remaining >= ForceDelay)
            {
                await handle.Client.StopGuestOverrulingShutdownAsync(
                    handle.Guest.Node,
                    handle.Type,
                    guest.Vmid,
                    cancellationToken
                );
                isForced = true;
            }
        }
    }
}
