using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Follows the migrations that the HA manager runs, for which Jarvis has no task to wait for.</summary>
internal sealed class HaMoveWatcher(ProxmoxTaskRunner taskRunner, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(5);

    /// <summary>HA repeats a failed move of its own at once, so its state does not show the failure.</summary>
    [Limit("Time for HA to move a guest when a node enters or leaves maintenance mode")]
    private static readonly TimeSpan OwnMoveTimeout = TimeSpan.FromHours(1);

    /// <summary>Waits for a requested migration, whose task only queues the request with the HA manager.</summary>
    public Task WaitForRequestAsync(
        GuestHandle handle,
        string target,
        ToolRun run,
        CancellationToken cancellationToken
    ) => WaitAsync(handle, node => node == target, TimeSpan.MaxValue, run, cancellationToken);

    /// <summary>Waits until HA has moved the guest off a node that is in maintenance mode.</summary>
    public Task WaitUntilLeftAsync(
        GuestHandle handle,
        string source,
        ToolRun run,
        CancellationToken cancellationToken
    ) => WaitAsync(handle, node => node != source, OwnMoveTimeout, run, cancellationToken);

    /// <summary>Waits for a move that HA has started by itself, if there is one.</summary>
    public async Task WaitIfMovingAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        if (handle.Guest.HaState is null or "ignored")
        {
            return;
        }

        var row = await taskRunner.GetHaStatusAsync(handle, $"Migrating {handle.DisplayName}", cancellationToken);
        if (row?.State is "migrate" or "relocate" || row?.Node != handle.Guest.Node)
        {
            await WaitAsync(handle, static _ => true, OwnMoveTimeout, run, cancellationToken);
        }
    }

    private async Task WaitAsync(
        GuestHandle handle,
        Func<string?, bool> isTarget,
        TimeSpan timeout,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var hasStarted = false;
        var requestedAt = time.GetTimestamp();
        run.ReportStep($"Waiting for HA to migrate {handle.Guest.DisplayName}.");
        while (true)
        {
            var row = await taskRunner.GetHaStatusAsync(handle, $"Migrating {handle.DisplayName}", cancellationToken);
            switch (row)
            {
                case null or { State: "error" }:
                    throw new TaskFailedException(
                        $"HA did not migrate {handle.DisplayName}. HA state: {row?.State ?? "no longer managed"}."
                    );
                case { State: "started" or "stopped" or "disabled" } when isTarget(row.Node):
                    await taskRunner.RefreshAsync(handle);
                    return;
                case not null when time.GetElapsedTime(requestedAt) > timeout:
                    throw new OutcomeUnknownException(
                        $"HA has not finished migrating {handle.DisplayName} after {Durations.FormatMinutes(timeout)}."
                    );
                case { State: "migrate" or "relocate" }:
                    hasStarted = true;
                    break;
                case not null when !hasStarted && time.GetElapsedTime(requestedAt) > StartTimeout:
                    throw new TaskFailedException(
                        $"HA did not start migrating {handle.DisplayName} within {Durations.FormatMinutes(StartTimeout)}."
                    );
                case { State: "started" or "stopped" or "disabled" } when hasStarted:
                    throw new TaskFailedException(
                        $"HA failed to migrate {handle.DisplayName}: it is still on {row.Node}."
                    );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }
}
