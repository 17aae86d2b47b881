using Jarvis.Server.Events;
using Jarvis.Server.Persistence;

namespace Jarvis.Server.Monitoring;

/// <summary>What is being dealt with, and what was.</summary>
internal sealed class IncidentBook(AppDb db, EventLog events, TimeProvider time) : IDisposable
{
    public static Fold<Incident> Fold { get; } = new("incident", MonitoringJson.Default.Incident);

    public Book<Incident> Entries { get; } = new(Fold, db, events);

    /// <summary>Those that are not resolved, oldest first. It is empty too while nothing is known: see <see cref="Trouble"/>.</summary>
    public IReadOnlyList<Incident> Open => Entries.Open;

    /// <summary>Why nothing can be remembered now, in which case nothing may be done either; null when all is well.</summary>
    public string? Trouble => Entries.Trouble;

    public void Dispose() => Entries.Dispose();

    public string NewId() => Guid.CreateVersion7(time.GetUtcNow()).ToString("N");

    /// <exception cref="NoMemoryException">It could not be remembered, and is not opened.</exception>
    public Task<Incident> OpenAsync(Incident incident, CancellationToken cancellationToken) =>
        Entries.AddAsync(Event("incident.opened", incident, incident.Summary, null), incident, cancellationToken);

    /// <param name="id">An open incident.</param>
    /// <param name="type">That of the event: <c>incident.</c> and what became of it.</param>
    /// <param name="summary">One sentence on this step.</param>
    /// <param name="change">What is to be other than it is; null to leave it.</param>
    /// <param name="actor">The person who changes it; null for the monitor.</param>
    /// <param name="cancellationToken">Ends the waiting for one's turn.</param>
    /// <returns>The incident after the change; null when it is not open any more, or was left.</returns>
    /// <exception cref="NoMemoryException">It could not be remembered, and nothing has changed: what was to follow must not be done.</exception>
    public Task<Incident?> ChangeAsync(
        string id,
        string type,
        string summary,
        Func<Incident, Incident?> change,
        string? actor,
        CancellationToken cancellationToken
    ) =>
        Entries.ChangeAsync(
            id,
            now => change(now) is { } after ? (Event(type, after, summary, actor), after) : null,
            cancellationToken
        );

    private static Happening Event(string type, Incident incident, string summary, string? actor) =>
        new()
        {
            Type = type, // Its steps are no troubles of their own.
            Severity =
                type is not ("incident.opened" or "incident.escalated") ? Severity.Info
                : incident.Severity is AlertSeverity.Critical ? Severity.Critical
                : Severity.Warning,
            Source = actor is null ? Source.Monitor : Source.User,
            Actor = actor,
            Summary = summary,
            Cluster = incident.Cluster,
            Node = incident.Node,
            Target = incident.Target,
            Correlation = incident.Id,
        };
}
