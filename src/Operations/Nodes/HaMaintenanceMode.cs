using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>
/// Puts a node into HA maintenance mode and takes it out again. In that mode, HA moves its started guests off the node
/// and places none on it. The mode outlasts a reboot. When it ends, HA moves back the guests that it moved away.
/// </summary>
internal sealed class HaMaintenanceMode(
    TargetResolver resolver,
    IHaManagerCommand command,
    MaintenanceFlagLog flags,
    IHostApplicationLifetime lifetime,
    TimeProvider time
) : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    /// <summary>The node reports its mode first. The HA manager acts on it in its next round, which takes 10 s.</summary>
    private static readonly TimeSpan ManagerDelay = TimeSpan.FromSeconds(15);

    [Limit("Time for a node to enter or leave HA maintenance mode")]
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Keeps the end of an abandoned mode from overtaking a new run that starts one.</summary>
    private readonly SemaphoreSlim _gate = new(1);

    public static string DescribeManualEnd(string node) =>
        $"Run this on a node: ha-manager crm-command node-maintenance disable {node}";

    /// <summary>Whether the node is in a maintenance mode that Jarvis has not started.</summary>
    /// <exception cref="ProxmoxException">The HA status cannot be read.</exception>
    public async Task<bool> IsStartedByOthersAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) => await IsOnAsync(cluster, node, cancellationToken) && await FindAbandonedAsync(cluster, node) is null;

    /// <summary>Returns the reason why the mode cannot be used, or null.</summary>
    /// <exception cref="ProxmoxException">The HA status cannot be read.</exception>
    public async Task<PlanWarning?> FindObstacleAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        HaManagerState.IsDisarmed(await resolver.GetClient(cluster).GetHaStatusAsync(cancellationToken))
            ? new PlanWarning("HA is disarmed.")
            : await command.FindObstacleAsync(cluster, node, cancellationToken);

    /// <summary>Starts the mode, unless someone else has. Call <see cref="EndAsync"/> or <see cref="EndEarlyAsync"/> afterwards.</summary>
    /// <exception cref="TaskFailedException">The node did not enter the mode.</exception>
    public async Task StartAsync(LiveCluster cluster, string node, ToolRun run, CancellationToken cancellationToken)
    {
        run.Progress($"Putting {node} into HA maintenance mode.");
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (await IsStartedByOthersAsync(cluster, node, cancellationToken))
            {
                return;
            }

            // Recorded first, so that a crash cannot leave a mode of which Jarvis knows nothing.
            await flags.BeginAsync(GetUse(cluster, node, run));
            await command.SetMaintenanceAsync(cluster, node, isOn: true, cancellationToken);
        }
        catch (Exception e) when (e is ShellFailedException or ProxmoxException or EventLogUnavailableException)
        {
            throw new TaskFailedException($"Could not put {node} into HA maintenance mode: {e.Message}");
        }
        finally
        {
            _gate.Release();
        }

        if (!await WaitForAsync(cluster, node, isOn: true, cancellationToken))
        {
            throw new TaskFailedException(
                $"{node} has not entered HA maintenance mode after {Durations.FormatMinutes(ChangeTimeout)}. "
                    + "Check that pve-ha-crm and pve-ha-lrm are running."
            );
        }
    }

    /// <summary>Ends the mode that this run or an earlier one has started, and waits until HA can use the node again.</summary>
    /// <exception cref="TaskFailedException">The mode may still be on.</exception>
    public async Task EndAsync(LiveCluster cluster, string node, ToolRun run, CancellationToken cancellationToken)
    {
        var use = GetUse(cluster, node, run);
        if (!flags.IsActive(use) && await FindAbandonedAsync(cluster, node) is null)
        {
            return;
        }

        run.Progress($"Ending the HA maintenance mode of {node}.");
        if (
            (await TryEndAsync(cluster, node, run) ?? await TryEndAbandonedAsync(cluster, node, cancellationToken)) is
            { } error
        )
        {
            throw new TaskFailedException(error);
        }

        await Task.Delay(ManagerDelay, time, cancellationToken);
    }

    /// <summary>Ends the mode of a run that fails, pauses or is cancelled. Returns its message, with what became of the mode.</summary>
    public async Task<string> EndEarlyAsync(LiveCluster cluster, string node, ToolRun run, string message)
    {
        if (!flags.IsActive(GetUse(cluster, node, run)))
        {
            return message;
        }

        // An error comes first, so that no length limit can cut it off.
        return await TryEndAsync(cluster, node, run) is { } error
            ? $"{error} {message}"
            : $"{message.TrimEnd('.')}. Jarvis has ended the HA maintenance mode of {node}, so HA can move guests back to it.";
    }

    /// <summary>Ends the mode if this run has started it, also if the run was cancelled. Returns the error, or null.</summary>
    private async Task<string?> TryEndAsync(LiveCluster cluster, string node, ToolRun run)
    {
        var use = GetUse(cluster, node, run);
        if (!flags.IsActive(use))
        {
            return null;
        }

        var mayBeOn = true;
        try
        {
            var error = await TryTurnOffAsync(cluster, node, lifetime.ApplicationStopping);
            mayBeOn = error is not null;
            return error;
        }
        catch (OperationCanceledException) when (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return $"Jarvis will end the HA maintenance mode of {node} when it runs again.";
        }
        finally
        {
            await flags.EndAsync(use, mayBeOn);
        }
    }

    /// <summary>Ends a mode whose run is over. Returns the error, or null.</summary>
    public async Task<string?> TryEndAbandonedAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (await FindAbandonedAsync(cluster, node) is not { } abandoned)
            {
                return null;
            }

            // A user may have ended it, or it never started. Only a recent request can still be in HA's queue.
            var isOver =
                time.GetUtcNow() - abandoned.SetAt > ChangeTimeout
                && await TryReadAsync(cluster, node, cancellationToken) is false;
            var error = isOver ? null : await TryTurnOffAsync(cluster, node, cancellationToken);
            if (error is null)
            {
                await flags.CloseAsync(abandoned.Use);
            }

            return error;
        }
        finally
        {
            _gate.Release();
        }
    }

    public void Dispose() => _gate.Dispose();

    private static FlagUse GetUse(LiveCluster cluster, string node, ToolRun run) =>
        new(MaintenanceFlag.HaMode, cluster.Key, node, run.AuditId);

    private async Task<string?> TryTurnOffAsync(LiveCluster cluster, string node, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        string reason;
        try
        {
            await command.SetMaintenanceAsync(cluster, node, isOn: false, cancellationToken);
            // A node that is down reports its last mode until it is back.
            if (
                cluster.Current.Node(node)?.Status is not NodeStatus.Online
                || await WaitForAsync(cluster, node, isOn: false, cancellationToken)
            )
            {
                return null;
            }

            reason = $"HA has not confirmed its end within {Durations.FormatMinutes(ChangeTimeout)}";
        }
        catch (Exception e) when (e is ShellFailedException or OutcomeUnknownException)
        {
            reason = e.Message.TrimEnd('.');
        }

        return $"{node} may still be in HA maintenance mode ({reason}). Jarvis keeps trying to end it.";
    }

    private async Task<bool> WaitForAsync(
        LiveCluster cluster,
        string node,
        bool isOn,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (await TryReadAsync(cluster, node, cancellationToken) != isOn)
        {
            if (time.GetElapsedTime(startedAt) > ChangeTimeout)
            {
                return false;
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }

        return true;
    }

    private async Task<bool?> TryReadAsync(LiveCluster cluster, string node, CancellationToken cancellationToken)
    {
        try
        {
            return await IsOnAsync(cluster, node, cancellationToken);
        }
        catch (Exception e) when (e is ProxmoxException or InvalidOperationException)
        {
            return null;
        }
    }

    private async Task<bool> IsOnAsync(LiveCluster cluster, string node, CancellationToken cancellationToken) =>
        HaManagerState.IsInMaintenance(await resolver.GetClient(cluster).GetHaStatusAsync(cancellationToken), node);

    private async Task<AbandonedFlag?> FindAbandonedAsync(LiveCluster cluster, string node)
    {
        try
        {
            var abandoned = await flags.FindAbandonedAsync(MaintenanceFlag.HaMode, cluster, CancellationToken.None);
            return abandoned.Find(flag => flag.Use.Node == node);
        }
        catch (EventLogUnavailableException)
        {
            // Without a record, a mode counts as that of someone else.
            return null;
        }
    }
}
