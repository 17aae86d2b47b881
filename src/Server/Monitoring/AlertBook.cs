using Jarvis.Server.Events;
using Jarvis.Server.Persistence;

namespace Jarvis.Server.Monitoring;

/// <summary>What is wrong now, and what was.</summary>
internal sealed class AlertBook(AppDb db, EventLog events, TimeProvider time) : IDisposable
{
    public static Fold<Alert> Fold { get; } = new("alert", MonitoringJson.Default.Alert);

    public Book<Alert> Entries { get; } = new(Fold, db, events);

    /// <summary>All that is wrong now, oldest first. It is empty too while nothing is known: see <see cref="Trouble"/>.</summary>
    public IReadOnlyList<Alert> Active => Entries.Open;

    /// <summary>Why nothing can be remembered now; null when all is well.</summary>
    public string? Trouble => Entries.Trouble;

    public void Dispose() => Entries.Dispose();

    public string NewId() => Guid.CreateVersion7(time.GetUtcNow()).ToString("N");

    /// <exception cref="NoMemoryException">It could not be remembered, and is not raised.</exception>
    public Task<Alert> RaiseAsync(Alert alert, CancellationToken cancellationToken) =>
        Entries.AddAsync(Event("alert.raised", alert, alert.Summary), alert, cancellationToken);

    /// <param name="id">An active alert.</param>
    /// <param name="change">What is to be other than it is; the same record, or null, to leave it.</param>
    /// <param name="actor">The person who changes it; null for the monitor.</param>
    /// <param name="cancellationToken">Ends the waiting for one's turn.</param>
    /// <returns>The alert after the change; null when it is not active any more, or was left.</returns>
    /// <exception cref="NoMemoryException">It could not be remembered, and nothing has changed.</exception>
    public Task<Alert?> ChangeAsync(
        string id,
        Func<Alert, Alert?> change,
        string? actor,
        CancellationToken cancellationToken
    ) =>
        Entries.ChangeAsync(
            id,
            now =>
                change(now) is { } after && after != now
                    ? (Event("alert.changed", after, after.Summary, actor), after)
                    : null,
            cancellationToken
        );

    /// <param name="id">An active alert.</param>
    /// <param name="summary">One sentence on how it ended.</param>
    /// <param name="cancellationToken">Ends the waiting for one's turn.</param>
    /// <exception cref="NoMemoryException">It could not be remembered, and stays active.</exception>
    public Task<Alert?> ClearAsync(string id, string summary, CancellationToken cancellationToken) =>
        Entries.ChangeAsync(
            id,
            now =>
                (
                    Event("alert.cleared", now, summary) with
                    {
                        Severity = Severity.Info,
                    },
                    now with
                    {
                        ClearedAt = time.GetUtcNow(),
                    }
                ),
            cancellationToken
        );

    private static Happening Event(string type, Alert alert, string summary, string? actor = null) =>
        new()
        {
            Type = type,
            Severity = alert.Severity is AlertSeverity.Critical ? Severity.Critical : Severity.Warning,
            Source = actor is null ? Source.Monitor : Source.User,
            Actor = actor,
            Summary = summary,
            Cluster = alert.Cluster,
            Node = alert.Node,
            Target = alert.Target,
            Correlation = alert.Id,
        };
}
