using System.Collections.Immutable;
using System.Text.Json;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Stores the open problems, and lets their alerts show the acknowledgement and the silence. The events of alerts change
/// them, so one write covers both. A problem that has ended is read from the last events of its alerts.
/// </summary>
internal sealed class ProblemStore(AppDb db) : IRecordOwner<Alert>
{
    public const string Family = "problem";

    private volatile ImmutableDictionary<string, ProblemRecord> _open = ImmutableDictionary<
        string,
        ProblemRecord
    >.Empty;

    public object Version => _open;

    /// <summary>Applies an event of an alert to the rows.</summary>
    public static void Save(SqliteConnection connection, long eventId, Alert? previous, Alert alert)
    {
        foreach (var problem in ProblemRecord.Apply(previous, alert, Find).ToList())
        {
            if (problem.Alerts.Count == 0)
            {
                ProjectionTable.Delete(connection, Family, problem.Id);
                continue;
            }

            var data = JsonSerializer.Serialize(problem, MonitoringJson.Default.ProblemRecord);
            ProjectionTable.Upsert(connection, Family, new(problem.Id, alert.Cluster, IsOpen: true, eventId, data));
        }

        ProblemRecord? Find(string id) => ProjectionTable.Find(connection, Family, id) is { } row ? Parse(row) : null;
    }

    public Alert Complete(Alert entry) =>
        _open.GetValueOrDefault(entry.ProblemId)?.Attention.GetValueOrDefault(entry.Target)?.ApplyTo(entry) ?? entry;

    public void OnWritten(Alert? previous, Alert entry)
    {
        var open = _open;
        foreach (var problem in ProblemRecord.Apply(previous, entry, open.GetValueOrDefault))
        {
            open = problem.Alerts.Count == 0 ? open.Remove(problem.Id) : open.SetItem(problem.Id, problem);
        }

        _open = open;
    }

    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        var rows = await db.ReadAsync(connection => ProjectionTable.ListOpen(connection, Family), cancellationToken);
        _open = rows.ToImmutableDictionary(row => row.Id, row => Parse(row.Data));
    }

    private static ProblemRecord Parse(string data) =>
        JsonSerializer.Deserialize(data, MonitoringJson.Default.ProblemRecord)!;
}
