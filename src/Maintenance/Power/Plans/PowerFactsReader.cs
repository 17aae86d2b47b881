using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Power;

/// <summary>Derives the facts for <see cref="PowerPlanPolicy"/> from the poller's state.</summary>
internal static class PowerFactsReader
{
    /// <summary>A node that is still up this long after the request to power off gets another one.</summary>
    private static readonly TimeSpan RepeatAfter = TimeSpan.FromSeconds(90);

    public static PowerFacts Read(
        LiveCluster cluster,
        PowerSequence? sequence,
        PowerPlanSettings settings,
        DateTimeOffset now
    )
    {
        // After a failed poll, the state still shows the last nodes as online.
        var view = cluster.Current.View;
        var online = view
            .Nodes.Where(node => view.Header.Error is null && !node.Missing && node.Status is not NodeStatus.Offline)
            .Select(node => (node.StartedAt, Saved: sequence?.Nodes.FirstOrDefault(saved => saved.Name == node.Name)))
            .ToList();

        // A node also boots without a request to power off, if the battery ran out during the shutdown.
        var hasReturned = online.Exists(node =>
            node.StartedAt > (node.Saved?.PowerOffRequestedAt ?? sequence?.UpdatedAt)
        );
        return new(sequence)
        {
            HasRunningNode =
                hasReturned
                || online.Exists(node => node.Saved?.PowerOffRequestedAt is not { } at || now - at > RepeatAfter),
            HasReturnedNode = hasReturned,
            BootedAt = hasReturned ? online.Max(node => node.StartedAt) : online.Min(node => node.StartedAt),
            IsUptimeUnknown = online.TrueForAll(node => node.StartedAt is null),
            HasFoundNode = online.Exists(node => node.Saved is { IsMissing: true }),
            HasRunningEarlyGuest = FindRunningEarlyGuests(cluster, settings).Count > 0,
        };
    }

    public static List<GuestView> FindRunningEarlyGuests(LiveCluster cluster, PowerPlanSettings settings) =>
        [
            .. (settings.EarlyGuests ?? [])
                .Distinct()
                .Select(cluster.Current.Guest)
                .OfType<GuestView>()
                .Where(guest => guest is { Missing: false, Status: GuestStatus.Running or GuestStatus.Paused }),
        ];
}
