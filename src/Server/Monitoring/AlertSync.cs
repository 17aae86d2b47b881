namespace Jarvis.Server.Monitoring;

/// <summary>Brings alerts in line with what is wrong now. It compares states, so nothing is lost when a look was missed or could not be remembered.</summary>
internal sealed class AlertSync(AlertBook book, Troubles troubles, TimeProvider time)
{
    /// <param name="cluster">Whose.</param>
    /// <param name="kinds">The kinds that were looked at: of these, what is not wrong any more is over.</param>
    /// <param name="wrong">All that is wrong now, each kind and target once.</param>
    /// <param name="cancellationToken">Ends it between two alerts.</param>
    /// <exception cref="NoMemoryException">It could not be remembered; the next look tries again.</exception>
    public async Task SyncAsync(
        string cluster,
        IReadOnlySet<string> kinds,
        IReadOnlyList<Condition> wrong,
        CancellationToken cancellationToken
    )
    {
        var all = book.Active.Where(a => a.Cluster == cluster).ToList();
        var active = all.DistinctBy(a => (a.Kind, a.Target)).ToDictionary(a => (a.Kind, a.Target));
        foreach (var twin in all.Except(active.Values).ToList())
        {
            await book.ClearAsync(twin.Id, "Another alert tells of it.", cancellationToken);
        }

        // What others follow from comes first, so that they can name it.
        foreach (var condition in wrong.OrderBy(c => c.Follows is null ? 0 : 1))
        {
            var cause = condition.Follows is { } key ? active.GetValueOrDefault(key)?.Id : null;
            if (!active.TryGetValue(condition.Key, out var alert))
            {
                var raised = Of(cluster, condition, cause);
                active[condition.Key] = await book.RaiseAsync(
                    raised with
                    {
                        SilencedUntil = await troubles.QuietUntilAsync(raised, cancellationToken),
                    },
                    cancellationToken
                );
            }
            else if (
                alert.Severity != condition.Severity
                || alert.Cause != cause
                || !condition.Moves && alert.Summary != condition.Summary
            )
            {
                await book.ChangeAsync(
                    alert.Id,
                    a =>
                        a with
                        {
                            Severity = condition.Severity,
                            Summary = condition.Summary,
                            Why = condition.Why,
                            Cause = cause,
                            Node = condition.Node,
                        },
                    null,
                    cancellationToken
                );
            }
        }

        var still = wrong.Select(c => c.Key).ToHashSet();
        foreach (
            var over in active
                .Values.Where(a => kinds.Contains(a.Kind) && !still.Contains((a.Kind, a.Target)))
                .OrderBy(a => a.Cause is null ? 1 : 0)
                .ToList()
        )
        {
            await book.ClearAsync(over.Id, EndOf(over), cancellationToken);
        }
    }

    private Alert Of(string cluster, Condition condition, string? cause) =>
        new()
        {
            Id = book.NewId(),
            Kind = condition.Kind,
            Cluster = cluster,
            Target = condition.Target,
            Node = condition.Node,
            Name = condition.Name,
            Severity = condition.Severity,
            Summary = condition.Summary,
            Why = condition.Why,
            RaisedAt = time.GetUtcNow(),
            Cause = cause,
        };

    private static string EndOf(Alert alert) =>
        alert.Kind switch
        {
            Kinds.GuestCrashed or Kinds.GuestPaused or Kinds.GuestDiskError or Kinds.GuestInternalError =>
                $"{alert.Name} runs again, or is meant to be off.",
            Kinds.GuestFlapping => $"{alert.Name} has not crashed for a while.",
            Kinds.GuestMissing or Kinds.NodeMissing => $"{alert.Name} is listed again, or was removed.",
            Kinds.GuestUnreachable or Kinds.NodeSilent => $"{alert.Name} can be seen again.",
            Kinds.NodeOffline => $"{alert.Name} is online again, or is meant to be off.",
            Kinds.QuorumLost => $"{alert.Name} is quorate again.",
            Kinds.Blind => $"{alert.Name} can be read again.",
            _ => $"Over: {alert.Summary}",
        };
}
