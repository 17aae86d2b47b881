using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>Makes sure that a QDevice which was connected when a reboot was approved is connected before and after the reboot.</summary>
internal sealed class QDeviceRebootGuard(TargetResolver resolver, TimeProvider time)
{
    private const string ConnectedBinding = "QDevice: connected";
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    [Limit("Time for the QDevice to reconnect after a node's reboot")]
    private static readonly TimeSpan ReconnectTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Adds the QDevice's state to a plan. The gate itself warns if quorum would be lost.</summary>
    public async Task<Plan> AddToPlanAsync(Plan plan, LiveCluster cluster, CancellationToken cancellationToken)
    {
        try
        {
            return await resolver.GetClient(cluster).GetWorstQDeviceAsync([], cancellationToken) switch
            {
                null => plan,
                { IsConnected: true } => plan with { Binds = [.. plan.Binds, ConnectedBinding] },
                var device => plan with
                {
                    WarningDetails =
                    [
                        .. plan.WarningDetails,
                        $"The QDevice is not connected ({device.State ?? "unknown state"}).",
                    ],
                },
            };
        }
        catch (ProxmoxException e)
        {
            return plan with
            {
                WarningDetails =
                [
                    .. plan.WarningDetails,
                    $"Could not check for a QDevice ({e.Reason ?? e.Kind.ToString()}).",
                ],
            };
        }
    }

    /// <exception cref="InvalidOperationException">The QDevice is no longer connected.</exception>
    public async Task RequireConnectedAsync(
        LiveCluster cluster,
        string node,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (await FindProblemAsync(cluster, run, cancellationToken) is { } problem)
        {
            throw new InvalidOperationException(
                $"Did not reboot {node}: the QDevice was connected when the reboot was approved, but now {problem}."
            );
        }
    }

    /// <exception cref="TaskFailedException">The QDevice did not reconnect in time.</exception>
    public async Task WaitUntilConnectedAsync(
        LiveCluster cluster,
        string node,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (await FindProblemAsync(cluster, run, cancellationToken) is { } problem)
        {
            if (time.GetElapsedTime(startedAt) > ReconnectTimeout)
            {
                throw new TaskFailedException(
                    $"Rebooted {node}, but the QDevice has not reconnected after "
                        + $"{Durations.FormatMinutes(ReconnectTimeout)}: {problem}. "
                        + $"Check pvecm status before you reboot another node."
                );
            }

            run.Progress("Waiting for the QDevice to reconnect.");
            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    private async Task<string?> FindProblemAsync(LiveCluster cluster, ToolRun run, CancellationToken cancellationToken)
    {
        if (run.Plan?.Binds.Contains(ConnectedBinding) is not true)
        {
            return null;
        }

        try
        {
            return await resolver.GetClient(cluster).GetWorstQDeviceAsync([], cancellationToken) switch
            {
                { IsConnected: true } => null,
                null => "its daemon is not running",
                var device => $"its state is '{device.State}'",
            };
        }
        catch (ProxmoxException e)
        {
            return $"its state cannot be read ({e.Reason ?? e.Kind.ToString()})";
        }
    }
}
