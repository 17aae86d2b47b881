using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>Reboots a node and verifies the result, also if Jarvis restarts with the node.</summary>
internal sealed class NodeRebootRunner(
    LiveClusters clusters,
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    CephRebootGuard ceph,
    QDeviceRebootGuard qdevice,
    MaintenanceFlagLog flags,
    EventLog events,
    TimeProvider time
)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan NodeOnlineTimeout = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan GuestStartTimeout = TimeSpan.FromMinutes(10);

    public async Task<RebootReport> RebootAsync(
        LiveCluster cluster,
        string node,
        IReadOnlyList<RebootedGuest> guests,
        EarlierWork earlier,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        using var planned = cluster.BeginPlannedReboot(node);
        return await ceph.RunAsync(cluster, node, run, RequestAndWaitAsync, cancellationToken);

        Task<RebootReport> RequestAndWaitAsync(CephBaseline? baseline)
        {
            var reboot = new PendingReboot
            {
                Cluster = cluster.Key,
                Node = node,
                RequestedAt = time.GetUtcNow(),
                Guests = guests,
                Earlier = earlier,
                Ceph = baseline,
                IsInHaMode = flags.IsActive(new(MaintenanceFlag.HaMode, cluster.Key, node, run.AuditId)),
            };
            return KeepAsync(reboot, run, async () =>
            {
                await RequestAsync(cluster, node, run, cancellationToken);
                return await WaitAsync(cluster, reboot, run, cancellationToken);
            });
        }
    }

    /// <summary>Does what is left of a reboot that has stopped Jarvis. The cluster need not be reachable yet.</summary>
    public async Task<RebootReport> ContinueAsync(
        PendingReboot reboot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var cluster = GetCluster(reboot);
        if (reboot.IsInHaMode)
        {
            flags.Adopt(new(MaintenanceFlag.HaMode, cluster.Key, reboot.Node, run.AuditId));
        }

        using var planned = cluster.BeginPlannedReboot(reboot.Node);
        return await ceph.ContinueAsync(
            cluster,
            reboot.Node,
            reboot.Ceph,
            run,
            () => KeepAsync(reboot, run, () => WaitAsync(cluster, reboot, run, cancellationToken)),
            cancellationToken
        );
    }

    public LiveCluster GetCluster(PendingReboot reboot) =>
        clusters.Find(reboot.Cluster) ?? throw new InvalidOperationException($"There is no cluster {reboot.Cluster}.");

    /// <summary>Returns null if the node does not report its kernels.</summary>
    public async Task<KernelVersions?> ReadKernelsAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var packages = await resolver.GetClient(cluster).GetPackageVersionsAsync(node, cancellationToken);
            return KernelVersions.Parse(packages.Select(p => (p.Package, p.CurrentState, p.RunningKernel)));
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }

    private static Task<RebootReport> KeepAsync(PendingReboot reboot, ToolRun run, Func<Task<RebootReport>> work) =>
        OwnNodeRules.MayStopJarvis(run, reboot.Node) ? run.SurviveRestartAsync(reboot.ToJson(), work) : work();

    private async Task RequestAsync(LiveCluster cluster, string node, ToolRun run, CancellationToken cancellationToken)
    {
        try
        {
            await resolver.GetClient(cluster).RebootNodeAsync(node, cancellationToken);
            RecordRequest(cluster, node, run);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            RecordRequest(cluster, node, run);
            throw new OutcomeUnknownException($"It is unknown whether {node} is rebooting: {e.Message}", e);
        }
    }

    private void RecordRequest(LiveCluster cluster, string node, ToolRun run) =>
        events.TryPost(
            new()
            {
                Type = PlannedDowntime.RebootRequestedEvent,
                Severity = Severity.Info,
                Source = Source.System,
                Summary = $"Jarvis requested a reboot of node {node}.",
                Actor = run.Caller.Person,
                Cluster = cluster.Key,
                Node = node,
                Target = ResourceRef.Node(node),
                Correlation = run.AuditId,
            }
        );

    private async Task<RebootReport> WaitAsync(
        LiveCluster cluster,
        PendingReboot reboot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await WaitForBootAsync(cluster, reboot, run, cancellationToken);
            var report = await WaitForGuestsAsync(cluster, reboot, run, cancellationToken);
            if (OwnNodeRules.MayStopJarvis(run, reboot.Node))
            {
                report = report with { Kernel = await VerifyKernelAsync(cluster, reboot, run, cancellationToken) };
            }

            await qdevice.WaitUntilConnectedAsync(cluster, reboot.Node, run, cancellationToken);
            return report;
        }
        catch (OperationCanceledException) when (run.Cancelled)
        {
            throw new OutcomeUnknownException(
                $"The reboot of {reboot.Node} was already requested and cannot be cancelled. Jarvis has stopped tracking it."
            );
        }
    }

    private async Task WaitForBootAsync(
        LiveCluster cluster,
        PendingReboot reboot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var node = reboot.Node;
        var startedAt = time.GetTimestamp();
        run.Progress(run.Checkpoint is null ? $"Shutting down the guests on {node}." : $"Waiting for {node}.");
        var wentDown = false;
        while (
            cluster.Current.Node(node) is not { Status: NodeStatus.Online, StartedAt: { } started }
            || started <= reboot.RequestedAt
        )
        {
            if (!wentDown && cluster.Current.Node(node) is { Status: not NodeStatus.Online })
            {
                wentDown = true;
                run.Progress($"{node} is down.");
            }

            if (time.GetElapsedTime(startedAt) > NodeOnlineTimeout)
            {
                var timeout = Durations.FormatMinutes(NodeOnlineTimeout);
                throw new OutcomeUnknownException(
                    wentDown || cluster.Current.Node(node) is null
                        ? $"{node} went down and is not back online after {timeout}."
                        : $"{node} has not gone down {timeout} after the reboot was requested."
                );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    private async Task<RebootReport> WaitForGuestsAsync(
        LiveCluster cluster,
        PendingReboot reboot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var node = reboot.Node;
        var onlineAt = time.GetUtcNow();
        run.Progress($"{node} is back online. Waiting for its guests to start.");
        await taskRunner.RefreshClusterAsync(cluster, resolver.GetClient(cluster));
        while (ListOff(startsAgain: true).Count > 0 && time.GetUtcNow() - onlineAt <= GuestStartTimeout)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
        }

        var missing = string.Join(", ", ListOff(startsAgain: true));
        if (missing.Length > 0)
        {
            run.Report(Verification.Contradicted($"not running after the reboot of {node}: {missing}"));
            throw new TaskFailedException(
                $"Rebooted {node}, but these guests are not running after {Durations.FormatMinutes(GuestStartTimeout)}: "
                    + $"{missing}."
            );
        }

        run.Report(Verification.Verified($"{node} has booted since the request and is online"));
        return new(
            node,
            Math.Round((onlineAt - reboot.RequestedAt).TotalSeconds),
            [.. reboot.Guests.Where(guest => guest.StartsAgain).Select(guest => guest.DisplayName)],
            ListOff(startsAgain: false)
        );

        List<string> ListOff(bool startsAgain) =>
            [
                .. from guest in reboot.Guests
                where guest.StartsAgain == startsAgain
                where cluster.Current.Guest(guest.Vmid)?.Status is not GuestStatus.Running
                select guest.DisplayName,
            ];
    }

    /// <summary>Returns the running kernel, or null if it cannot be read.</summary>
    private async Task<string?> VerifyKernelAsync(
        LiveCluster cluster,
        PendingReboot reboot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (await ReadKernelsAsync(cluster, reboot.Node, cancellationToken) is not { } kernels)
        {
            run.Report(Verification.Unverifiable($"{reboot.Node} has rebooted, but its kernel could not be read"));
            return null;
        }

        var running = KernelVersions.Format(kernels.Running);
        // Only an upgrade over SSH knows of a pinned kernel.
        var pinned = reboot.Earlier.NextKernel;
        var isExpected = !kernels.NeedsReboot || pinned?.StartsWith($"{running}-", StringComparison.Ordinal) is true;
        run.Report(
            isExpected
                ? Verification.Verified($"{reboot.Node} runs kernel {running}")
                : Verification.Unverifiable(
                    $"{reboot.Node} has rebooted into kernel {running} instead of "
                        + $"{KernelVersions.Format(kernels.Installed)}, which is right only if that kernel is pinned"
                )
        );
        return running;
    }
}
