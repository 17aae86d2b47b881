using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Data.Sqlite;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Appends one event in the current form for each alert and incident of an earlier data format. The old events stay,
/// because the hash chain covers them. A record's content shows its format, so an interrupted migration continues, and
/// a restored event log is migrated too.
/// </summary>
internal sealed class RecordMigration(AppDb db, EventLog events) : IDisposable
{
    private readonly SemaphoreSlim _lock = new(1, 1);
    private bool _isDone;

    /// <exception cref="System.Data.Common.DbException">The database is unavailable.</exception>
    /// <exception cref="EventLogUnavailableException">The event log is unavailable.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            if (!_isDone)
            {
                await MigrateAsync(cancellationToken);
                _isDone = true;
            }
        }
        finally
        {
            _lock.Release();
        }
    }

    public void Dispose() => _lock.Dispose();

    private async Task MigrateAsync(CancellationToken cancellationToken)
    {
        await AddProblemsAsync(cancellationToken);
        var storedAlerts = await ReadAsync(AlertStore.Projection, cancellationToken);
        var alerts = storedAlerts.ToDictionary(
            stored => stored.Record.Id,
            stored => OldAlertConverter.Convert(stored.Record, stored.Json)
        );
        List<Incident> incidents = [];
        HashSet<string> seenAlerts = [];
        foreach (var (incident, json) in await ReadAsync(IncidentStore.Projection, cancellationToken))
        {
            var isNewest = seenAlerts.Add(incident.Alerts[0]);
            if (!OldIncidentConverter.IsOld(json))
            {
                if (OldIncidentConverter.AddMentions(incident) is var converted && converted != incident)
                {
                    incidents.Add(converted);
                }

                continue;
            }

            var alert = alerts.GetValueOrDefault(incident.Alerts[0]);
            incidents.Add(OldIncidentConverter.Convert(incident, json, alert));

            // An alert that has outlasted its incident holds what users have set since.
            if (alert is not null && isNewest && (incident.IsOpen || !alert.IsOpen))
            {
                alerts[alert.Id] = OldIncidentConverter.MoveAttention(json, alert);
            }
        }

        // The alerts come first, because they receive what the incidents lose. A problem follows its newest alert.
        storedAlerts.Reverse();
        foreach (var (alert, _) in storedAlerts.Where(stored => alerts[stored.Record.Id] != stored.Record))
        {
            await AppendAsync(AlertStore.Projection, alerts[alert.Id], cancellationToken);
        }

        foreach (var incident in incidents)
        {
            await AppendAsync(IncidentStore.Projection, incident, cancellationToken);
        }
    }

    /// <summary>Formats 1 to 5 store no problems. One transaction creates them all from the open alerts.</summary>
    private async Task AddProblemsAsync(CancellationToken cancellationToken)
    {
        if ((await db.ReadAsync(ListAlertsWithoutProblems, cancellationToken)).Count == 0)
        {
            return;
        }

        await db.WriteAsync(
            connection =>
            {
                foreach (var row in ListAlertsWithoutProblems(connection))
                {
                    if (AlertStore.Projection.TryParse(row.Data) is { } alert)
                    {
                        ProblemStore.Save(connection, row.EventId, null, alert);
                    }
                }
            },
            cancellationToken
        );
    }

    private static List<ProjectedRow> ListAlertsWithoutProblems(SqliteConnection connection) =>
        ProjectionTable.ListOpen(connection, ProblemStore.Family).Count == 0
            ? ProjectionTable.ListOpen(connection, AlertStore.Projection.Family)
            : [];

    private async Task<List<(T Record, JsonElement Json)>> ReadAsync<T>(
        Projection<T> projection,
        CancellationToken cancellationToken
    )
        where T : class, IProjectedEntry<T>
    {
        await projection.CatchUpAsync(db, events, cancellationToken);
        var rows = await db.ReadAsync(
            connection => ProjectionTable.List(connection, projection.Family, null, null, null, int.MaxValue),
            cancellationToken
        );
        return
        [
            .. from data in rows
            let parsed = projection.TryParse(data)
            where parsed is not null
            select (parsed, JsonElement.Parse(data)),
        ];
    }

    /// <summary>The event has no target, because a later guest with the same VMID can be in another user's scope.</summary>
    private async Task AppendAsync<T>(Projection<T> projection, T entry, CancellationToken cancellationToken)
        where T : class, IProjectedEntry<T> =>
        await events.AppendAsync(
            new()
            {
                Type = projection.MigratedType,
                Severity = Severity.Info,
                Source = Source.System,
                Summary = $"Converted to the current data format: {entry.Summary}",
                Data = projection.Serialize(entry),
            },
            cancellationToken
        );
}
