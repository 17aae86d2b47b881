using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Stores open and resolved incidents.</summary>
internal sealed class IncidentStore(
    AppDb db,
    EventLog events,
    RecordMigration migration,
    AlertStore alerts,
    LiveClusters clusters,
    TimeProvider time
) : IDisposable
{
    public static Projection<Incident> Projection { get; } = new("incident", MonitoringJson.Default.Incident);

    public EventSourcedStore<Incident> Entries { get; } =
        new(Projection, db, events, migration.RunAsync, clusters, new IncidentSubjects(alerts));

    /// <summary>
    /// The unresolved incidents, oldest first. Also empty until the store has loaded: check <see cref="Error"/>.
    /// </summary>
    public IReadOnlyList<Incident> Open => Entries.Open;

    /// <summary>
    /// The reason why the store is unavailable, or null if it is available. No fix may run while it is unavailable.
    /// </summary>
    public string? Error => Entries.Error;

    public void Dispose() => Entries.Dispose();

    public string NewId() => Guid.CreateVersion7(time.GetUtcNow()).ToString("N");

    /// <exception cref="EventStoreUnavailableException">The incident could not be stored and was not opened.</exception>
    public Task<Incident> OpenAsync(Incident incident, CancellationToken cancellationToken) =>
        Entries.AddAsync(CreateEvent("incident.opened", incident, incident.Summary, null), incident, cancellationToken);

    /// <param name="id">The ID of an open incident.</param>
    /// <param name="type">The event type, which starts with <c>incident.</c>.</param>
    /// <param name="summary">One sentence that describes this step.</param>
    /// <param name="change">Returns the updated incident, or null for no change.</param>
    /// <param name="actor">The user who makes the change, or null for the monitor.</param>
    /// <param name="cancellationToken">Cancels waiting for the store's lock.</param>
    /// <returns>The updated incident, or null if it is no longer open or was not changed.</returns>
    /// <exception cref="EventStoreUnavailableException">
    /// The change could not be stored. The action that depends on it must not run.
    /// </exception>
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
            current =>
                change(current) is { } updated
                    ? (CreateEvent(type, updated, summary, actor), Complete(current, updated))
                    : null,
            cancellationToken
        );

    private Incident Complete(Incident before, Incident after) =>
        IncidentMentions.Update(before, new IncidentSubjects(alerts).Complete(after), clusters.Find(after.Cluster));

    private static NewEvent CreateEvent(string type, Incident incident, string summary, string? actor) =>
        new()
        {
            Type = type,
            Severity = (type, incident.Severity) switch
            {
                // Intermediate steps are informational, not new problems.
                (not ("incident.opened" or "incident.escalated"), _) => Severity.Info,
                (_, AlertSeverity.Critical) => Severity.Critical,
                _ => Severity.Warning,
            },
            Source = actor is null ? Source.Monitor : Source.User,
            Actor = actor,
            Summary = summary,
            Cluster = incident.Cluster,
            Node = incident.Node,
            Target = incident.Target,
            Correlation = incident.Id,
        };
}
