using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Nodes;

namespace Jarvis.Maintenance.Updates;

/// <summary>The parts of a rolling update that run apt on the current node.</summary>
internal sealed class RollingUpdatePackageSteps(
    NodeShellService shellService,
    PackageUpgrader upgrader,
    AptRunner apt,
    NodeRebootRunner reboots
)
{
    /// <summary>
    /// Refreshes the package lists and checks the upgrade before any guest moves. Skips a node that has no updates and
    /// needs no reboot.
    /// </summary>
    public async Task PrepareAsync(RollingUpdateSession session, CancellationToken cancellationToken)
    {
        var node = session.Node;
        var choices = session.Update.Choices;
        if (!choices.Upgrade || shellService.GetUpgradeBlocker(session.Cluster, node.Name) is not null)
        {
            return;
        }

        var host = GetHost(session);
        if (node.UpgradeStarted)
        {
            await apt.WaitForEarlierUpgradeAsync(host, session.Run, cancellationToken);
        }

        var pending = await upgrader.PrepareAsync(host, choices.GetUpgradeOptions(), session.Run, cancellationToken);
        var isUntouched = node.MigratedGuests.Count == 0 && !node.UpgradeStarted;
        if (!isUntouched || pending.Steps.Count > 0)
        {
            return;
        }

        // Nothing is installed, but unlike the API, the node's own status knows of a pinned kernel.
        var status = await upgrader.InstallAsync(host, pending, session.Run, cancellationToken);
        var needsReboot = status.NeedsRestart
            ?? (await reboots.ReadKernelsAsync(session.Cluster, node.Name, cancellationToken))?.NeedsReboot;
        if (choices.Reboot && needsReboot is true)
        {
            await session.SaveAsync(node with { NeedsReboot = true });
            return;
        }

        var reason = choices.SecurityOnly ? "The node has no security updates." : "The node has no updates.";
        await session.SaveAsync(
            new RollingUpdateNode
            {
                Name = node.Name,
                State = RollingUpdateNodeState.Skipped,
                Incomplete = status.Incomplete,
                Notes = status.Incomplete ? [.. pending.Remarks] : [reason, .. pending.Remarks],
            }
        );
    }

    public async Task UpgradeAsync(RollingUpdateSession session, CancellationToken cancellationToken)
    {
        var node = session.Node;
        var choices = session.Update.Choices;
        if (!choices.Upgrade)
        {
            return;
        }

        if (shellService.GetUpgradeBlocker(session.Cluster, node.Name) is { } blocker)
        {
            // A blocker without a cause is a simulated node, which has no packages to miss.
            await session.SaveAsync(node with { Omitted = blocker.Cause is not null });
            await session.AddNoteAsync($"Did not upgrade the packages. {blocker.Reason}");
            return;
        }

        // The migrations can have taken hours.
        var host = GetHost(session);
        var pending = await upgrader.PrepareAsync(host, choices.GetUpgradeOptions(), session.Run, cancellationToken);
        if (pending.Steps.Count > 0)
        {
            // If the result is lost, the node counts as needing a reboot.
            await session.SaveAsync(node with { UpgradeStarted = true, NeedsReboot = true });
        }

        var report = await upgrader.InstallAsync(host, pending, session.Run, cancellationToken);
        var needsReboot = node.NeedsReboot || (report.NeedsRestart ?? pending.Steps.Count > 0);
        await session.SaveAsync(session.Node with { NeedsReboot = needsReboot, Incomplete = report.Incomplete });
        await session.AddNoteAsync(
            report.Describe(willReboot: choices.Reboot && (needsReboot || !choices.OnlyIfNeeded))
        );
    }

    private SshAptHost GetHost(RollingUpdateSession session) =>
        upgrader.GetHost(shellService.GetShell(session.Cluster, session.Node.Name));
}
