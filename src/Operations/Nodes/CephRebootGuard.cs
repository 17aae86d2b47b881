using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>Protects Ceph during a node reboot: checks first, sets noout, waits for recovery and clears noout.</summary>
internal sealed class CephRebootGuard(TargetResolver resolver, MaintenanceFlagLog flags, TimeProvider time)
{
    private const int MaxParallelChecks = 4;
    private const int MaxClearAttempts = 6;
    private const string ClearCommand = "Run this on a node: ceph osd unset noout";
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    [Limit("Time for Ceph to recover after a node's reboot")]
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromMinutes(30);

    /// <summary>The Ceph node that is being rebooted, by cluster. Ceph cannot warn of a node that is only about to go down.</summary>
    private readonly ConcurrentDictionary<string, string> _rebooting = new(StringComparer.Ordinal);

    /// <summary>Returns the plan's warnings about Ceph.</summary>
    /// <exception cref="WrongStateException">The reboot is not safe for Ceph.</exception>
    public async Task<IReadOnlyList<PlanWarning>> PlanAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) => (await CheckAsync(cluster, node, cancellationToken)).Warnings;

    /// <summary>Checks Ceph again and runs <paramref name="reboot"/> with noout set.</summary>
    /// <exception cref="InvalidOperationException">The node was not rebooted.</exception>
    /// <exception cref="TaskFailedException">Ceph did not recover in time, or noout could not be cleared.</exception>
    public async Task<T> RunAsync<T>(
        LiveCluster cluster,
        string node,
        ToolRun run,
        Func<CephBaseline?, Task<T>> reboot,
        CancellationToken cancellationToken
    )
    {
        CephNodeState? before;
        try
        {
            (before, _) = await CheckAsync(cluster, node, cancellationToken);
        }
        catch (WrongStateException e)
        {
            throw new InvalidOperationException(e.Message, e);
        }

        var baseline = before?.ToBaseline();
        return await GuardAsync(cluster, node, baseline, false, run, () => reboot(baseline), cancellationToken);
    }

    /// <summary>Like <see cref="RunAsync"/>, for a run that has set noout before Jarvis restarted.</summary>
    public Task<T> ContinueAsync<T>(
        LiveCluster cluster,
        string node,
        CephBaseline? before,
        ToolRun run,
        Func<Task<T>> waitForReboot,
        CancellationToken cancellationToken
    ) => GuardAsync(cluster, node, before, true, run, waitForReboot, cancellationToken);

    /// <summary>After a reboot that no run saw to its end, waits until no placement group is degraded.</summary>
    /// <exception cref="TaskFailedException">Ceph did not recover in time.</exception>
    public async Task WaitUntilCleanAsync(
        LiveCluster cluster,
        string node,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        CephNodeState? state;
        try
        {
            state = await CephNodeState.ReadAsync(resolver.GetClient(cluster), node, cancellationToken);
        }
        catch (ProxmoxException) when (!HasCephStorage(cluster))
        {
            return;
        }

        if (state is not null)
        {
            var clean = state.ToBaseline() with { DegradedPgs = 0 };
            await WaitForRecoveryAsync(cluster, node, clean, run, cancellationToken);
        }
    }

    /// <summary>Clears a flag that an earlier run left set. The caller's approved plan must include this.</summary>
    /// <exception cref="TaskFailedException">The flag could not be cleared.</exception>
    public async Task ClearAbandonedNooutAsync(LiveCluster cluster, FlagUse use)
    {
        if (await TryClearNooutAsync(cluster) is { } error)
        {
            throw new TaskFailedException($"Could not clear Ceph's noout flag ({error}). {ClearCommand}");
        }

        await flags.CloseAsync(use);
    }

    private async Task<T> GuardAsync<T>(
        LiveCluster cluster,
        string node,
        CephBaseline? before,
        bool isContinued,
        ToolRun run,
        Func<Task<T>> reboot,
        CancellationToken cancellationToken
    )
    {
        if (before is null)
        {
            return await reboot();
        }

        if (!_rebooting.TryAdd(cluster.Key, node))
        {
            throw new InvalidOperationException($"Cannot reboot {node}: another Ceph node is being rebooted.");
        }

        try
        {
            return await RunWithNooutAsync(cluster, node, before, isContinued, run, reboot, cancellationToken);
        }
        finally
        {
            _rebooting.TryRemove(cluster.Key, out _);
        }
    }

    private async Task<T> RunWithNooutAsync<T>(
        LiveCluster cluster,
        string node,
        CephBaseline before,
        bool isContinued,
        ToolRun run,
        Func<Task<T>> reboot,
        CancellationToken cancellationToken
    )
    {
        // A flag that was set before belongs to the administrator who set it.
        if (!before.SetsNoout)
        {
            return await RebootAndRecoverAsync();
        }

        var use = new FlagUse(MaintenanceFlag.Noout, cluster.Key, node, run.AuditId);
        var mayBeSet = isContinued;
        T result;
        try
        {
            if (isContinued)
            {
                flags.Adopt(use);
            }
            else
            {
                await SetNooutAsync();
            }

            result = await RebootAndRecoverAsync();
        }
        catch (Exception e)
        {
            if (await ReleaseAsync() is { } error)
            {
                throw new OutcomeUnknownException(
                    $"{e.Message} Ceph's noout flag may still be set ({error}). {ClearCommand}",
                    e
                );
            }

            throw;
        }

        if (await ReleaseAsync() is { } failure)
        {
            throw new TaskFailedException(
                $"Rebooted {node}, but could not clear Ceph's noout flag ({failure}). {ClearCommand}"
            );
        }

        if (isContinued)
        {
            await run.VerifyAsync(async token =>
                await CephNodeState.ReadAsync(resolver.GetClient(cluster), node, token) is { IsNooutSet: false }
                    ? Verification.Verified("Ceph's noout flag is cleared")
                    : Verification.NotConfirmed("Ceph's noout flag may still be set")
            );
        }

        return result;

        async Task SetNooutAsync()
        {
            run.Progress("Setting Ceph's noout flag.");
            try
            {
                // Recorded first, so that a crash cannot leave a flag of which Jarvis knows nothing.
                await flags.BeginAsync(use);
                mayBeSet = true;
                await resolver.GetClient(cluster).SetCephFlagAsync("noout", true, cancellationToken);
            }
            catch (Exception e) when (e is ProxmoxException or EventLogUnavailableException)
            {
                mayBeSet = e is ProxmoxException { Kind: ProxmoxFailure.OutcomeUnknown or ProxmoxFailure.ServerError };
                throw new InvalidOperationException(
                    $"Cannot reboot {node}: setting Ceph's noout flag failed: {e.Message}",
                    e
                );
            }
        }

        async Task<T> RebootAndRecoverAsync()
        {
            var report = await reboot();
            await WaitForRecoveryAsync(cluster, node, before, run, cancellationToken);
            return report;
        }

        async Task<string?> ReleaseAsync()
        {
            var clearError = mayBeSet ? await TryClearNooutAsync(cluster) : null;
            await flags.EndAsync(use, mayBeSet: clearError is not null);
            return clearError;
        }
    }

    private async Task WaitForRecoveryAsync(
        LiveCluster cluster,
        string node,
        CephBaseline before,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        try
        {
            while (await FindPendingRecoveryAsync(cluster, node, before, cancellationToken) is { } pending)
            {
                if (time.GetElapsedTime(startedAt) > RecoveryTimeout)
                {
                    throw new TaskFailedException(
                        $"Rebooted {node}, but Ceph has not recovered after {Durations.FormatMinutes(RecoveryTimeout)}: "
                            + $"{pending}. Check Ceph before you reboot another node."
                    );
                }

                run.Progress($"Waiting for Ceph to recover: {pending}.");
                await Task.Delay(PollInterval, time, cancellationToken);
            }
        }
        catch (OperationCanceledException) when (run.Cancelled)
        {
            throw new OutcomeUnknownException($"Rebooted {node}. The wait for Ceph to recover was cancelled.");
        }
    }

    private async Task<string?> FindPendingRecoveryAsync(
        LiveCluster cluster,
        string node,
        CephBaseline before,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await CephNodeState.ReadAsync(resolver.GetClient(cluster), node, cancellationToken) is { } now
                ? now.FindPendingRecovery(before)
                : "the node reports that Ceph is not installed";
        }
        catch (ProxmoxException e)
        {
            return $"its status cannot be read ({e.Reason ?? e.Kind.ToString()})";
        }
    }

    /// <summary>Returns the last error, or null on success. Ignores cancellation: the client's timeout bounds each attempt.</summary>
    private async Task<string?> TryClearNooutAsync(LiveCluster cluster)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await resolver.GetClient(cluster).SetCephFlagAsync("noout", false, CancellationToken.None);
                return null;
            }
            catch (ProxmoxException e) when (attempt < MaxClearAttempts && e.Kind is not ProxmoxFailure.Forbidden)
            {
                await Task.Delay(PollInterval, time, CancellationToken.None);
            }
            catch (Exception e) when (e is ProxmoxException or InvalidOperationException or OperationCanceledException)
            {
                return e.Message.TrimEnd('.');
            }
        }
    }

    private async Task<(CephNodeState? State, IReadOnlyList<PlanWarning> Warnings)> CheckAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        CephNodeState? state = null;
        try
        {
            state = await CephNodeState.ReadAsync(client, node, cancellationToken);
            if (state is null || !state.GetDaemons(node).Any())
            {
                return (null, []);
            }

            if (_rebooting.TryGetValue(cluster.Key, out var other))
            {
                throw new WrongStateException(
                    $"Cannot reboot {node}: the reboot of the Ceph node {other} has not finished."
                );
            }

            // A single node takes all of Ceph and all of its guests down together.
            if (cluster.Current.View.Nodes.Count(n => !n.Missing) > 1)
            {
                await RequireSafeToStopAsync(client, node, state, cancellationToken);
            }

            if (state is { IsNooutSet: false, UpOsds.Count: > 0 })
            {
                await RequireFlagPrivilegeAsync(client, node, resolver.GetTokenId(cluster), cancellationToken);
            }

            return (state, [.. DescribePlan(node, state)]);
        }
        catch (ProxmoxException e)
        {
            var reason = e.Reason ?? e.Kind.ToString();
            if (state is not null || HasCephStorage(cluster))
            {
                throw new WrongStateException(
                    $"Cannot reboot {node}: Ceph could not be checked ({reason}). Check Ceph and reboot the node in Proxmox."
                );
            }

            return (
                null,
                [
                    $"Could not check whether {node} runs Ceph ({reason}). "
                        + $"The cluster has no Ceph storage, so noout will not be set.",
                ]
            );
        }
    }

    private static bool HasCephStorage(LiveCluster cluster) =>
        cluster.Current.View.Storages.Any(s => s is { Missing: false, Type: "rbd" or "cephfs" });

    private static async Task RequireSafeToStopAsync(
        ProxmoxClient client,
        string node,
        CephNodeState state,
        CancellationToken cancellationToken
    )
    {
        if (state.Status.Health?.Status is not ("HEALTH_OK" or "HEALTH_WARN"))
        {
            throw new WrongStateException(
                $"Cannot reboot {node}: Ceph's health is {state.Status.Health?.Status ?? "unknown"} "
                    + $"({state.HealthChecks}). Fix Ceph first, or reboot the node in Proxmox."
            )
            {
                Cause = CauseCode.StorageUnavailable,
            };
        }

        await Parallel.ForEachAsync(
            state.GetDaemons(node),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelChecks, CancellationToken = cancellationToken },
            async (daemon, token) =>
            {
                if (await client.CheckCephStopAsync(node, daemon.Service, daemon.Id, token) is { Safe: not true } check)
                {
                    throw new WrongStateException(
                        $"Cannot reboot {node}: Ceph reports that stopping {daemon.Service}.{daemon.Id} is not safe "
                            + $"({check.Status ?? "no reason given"}). Wait for Ceph to recover, or reboot the node in Proxmox."
                    )
                    {
                        Cause = CauseCode.StorageUnavailable,
                    };
                }
            }
        );
    }

    // Checked in the plan, so that maintain_node does not find out after it has migrated every guest.
    private static async Task RequireFlagPrivilegeAsync(
        ProxmoxClient client,
        string node,
        string tokenId,
        CancellationToken cancellationToken
    )
    {
        var permissions = await client.GetPermissionsAsync(cancellationToken);
        if (permissions.GetValueOrDefault("/")?.ContainsKey("Sys.Modify") is not true)
        {
            var denial = PermissionDenial.ForPrivileges(tokenId, "/", ["Sys.Modify"]);
            throw new WrongStateException(
                $"Cannot reboot {node}: Ceph's noout flag cannot be set. "
                    + $"Set it on a node (ceph osd set noout), or let Jarvis set it. "
                    + denial.Message
            ).WithFixCommands(denial.Commands);
        }
    }

    private static IEnumerable<PlanWarning> DescribePlan(string node, CephNodeState state)
    {
        if (state.Status.Health?.Status is { } health and not "HEALTH_OK")
        {
            yield return $"Ceph reports {health}: {state.HealthChecks}.";
        }

        yield return PlanWarning.Note(
            state switch
            {
                { UpOsds.Count: 0 } => $"{node} runs a Ceph monitor. Jarvis will wait for it to rejoin.",
                { IsNooutSet: true } => $"{node} runs Ceph OSDs. The noout flag is already set and will stay set. "
                    + $"Jarvis will wait for Ceph to recover.",
                _ =>
                    $"{node} runs Ceph OSDs. Jarvis will set noout, wait for Ceph to recover after the reboot, and clear noout.",
            }
        );
    }
}
