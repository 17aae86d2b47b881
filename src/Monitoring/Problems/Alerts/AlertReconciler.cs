using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Raises, updates and clears alerts to match the current conditions. It compares states, so a missed evaluation or a
/// failed write loses nothing.
/// </summary>
internal sealed class AlertReconciler(
    AlertStore alerts,
    LiveClusters clusters,
    IAlertSilencePolicy silencePolicy,
    MonitorSettingsStore settings,
    TimeProvider time
)
{
    private const int MaxRecentAlerts = 200;

    /// <summary>When a target was deleted. A later one with its ID continues neither its problems nor their silences.</summary>
    private readonly ConcurrentDictionary<(string Cluster, string Target), DateTimeOffset> _deletedAt = new();

    /// <exception cref="EventStoreUnavailableException">A change could not be stored.</exception>
    public async Task CloseDeletedGuestAsync(string cluster, string target, CancellationToken cancellationToken)
    {
        _deletedAt[(cluster, target)] = time.GetUtcNow();
        foreach (var alert in alerts.Active.Where(a => a.Cluster == cluster && a.Target == target).ToList())
        {
            await alerts.CloseAsync(alert, CloseReasons.Deleted, cancellationToken);
        }
    }

    /// <summary>Ends the alerts of guests that Proxmox has stopped listing, without waiting for their checks to run.</summary>
    /// <exception cref="EventStoreUnavailableException">A change could not be stored.</exception>
    public async Task CloseUnlistedGuestsAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        foreach (var alert in alerts.Active.Where(a => a.Cluster == cluster.Key))
        {
            if (
                alert.Resource.Vmid is { } vmid
                && cluster.Current.Guest(vmid) is null
                && cluster.Ledger.Find(vmid)?.Last.GoneAt > alert.RaisedAt
            )
            {
                await alerts.CloseAsync(alert, CloseReasons.Unmonitored, cancellationToken);
            }
        }
    }

    /// <param name="cluster">The cluster key.</param>
    /// <param name="kinds">
    /// The alert kinds that were evaluated. Alerts of these kinds are cleared if they have no condition, unless their
    /// node is offline or reports nothing.
    /// </param>
    /// <param name="conditions">The current conditions, one per kind, target and item.</param>
    /// <param name="cancellationToken">Cancels between two alerts.</param>
    /// <exception cref="EventStoreUnavailableException">A change could not be stored. The next evaluation retries it.</exception>
    public async Task ReconcileAsync(
        string cluster,
        IReadOnlySet<string> kinds,
        IReadOnlyList<AlertCondition> conditions,
        CancellationToken cancellationToken
    )
    {
        var clusterAlerts = alerts.Active.Where(a => a.Cluster == cluster).ToList();
        var active = clusterAlerts.DistinctBy(a => a.Identity).ToDictionary(a => a.Identity);
        foreach (var duplicate in clusterAlerts.Except(active.Values).ToList())
        {
            await alerts.CloseAsync(duplicate, CloseReasons.Duplicate, cancellationToken);
        }

        var outages = active.Values.Where(a => ProblemKind.Get(a.Kind).IsNodeOutage).ToList();
        var currentKeys = conditions.Select(c => c.Key).ToHashSet();
        var alertsById = active.Values.ToDictionary(a => a.Id, StringComparer.Ordinal);
        IReadOnlyList<Alert>? cleared = null;
        var children = conditions.Where(c => c.Parent is not null).ToLookup(c => c.Parent);
        var guests = new GuestResolver(clusters.Find(cluster), time.GetUtcNow()) { IsRecordOpen = true };
        var successors = OldCombinedAlerts.Split(active, conditions);

        // Parent conditions come first, so that dependent alerts can refer to their IDs.
        foreach (var condition in conditions.OrderBy(c => c.Parent is null ? 0 : 1))
        {
            var thresholds = condition.Basis?.ComputeDigest(cluster, condition);
            var alert = active.GetValueOrDefault(condition.Identity);
            var cause = condition.Parent is var (parentKind, parentTarget)
                ? active.GetValueOrDefault(new(parentKind, parentTarget))?.Id
                : condition.ExternalCause ?? FindOutage(condition, alert, outages)?.Id;
            if (alert is null && successors.TryGetValue(condition.Identity, out var combined))
            {
                var successor = CreateAlert(cluster, condition, cause) with
                {
                    ProblemId = combined.ProblemId,
                    RaisedAt = combined.RaisedAt,
                    ThresholdDigest = thresholds,
                };
                active[condition.Identity] = await alerts.RaiseAsync(
                    Attention.From(combined).ApplyTo(successor with { SilencedUntil = combined.SilencedUntil }),
                    cancellationToken
                );
            }
            else if (alert is null && condition.Measurement is MeasuredItem.Current)
            {
                cleared ??= await ListClearedAsync(cluster, cancellationToken);
                var created = CreateAlert(cluster, condition, cause);
                var members = children[condition.Key];
                created = ProblemLinker.Adopt(created, members.Select(c => active.GetValueOrDefault(c.Identity))) with
                {
                    ThresholdDigest = thresholds,
                    SilencedUntil = await GetSilenceAsync(created, members, cancellationToken),
                };
                active[condition.Identity] = await RaiseAsync(created, cleared, cancellationToken);
            }
            else if (
                alert is not null
                && (
                    alert.Cause != cause
                    || thresholds is not null && thresholds != alert.ThresholdDigest
                    || HasChanged(alert, condition, guests)
                )
            )
            {
                var endingParent =
                    alertsById.GetValueOrDefault(alert.Cause ?? "") is { } parent
                    && !currentKeys.Contains((parent.Kind, parent.Target))
                        ? parent
                        : null;
                var silence = await ShortenSilenceAsync(alert, condition, children[condition.Key], cancellationToken);
                await alerts.ChangeAsync(
                    alert.Id,
                    a =>
                        (
                            a.Cause is not null && cause is null
                                ? ProblemLinker.Release(
                                    RenewAttention(a, condition),
                                    endingParent,
                                    alerts.Active,
                                    time.GetUtcNow()
                                )
                                : RenewAttention(ApplySilence(a, alert, silence), condition)
                        ) with
                        {
                            Item = condition.Item,
                            Severity = condition.Severity,
                            LiveSummary = condition.LiveSummary,
                            Evidence = condition.Evidence,
                            Facts = KnownErrorFacts.RemoveOffer(condition.Facts),
                            Offer = condition.Offer,
                            CauseKeys = condition.CauseKeys,
                            ThresholdDigest = thresholds ?? a.ThresholdDigest,
                            Cause = cause,
                            Node = condition.Node,
                        },
                    null,
                    cancellationToken
                );
            }
        }

        var measurements = conditions.ToLookup(c => c.Identity, c => (MeasuredItem?)c.Measurement);
        var evaluated = active.Where(entry => kinds.Contains(entry.Key.Kind));
        foreach (var (identity, alert) in evaluated.OrderBy(entry => entry.Value.Cause is null ? 1 : 0))
        {
            var measurement = FindGap(alert) ?? measurements[identity].FirstOrDefault();
            await (
                measurement is null
                    ? EndAsync(alert, conditions, cancellationToken)
                    : MarkAsync(alert, measurement.Value, cancellationToken)
            );
        }
    }

    /// <summary>A check repeats its last result until it runs again, so its text can have earlier names of guests.</summary>
    private static bool HasChanged(Alert alert, AlertCondition condition, GuestResolver guests) =>
        alert.Severity != condition.Severity
        || alert.Item != condition.Item
        || condition.AddsCauseTo(alert)
        || alert.CauseKeys is null && condition.CauseKeys is not null
        || !condition.HasVolatileSummary && alert.Summary != condition.LiveSummary.Render(guests).Text
        || HasNewAdvice(alert, condition)
        || HasOtherFileSystems(alert, condition)
        || alert.Kind is AlertKinds.MassCrash
            && !alert.Evidence.SequenceEqual(condition.Evidence.Select(item => item.Render(guests)))
        || Evidence.FindTaskId(alert.Evidence) != Evidence.FindTaskId(condition.Evidence);

    private async Task EndAsync(
        Alert alert,
        IReadOnlyList<AlertCondition> conditions,
        CancellationToken cancellationToken
    )
    {
        var hasOtherCondition = conditions.Any(condition => condition.Target == alert.Target);
        var reason = CloseReasons.Find(alert, clusters.Find(alert.Cluster)?.Current, hasOtherCondition)
            ?? ThresholdBasis.FindCloseReason(alert, await settings.ReadAsync(cancellationToken));
        var isPartial = conditions.Any(condition => condition.Key == (alert.Kind, alert.Target));
        var summary = isPartial ? $"Cleared: {alert.Summary}" : AlertCatalog.GetClearedSummary(alert);
        await (
            reason is null
                ? alerts.ClearAsync(alert.Id, summary, cancellationToken)
                : alerts.CloseAsync(alert, reason, cancellationToken)
        );
    }

    /// <summary>The steps to repair a pool follow its state, and the advice in a power cut follows the power plan.</summary>
    private static bool HasNewAdvice(Alert alert, AlertCondition condition) =>
        (alert.Kind is AlertKinds.PoolHealth or AlertKinds.DiskHealth || alert.Cluster == Alert.UpsCluster)
        && Evidence.Find(condition.Evidence, EvidenceKind.Advice) != Evidence.Find(alert.Evidence, EvidenceKind.Advice);

    /// <summary>A file system that has recovered or been ignored must leave the alert and its fixes.</summary>
    private static bool HasOtherFileSystems(Alert alert, AlertCondition condition) =>
        alert.Kind is AlertKinds.DiskForecast
        && condition.GetFacts<ItemFacts>()?.Items is { } items
        && !items
            .Select(item => item.Name)
            .ToHashSet()
            .SetEquals(alert.GetFacts<ItemFacts>()?.Items?.Select(item => item.Name) ?? []);

    private static Alert RenewAttention(Alert alert, AlertCondition condition) =>
        condition.AddsCauseTo(alert) ? new Attention().ApplyTo(alert) : alert;

    /// <summary>What goes wrong on a node while it is down is part of that outage. An earlier alert has its own cause.</summary>
    private static Alert? FindOutage(AlertCondition condition, Alert? existing, List<Alert> outages) =>
        ClusterStateTracker.Kinds.Contains(condition.Kind)
            ? null
            : outages.Find(outage =>
                outage.Node == condition.Node && (existing is null || existing.Cause == outage.Id)
            );

    /// <summary>A mass crash stands for its guests, so it has the shortest of their silences.</summary>
    private async Task<DateTimeOffset?> GetSilenceAsync(
        Alert alert,
        IEnumerable<AlertCondition> members,
        CancellationToken cancellationToken
    )
    {
        if (alert.Kind is not AlertKinds.MassCrash)
        {
            return await silencePolicy.GetSilencedUntilAsync(alert, cancellationToken);
        }

        DateTimeOffset? shortest = null;
        foreach (var member in members)
        {
            var until = await silencePolicy.GetSilencedUntilAsync(
                CreateAlert(alert.Cluster, member, alert.Id),
                cancellationToken
            );
            // A limited silence waits for an automatic restart, which only a proven crash gets.
            var isProven = member.GetFacts<GuestStopFacts>()?.ProofOfCrash is not null;
            if (until is null || (until < DateTimeOffset.MaxValue && !isProven))
            {
                return null;
            }

            shortest = shortest < until ? shortest : until;
        }

        return shortest;
    }

    /// <summary>A guest that joins a mass crash may have a shorter silence than the others. A user's silence stays.</summary>
    private async Task<DateTimeOffset?> ShortenSilenceAsync(
        Alert alert,
        AlertCondition condition,
        IEnumerable<AlertCondition> members,
        CancellationToken cancellationToken
    )
    {
        if (
            alert is not { Kind: AlertKinds.MassCrash, SilencedBy: null, SilencedUntil: not null }
            || alert.Summary == condition.Summary
        )
        {
            return alert.SilencedUntil;
        }

        var until = await GetSilenceAsync(alert, members, cancellationToken);
        return until > alert.SilencedUntil ? alert.SilencedUntil : until;
    }

    /// <summary>A user may have changed the silence since the alert was read.</summary>
    private static Alert ApplySilence(Alert current, Alert read, DateTimeOffset? until) =>
        current.SilencedUntil == read.SilencedUntil ? current with { SilencedUntil = until } : current;

    /// <summary>Checks run in parallel, and their alerts must find each other, so the store's lock covers the linking.</summary>
    private Task<Alert> RaiseAsync(Alert alert, IReadOnlyList<Alert> cleared, CancellationToken cancellationToken) =>
        alerts.CreateAndRaiseAsync(
            () =>
                alert.Cause is null
                    ? ProblemLinker.Link(alert, [.. alerts.Active.Where(a => a.Cluster == alert.Cluster)], cleared)
                    : alert,
            cancellationToken
        );

    private async Task<IReadOnlyList<Alert>> ListClearedAsync(string cluster, CancellationToken cancellationToken)
    {
        try
        {
            var cleared = await alerts.Entries.ListAsync(cluster, false, null, MaxRecentAlerts, cancellationToken);
            return
            [
                .. cleared.Where(a =>
                    !a.IsOfEarlierGuest && a.RaisedAt > _deletedAt.GetValueOrDefault((cluster, a.Target))
                ),
            ];
        }
        catch (DbException)
        {
            // The alert must still be raised. It then starts a new problem.
            return [];
        }
    }

    /// <summary>
    /// A node that is offline or has stale statistics yields no conditions, which is not a recovery. The state tracker handles
    /// such a node itself, and what an outage has caused ends with it.
    /// </summary>
    private MeasuredItem? FindGap(Alert alert) =>
        MeasurementGaps.FindSilentNode(alert, clusters.Find(alert.Cluster)?.Current) switch
        {
            _ when ClusterStateTracker.Kinds.Contains(alert.Kind) => null,
            not null when alert.Cause is null => MeasuredItem.Missing,
            { Status: NodeStatus.Unknown } => MeasuredItem.Pending,
            _ => null,
        };

    private async Task MarkAsync(Alert alert, MeasuredItem measurement, CancellationToken cancellationToken)
    {
        var marked = alert with { IsNotChecked = measurement is MeasuredItem.Missing };
        if (measurement is MeasuredItem.Pending || marked.IsNotChecked == alert.IsNotChecked)
        {
            return;
        }

        var summary = marked.IsNotChecked
            ? $"Not checked: {MeasurementGaps.Describe(marked, clusters.Find(alert.Cluster)?.Current)} The problem stays open."
            : "Checked again. The problem is still there.";
        await alerts.ChangeAsync(
            alert.Id,
            summary,
            a => a with { IsNotChecked = marked.IsNotChecked },
            null,
            cancellationToken
        );
    }

    private Alert CreateAlert(string cluster, AlertCondition condition, string? cause) =>
        new()
        {
            Id = alerts.NewId(),
            Kind = condition.Kind,
            Cluster = cluster,
            Target = condition.Target,
            Node = condition.Node,
            Item = condition.Item,
            Name = condition.Name,
            Severity = condition.Severity,
            Summary = condition.Summary,
            Mentions = condition.LiveSummary.Mentions,
            Offer = condition.Offer,
            Evidence = condition.Evidence,
            Facts = KnownErrorFacts.RemoveOffer(condition.Facts),
            CauseKeys = condition.CauseKeys,
            RaisedAt = time.GetUtcNow(),
            Cause = cause,
        };
}
