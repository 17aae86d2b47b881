using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>One health check of a cluster, to which each <see cref="IHealthScanStep"/> adds its results.</summary>
internal sealed class HealthScan(LiveCluster cluster, MetricHistory history, TimeProvider time)
{
    public const string UpdatesKind = "updates";

    /// <summary>
    /// A snapshot is meant for the days after a change. Data that is overwritten later takes up space twice.
    /// </summary>
    public static readonly TimeSpan OldSnapshotAge = TimeSpan.FromDays(30);

    private static readonly TimeSpan HistoryWindow = TimeSpan.FromDays(14);

    public List<Recommendation> Recommendations { get; } = [];

    /// <summary>The checks that could be run. Existing recommendations of other checks stay unchanged.</summary>
    public HashSet<(string Kind, string Target)> Checked { get; } = [];

    /// <summary>The nodes whose repositories are known to supply all updates.</summary>
    public HashSet<string> SuppliedNodes { get; } = [];

    public List<UnreadAuditData> Unread { get; } = [];

    /// <summary>Whether the token sees every guest. Otherwise a guest that is not listed may still exist.</summary>
    public bool SeesAllGuests { get; set; }

    public LiveCluster Cluster => cluster;

    public DateTimeOffset StartedAt { get; } = time.GetUtcNow();

    /// <summary>Returns null if there is too little history.</summary>
    public async Task<HistorySeries?> ReadHistoryAsync(
        string target,
        IReadOnlyList<Metric> metrics,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var series = await history.ReadAsync(
                cluster.Key,
                target,
                metrics,
                StartedAt - HistoryWindow,
                StartedAt,
                400,
                cancellationToken
            );
            return series.FirstKnownTime is { } from && StartedAt - from >= HistoryWindow / 2 ? series : null;
        }
        catch (HistoryUnavailableException)
        {
            return null;
        }
    }

    public void AddRecommendation(
        string kind,
        string target,
        string summary,
        IReadOnlyList<Evidence> evidence,
        ProposedCall? proposal = null
    )
    {
        List<AlertItem> items = [.. evidence.Select(item => item.Item).OfType<AlertItem>()];
        var remedies = Remedy.Resolve(kind, RemedyValues.Create(cluster.Current.View, target, items));
        Recommendations.Add(
            new()
            {
                Id = Guid.CreateVersion7(time.GetUtcNow()).ToString("N"),
                Kind = kind,
                Cluster = cluster.Key,
                Target = target,
                Rank = RecommendationKind.All[kind].Rank,
                Summary = summary,
                Evidence = [.. evidence.Select(item => item with { Item = null })],
                Proposal = proposal ?? (remedies.Offers is [var offer, ..] ? offer : null),
                Commands = remedies.Commands,
                State = RecommendationState.New,
                FoundAt = time.GetUtcNow(),
            }
        );
    }

    public IEnumerable<GuestView> GetGuests() => cluster.Current.View.Guests.Where(g => !g.Template && !g.Missing);

    /// <summary>Creates the tool call that deletes a snapshot.</summary>
    public static ProposedCall CreateSnapshotDeletion(GuestView guest, string snapshot) =>
        new(
            "delete_snapshot",
            new System.Text.Json.Nodes.JsonObject { ["guest"] = guest.Vmid, ["name"] = snapshot }.ToJsonString(),
            $"Delete the snapshot {snapshot} of {guest.DisplayName}"
        );

    public static string CreateGuestArguments(GuestView guest) =>
        string.Create(CultureInfo.InvariantCulture, $$"""{"guest":{{guest.Vmid}}}""");
}
