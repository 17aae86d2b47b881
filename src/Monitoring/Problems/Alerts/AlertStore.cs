using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>Stores active and cleared alerts.</summary>
internal sealed class AlertStore(
    AppDb db,
    EventLog events,
    RecordMigration migration,
    LiveClusters clusters,
    TimeProvider time
) : IDisposable
{
    public static Projection<Alert> Projection { get; } = new AlertProjection();

    public EventSourcedStore<Alert> Entries { get; } =
        new(Projection, db, events, migration.RunAsync, clusters, new ProblemStore(db));

    /// <summary>
    /// The active alerts, oldest first. Also empty until the store has loaded: check <see cref="Error"/>.
    /// </summary>
    public IReadOnlyList<Alert> Active => Entries.Open;

    /// <summary>The reason why the store is unavailable, or null if it is available.</summary>
    public string? Error => Entries.Error;

    public void Dispose() => Entries.Dispose();

    public Alert? FindActive(string id) => Active.FirstOrDefault(alert => alert.Id == id);

    /// <summary>Returns an active or cleared alert, or null if it has expired.</summary>
    /// <exception cref="System.Data.Common.DbException">The database cannot be read.</exception>
    public async Task<Alert?> FindAsync(string id, CancellationToken cancellationToken) =>
        FindActive(id) ?? await Entries.FindAsync(id, cancellationToken);

    public string NewId() => Guid.CreateVersion7(time.GetUtcNow()).ToString("N");

    /// <exception cref="EventStoreUnavailableException">The alert could not be stored and was not raised.</exception>
    public Task<Alert> RaiseAsync(Alert alert, CancellationToken cancellationToken) =>
        CreateAndRaiseAsync(() => alert, cancellationToken);

    /// <summary>Raises an alert that depends on the active ones. No other change comes between the two.</summary>
    /// <exception cref="EventStoreUnavailableException">The alert could not be stored and was not raised.</exception>
    public Task<Alert> CreateAndRaiseAsync(Func<Alert> create, CancellationToken cancellationToken) =>
        Entries.AddAsync(
            () =>
            {
                var alert = Entries.Unfiltered.Render(create());
                return (CreateEvent("alert.raised", alert, alert.Summary), alert);
            },
            cancellationToken
        );

    /// <param name="id">The ID of an active alert.</param>
    /// <param name="change">Returns the updated alert. Returning null or an equal record leaves it unchanged.</param>
    /// <param name="actor">The user who makes the change, or null for the monitor.</param>
    /// <param name="cancellationToken">Cancels waiting for the store's lock.</param>
    /// <returns>The updated alert, or null if it is no longer active or was not changed.</returns>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored and was not applied.</exception>
    public Task<Alert?> ChangeAsync(
        string id,
        Func<Alert, Alert?> change,
        string? actor,
        CancellationToken cancellationToken
    ) => ChangeAsync(id, null, change, actor, cancellationToken);

    /// <summary>Changes an alert, with a sentence that describes the change instead of the alert's summary.</summary>
    public Task<Alert?> ChangeAsync(
        string id,
        string? summary,
        Func<Alert, Alert?> change,
        string? actor,
        CancellationToken cancellationToken
    ) =>
        Entries.ChangeAsync(
            id,
            current =>
                change(current) is { } changed
                && Entries.Unfiltered.Render(changed) is var updated
                && updated != current
                    ? (CreateEvent("alert.changed", updated, summary ?? updated.Summary, actor), updated)
                    : null,
            cancellationToken
        );

    /// <summary>
    /// Applies a user's change to the problem of an alert, and reports it in an event of that alert even if the problem has
    /// it already. The alert can have cleared, because its problem stays open as long as its incident.
    /// </summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored and was not applied.</exception>
    public async Task ChangeForUserAsync(
        string id,
        string summary,
        Func<Alert, Alert> change,
        string user,
        CancellationToken cancellationToken
    )
    {
        var changed = await Entries.ChangeAsync(
            id,
            current => (CreateEvent("alert.changed", current, summary, user), change(current)),
            cancellationToken
        );
        if (changed is null && await FindAsync(id, cancellationToken) is { IsOpen: false } cleared)
        {
            await Entries.AddAsync(
                CreateEvent("alert.changed", cleared, summary, user),
                change(cleared),
                cancellationToken
            );
        }
    }

    /// <param name="id">The ID of an active alert.</param>
    /// <param name="summary">One sentence that describes how the problem ended.</param>
    /// <param name="cancellationToken">Cancels waiting for the store's lock.</param>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored, so the alert stays active.</exception>
    public Task<Alert?> ClearAsync(string id, string summary, CancellationToken cancellationToken) =>
        EndAsync(id, summary, null, cancellationToken);

    /// <summary>Ends an alert without a recovery, for one of the <see cref="CloseReasons"/>.</summary>
    /// <exception cref="EventStoreUnavailableException">The change could not be stored, so the alert stays active.</exception>
    public Task<Alert?> CloseAsync(Alert alert, string reason, CancellationToken cancellationToken) =>
        EndAsync(
            alert.Id,
            AlertCatalog.GetClearedSummary(alert with { ClosedReason = reason }),
            reason,
            cancellationToken
        );

    private Task<Alert?> EndAsync(
        string id,
        string summary,
        string? closedReason,
        CancellationToken cancellationToken
    ) =>
        Entries.ChangeAsync(
            id,
            current =>
                (
                    CreateEvent("alert.cleared", current, summary) with
                    {
                        Severity = Severity.Info,
                    },
                    current with
                    {
                        ClearedAt = time.GetUtcNow(),
                        ClosedReason = closedReason,
                    }
                ),
            cancellationToken
        );

    private static NewEvent CreateEvent(string type, Alert alert, string summary, string? actor = null) =>
        new()
        {
            Type = type,
            // A user's acknowledgement or silence is not a new problem.
            Severity = actor is null ? AlertNotifier.ToSeverity(alert.Severity) : Severity.Info,
            Source = actor is null ? Source.Monitor : Source.User,
            Actor = actor,
            Summary = summary,
            Cluster = alert.Cluster,
            Node = alert.Node,
            Target = alert.Target,
            Correlation = alert.Id,
        };
}
