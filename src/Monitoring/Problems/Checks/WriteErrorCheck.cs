using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The guests that were running on a thin pool while it was full, and when that was last seen.</summary>
internal sealed record WriteErrorFacts(DateTimeOffset FullAt, IReadOnlyList<int> Guests);

/// <summary>
/// Reports the guests that ran on a full thin pool. A file system that met a write error stays read-only after the pool
/// has been extended, so the alert lasts until each guest has been restarted or a user has checked them.
/// </summary>
[AlertKind(
    AlertKinds.WriteErrors,
    "may have had write errors",
    Cleared = "{name} no longer needs a check for write errors."
)]
internal sealed class WriteErrorCheck(ClusterReaders readers, AlertStore alerts, TimeProvider time) : IAlertCheck
{
    private const double Full = 0.9995;
    private const int MaxNames = 5;

    /// <summary>A new cause withdraws an acknowledgement, so one from the time of the full pool does not count as a check.</summary>
    private const string HasSpaceKey = "has-space";

    public TimeSpan Interval => PeriodicChecks.FrequentInterval;

    public async Task<IReadOnlyList<AlertCondition>?> EvaluateAsync(
        AlertCheckContext context,
        CancellationToken cancellationToken
    )
    {
        List<AlertCondition> conditions = [];
        foreach (
            var storage in context.Cluster.Current.View.Storages.Where(s => s is { Type: "lvmthin", Missing: false })
        )
        {
            var earlier = context.Previous.FirstOrDefault(c => c.Target == storage.Ref)?.GetFacts<WriteErrorFacts>();
            if (storage.Total is null)
            {
                var kept = context.Previous.Where(c => c.Target == storage.Ref || c.Parent?.Target == storage.Ref);
                conditions.AddRange(kept.Select(condition => condition with { Measurement = MeasuredItem.Missing }));
                continue;
            }

            var isFull = storage.Total > 0 && storage.Used >= Full * storage.Total;
            var facts = isFull ? await ReadAsync(context.Cluster, storage, earlier, cancellationToken) : earlier;
            if (facts is not null && (isFull || !WasChecked(context.Cluster, storage)))
            {
                conditions.AddRange(CreateConditions(context.Cluster.Current, storage, facts, isFull));
            }
        }

        return conditions;
    }

    private async Task<WriteErrorFacts?> ReadAsync(
        LiveCluster cluster,
        StorageView storage,
        WriteErrorFacts? earlier,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var volumes = await readers
            .For(cluster, CallerScope.Jarvis)
            .TryReadInBackgroundAsync(
                client =>
                    client.GetStorageContentAsync(storage.QueryNode!, storage.Name, null, null, cancellationToken),
                cancellationToken
            );
        var owners = volumes?.Select(volume => volume.VmId ?? 0) ?? earlier?.Guests;
        var running = owners
            ?.Distinct()
            .Where(vmid =>
                cluster.Current.Guest(vmid) is { } guest && guest.Node == storage.Node && guest.MayBeRunning()
            );
        return running is null ? null : new(now, [.. running.Order()]);
    }

    private bool WasChecked(LiveCluster cluster, StorageView storage) =>
        alerts.Active.Any(alert =>
            alert is { Kind: AlertKinds.WriteErrors, AcknowledgedBy: not null }
            && (alert.Cluster, alert.Target) == (cluster.Key, storage.Ref.ToString())
            && alert.CauseKeys?.Contains(HasSpaceKey) is true
        );

    private static IEnumerable<AlertCondition> CreateConditions(
        ClusterSnapshot snapshot,
        StorageView storage,
        WriteErrorFacts facts,
        bool isFull
    )
    {
        var guests = facts
            .Guests.Select(snapshot.Guest)
            .OfType<GuestView>()
            .Where(guest => guest.MayBeRunning() && !(guest.StartedAt > facts.FullAt))
            .ToList();
        if (guests.Count == 0)
        {
            return [];
        }

        var names = LiveText.FormatList(guests.ConvertAll(guest => guest.LiveName), MaxNames);
        var summary = isFull
            ? LiveText.Create($"Writes of {names} can fail, because the thin pool of {storage.Id} is full.")
            : LiveText.Create(
                $"{storage.Id} has space again, but {names} ran while it was full, and can have a read-only or damaged file system."
            );
        var parent = new AlertCondition(
            AlertKinds.WriteErrors,
            storage.Ref,
            storage.Node,
            storage.Id,
            AlertSeverity.Warning,
            summary,
            []
        )
        {
            Facts = AlertFacts.Write(facts with { Guests = guests.ConvertAll(guest => guest.Vmid) }),
            CauseKeys = [isFull ? "full" : HasSpaceKey],
        };
        var cause = isFull ? (AlertKinds.StorageFull, parent.Target) : parent.Key;
        return guests
            .Select(guest => new AlertCondition(
                AlertKinds.WriteErrors,
                guest.Ref,
                guest.Node,
                guest.DisplayName,
                AlertSeverity.Warning,
                $"{guest.LiveName} ran while the thin pool of {storage.Id} was full, and can have a read-only or damaged file system.",
                []
            )
            {
                Parent = cause,
            })
            .Prepend(parent with { Parent = isFull ? cause : null });
    }
}
