using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Updates;

/// <summary>Describes the state in which a rolling update has left its cluster, and logs it as an event.</summary>
internal sealed class RollingUpdateReporter(EventLog events, MaintenanceFlagLog flags)
{
    private const int MaxSummaryLength = 400;
    private const int MaxReasonLength = 2500;
    private const string ClearCommand = "ceph osd unset noout";

    /// <summary>Returns the record of a noout flag that one of the update's runs set and did not clear.</summary>
    /// <exception cref="EventLogUnavailableException">The event log cannot be read.</exception>
    public async Task<FlagUse?> FindNooutAsync(
        LiveCluster cluster,
        RollingUpdate update,
        CancellationToken cancellationToken
    ) =>
        (await flags.FindAbandonedAsync(MaintenanceFlag.Noout, cluster, cancellationToken))
            .Select(flag => flag.Use)
            .FirstOrDefault(use => update.AuditIds.Contains(use.RunId));

    /// <summary>Ceph comes first, so that no length limit can cut it off.</summary>
    public async Task<string> DescribeAsync(LiveCluster cluster, RollingUpdate update, string reason)
    {
        var away = update.FindCurrentNode() is { } node
            ? node
                .MigratedGuests.Select(cluster.Current.Guest)
                .OfType<GuestView>()
                .Where(g => !g.Missing && g.Node != node.Name)
                .Select(g => $"{g.DisplayName} on {g.Node}")
                .ToList()
            : [];
        string?[] sentences =
        [
            await DescribeNooutAsync(cluster, update),
            ShortText.Truncate(reason, MaxReasonLength),
            List("Updated", GetDone(n => n.UpgradeStarted)),
            List("Only rebooted", GetDone(n => !n.UpgradeStarted && n.RebootRequestedAt is not null)),
            List("Unchanged", GetDone(n => !n.UpgradeStarted && n.RebootRequestedAt is null)),
            List("Reboot pending", GetDone(n => n.NeedsReboot && n.RebootRequestedAt is null)),
            List("Not finished", GetNames(RollingUpdateNodeState.InProgress)),
            List("Not started", GetNames(RollingUpdateNodeState.Pending)),
            List("Skipped", GetNames(RollingUpdateNodeState.Skipped)),
            List("Guests on other nodes", away),
        ];
        return string.Join(' ', sentences.OfType<string>());

        List<string> GetDone(Func<RollingUpdateNode, bool> condition) =>
            [.. update.Nodes.Where(n => n.State is RollingUpdateNodeState.Done && condition(n)).Select(n => n.Name)];

        List<string> GetNames(RollingUpdateNodeState state) =>
            [.. update.Nodes.Where(n => n.State == state).Select(n => n.Name)];

        static string? List(string label, List<string> items) =>
            items.Count == 0 ? null : $"{label}: {string.Join(", ", items)}.";
    }

    /// <param name="update">The update that has ended.</param>
    /// <param name="isNotified">Whether the gate notifies of the result, as it does after a restart of Jarvis.</param>
    public void Publish(RollingUpdate update, bool isNotified = false) =>
        events.TryPost(
            new()
            {
                Type = $"rolling-update.{update.State.ToString().ToLowerInvariant()}",
                Severity = NeedsAttention(update) && !isNotified ? Severity.Warning : Severity.Info,
                Source = Source.System,
                Summary = ShortText.Truncate($"Rolling update of {update.Cluster}: {update.Message}", MaxSummaryLength),
                Cluster = update.Cluster,
                Correlation = update.AuditIds[^1],
            }
        );

    private static bool NeedsAttention(RollingUpdate update) =>
        update.State is RollingUpdateState.Completed
            ? update.Nodes.Any(node => node.Incomplete || node.Omitted)
            : update.State is not RollingUpdateState.Paused;

    private async Task<string?> DescribeNooutAsync(LiveCluster cluster, RollingUpdate update)
    {
        try
        {
            return await FindNooutAsync(cluster, update, CancellationToken.None) is null
                ? null
                : $"Ceph's noout flag may still be set. Resume the update, or run \"{ClearCommand}\" on a node.";
        }
        catch (EventLogUnavailableException)
        {
            return "If the cluster runs Ceph, check that the noout flag is not set.";
        }
    }
}
