using Jarvis.Integrations.Clusters;
using Microsoft.Extensions.Options;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports the known errors that appear in the journals of nodes.</summary>
[AlertKind(Kind, "has errors in its journal", Cleared = "The journal of {name} has no further errors to report.")]
internal sealed class JournalPatrol(
    ClusterReaders readers,
    ErrorCatalog catalog,
    ErrorExplainer explainer,
    DuplicateFilter duplicates,
    UnknownErrorTracker unknownErrors,
    DeviceNameResolver deviceNames,
    IOptions<KnownErrorsOptions> options,
    TimeProvider time
) : NodeAlertCheck(time)
{
    public const string Kind = "journal-error";

    [Limit("Alerts of a node for one known journal error, such as one for each disk")]
    private const int MaxAlertsPerError = 8;

    /// <summary>An error is over when it has not recurred for this long.</summary>
    [Limit("Time after its last line at which the alert for a journal error ends")]
    public static readonly TimeSpan QuietPeriod = TimeSpan.FromHours(2);

    private readonly Dictionary<string, NodeState> _nodes = new(StringComparer.Ordinal);

    public override TimeSpan Interval => PeriodicChecks.RoutineInterval;

    public override async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    ) => options.Value.Patrol ? await base.EvaluateAsync(context, cancellationToken) : [];

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    )
    {
        var open = context.Previous.Where(condition => condition.Node == node).ToList();
        _nodes.TryAdd(node, new([.. open], Time.GetUtcNow()));
        var state = _nodes[node];
        var previous = state.Digest;
        var digest = await readers
            .For(context.Cluster, CallerScope.Jarvis)
            .CheckAsync(
                ResourceRef.Node(node),
                "journal",
                client => JournalDigest.ReadAsync(client, catalog, node, previous, Time.GetUtcNow()),
                cancellationToken
            );
        if (digest is null)
        {
            return null;
        }

        // Device names change at a boot, so they are resolved when a line is new, and only if it is from this boot.
        var hasBooted =
            context.Cluster.Current.Node(node)?.StartedAt > (previous?.ReadAt ?? digest.ReadAt - QuietPeriod);
        foreach (var (key, sighting) in state.Add(digest).Where(_ => !hasBooted))
        {
            var resolved = await deviceNames.ResolveAsync(context.Cluster, node, sighting.Error, cancellationToken);
            state.Sightings[key] = sighting with { Error = resolved };
        }

        unknownErrors.Add(context.Cluster, node, digest.Unknown);

        var errors = await SelectReportedAsync(context.Cluster, node, state, cancellationToken);
        var hasExpired = digest.ReadAt - state.StartedAt >= QuietPeriod;
        state.Stored.RemoveAll(stored => hasExpired || errors.Exists(error => IsAbout(stored, error)));

        // One error on many disks or processes must neither displace a different error nor end an open alert.
        var listed = errors
            .DistinctBy(error => error.CauseKey)
            .GroupBy(error => error.Id)
            .SelectMany(same =>
                same.OrderByDescending(error => open.Exists(alert => IsAbout(alert, error))).Take(MaxAlertsPerError)
            );
        return [.. listed.Select(error => CreateCondition(node, error)), .. state.Stored];
    }

    /// <summary>An alert of data formats 1 to 3 has no keys, and stands for any error.</summary>
    private static bool IsAbout(AlertCondition condition, ErrorExplanation error) =>
        condition.CauseKeys?.Contains(error.CauseKey) ?? true;

    private async Task<List<ErrorExplanation>> SelectReportedAsync(
        LiveCluster cluster,
        string node,
        NodeState state,
        CancellationToken cancellationToken
    )
    {
        List<ErrorExplanation> reported = [];
        foreach (var (error, firstSeenAt, lastSeenAt) in state.Sightings.Values)
        {
            // The user may have declared the line harmless since.
            if (error.Count < error.MinCount || catalog.IsNoise(error.Line))
            {
                continue;
            }

            if (error.CoveredBy.Count > 0)
            {
                // The other checks get one pass to raise their alert.
                var recent = await duplicates.ListAlertsAsync(cluster.Key, lastSeenAt, cancellationToken);
                var isWaiting = firstSeenAt == state.Digest!.ReadAt && !state.Stored.Exists(c => IsAbout(c, error));
                if (isWaiting || DuplicateFilter.IsCovered(error, node, recent))
                {
                    continue;
                }
            }

            reported.Add(error);
        }

        return [.. reported.OrderByDescending(error => error.Severity).ThenByDescending(error => error.Specificity)];
    }

    private AlertCondition CreateCondition(string node, ErrorExplanation error) =>
        new(
            Kind,
            ResourceRef.Node(node),
            node,
            node,
            error.Severity is ErrorSeverity.Critical ? AlertSeverity.Critical : AlertSeverity.Warning,
            $"The journal of {node} reports: {error.Title}.",
            [new("journal", error.Line), .. Evidence.FromExplanation(error).Select(DeviceNameResolver.AddMentions)]
        )
        {
            Item = error.CauseKey,
            CauseKeys = [error.CauseKey],
            Facts = AlertFacts.Write(
                new KnownErrorFacts(explainer.CreateOffer(error.Fix, null, node))
                {
                    Command = error.CreateCommand(null, node),
                }
            ),
        };

    private sealed record Sighting(ErrorExplanation Error, DateTimeOffset FirstSeenAt, DateTimeOffset LastSeenAt);

    private sealed class NodeState(List<AlertCondition> stored, DateTimeOffset startedAt)
    {
        /// <summary>The alerts from before the server's start. Their lines may be older than the first read.</summary>
        public List<AlertCondition> Stored => stored;

        public DateTimeOffset StartedAt => startedAt;

        public JournalDigest? Digest { get; private set; }

        /// <summary>By cause, which tells two disks with the same error apart.</summary>
        public Dictionary<string, Sighting> Sightings { get; } = new(StringComparer.Ordinal);

        /// <summary>Returns the errors that are new.</summary>
        public List<KeyValuePair<string, Sighting>> Add(JournalDigest digest)
        {
            Digest = digest;
            foreach (var (id, _) in Sightings.Where(s => digest.ReadAt - s.Value.LastSeenAt >= QuietPeriod).ToList())
            {
                Sightings.Remove(id);
            }

            foreach (var error in digest.Known)
            {
                Sightings[error.Summary] = Sightings.TryGetValue(error.Summary, out var earlier)
                    ? new(
                        earlier.Error with
                        {
                            Count = earlier.Error.Count + error.Count,
                        },
                        earlier.FirstSeenAt,
                        digest.ReadAt
                    )
                    : new(error, digest.ReadAt, digest.ReadAt);
            }

            return [.. Sightings.Where(sighting => sighting.Value.FirstSeenAt == digest.ReadAt)];
        }
    }
}
