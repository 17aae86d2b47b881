using Microsoft.Data.Sqlite;

namespace Jarvis.Monitoring.Problems;

/// <summary>Projects each event of an alert into the alert and its problem, in one transaction.</summary>
internal sealed class AlertProjection() : Projection<Alert>("alert", MonitoringJson.Default.Alert)
{
    public override void Save(SqliteConnection connection, long eventId, Alert entry, string data)
    {
        var previous = ProjectionTable.Find(connection, Family, entry.Id) is { } stored ? TryParse(stored) : null;
        ProblemStore.Save(connection, eventId, previous, entry);
        base.Save(connection, eventId, entry, data);
    }

    protected override void Clear(SqliteConnection connection)
    {
        ProjectionTable.Clear(connection, ProblemStore.Family);
        base.Clear(connection);
    }
}
