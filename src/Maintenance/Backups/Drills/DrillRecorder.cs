using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Records the progress and the result of drills, in the database and as events.</summary>
internal sealed partial class DrillRecorder(
    RestoreDrillStore store,
    EventLog events,
    TimeProvider time,
    ILogger<DrillRecorder> log
)
{
    private const int MaxMessageLength = 600;

    /// <exception cref="DbException">The drill cannot be stored, and so must not start.</exception>
    public Task AddAsync(StoredDrill drill, CancellationToken cancellationToken) =>
        store.AddAsync(drill, cancellationToken);

    /// <summary>Never fails: cleanup must go on, and the row that was stored first is enough for a restart.</summary>
    public async Task SaveAsync(StoredDrill drill)
    {
        try
        {
            await store.SaveAsync(drill, CancellationToken.None);
        }
        catch (Exception e) when (e is DbException or ObjectDisposedException)
        {
            LogNotSaved(drill.Id, e.Message);
        }
    }

    public Task FinishAsync(StoredDrill drill, DrillVerdict verdict)
    {
        drill.Result = verdict.Result;
        drill.Message = PlainText.Shown(verdict.Message, MaxMessageLength);
        drill.FinishedAt = time.GetUtcNow();
        var (type, severity, outcome) = verdict.Result switch
        {
            RestoreDrillResult.Passed => ("drill.passed", Severity.Info, "passed"),
            RestoreDrillResult.Failed => ("drill.failed", Severity.Error, "failed"),
            RestoreDrillResult.Interrupted => ("drill.interrupted", Severity.Info, "was interrupted"),
            _ => ("drill.inconclusive", Severity.Warning, "was inconclusive"),
        };
        Post(
            drill,
            type,
            severity,
            $"The restore test of {ResourceRef.FormatGuest(drill.Name, drill.Vmid)} {outcome}. {drill.Message}"
        );
        return SaveAsync(drill);
    }

    public void Post(StoredDrill drill, string type, Severity severity, string summary) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = severity,
                Source = Source.System,
                Summary = summary,
                Cluster = drill.Cluster,
                Node = drill.Node,
                Target = ResourceRef.Guest(drill.Vmid),
                Correlation = drill.AuditId,
            }
        );

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save restore test {Id}: {Reason}")]
    private partial void LogNotSaved(string id, string reason);
}
