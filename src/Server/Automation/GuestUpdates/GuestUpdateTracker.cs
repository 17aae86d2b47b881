using System.Collections.Concurrent;
using System.Data.Common;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Knows which runs are active in this process, lists their guests, and reports each guest's result.</summary>
internal sealed partial class GuestUpdateTracker(
    GuestUpdateStore store,
    EventLog events,
    ILogger<GuestUpdateTracker> log
)
{
    private const int MaxSummaryLength = 400;
    private readonly ConcurrentDictionary<string, bool> _activeRuns = new(StringComparer.Ordinal);

    public void Begin(string auditId) => _activeRuns[auditId] = true;

    public void End(string auditId) => _activeRuns.TryRemove(auditId, out _);

    /// <summary>Lists the updates of the guests in the caller's scope, newest first.</summary>
    public async Task<GuestUpdateList> ListAsync(IEnumerable<LiveCluster> clusters, CancellationToken cancellationToken)
    {
        // A run that ends during the read must not appear as interrupted.
        var wasActive = _activeRuns.Keys.ToHashSet(StringComparer.Ordinal);
        List<GuestUpdate> updates = [];
        foreach (var cluster in clusters)
        {
            var visible = cluster.Current;
            updates.AddRange(
                (await store.ListAsync(cluster.Key, cancellationToken))
                    .Where(u => cluster.CanSeeAll() || visible.Guest(u.Vmid) is not null)
                    .Select(u => u.IsUnfinished() && !IsActive(u.AuditId) ? u.MarkInterrupted() : u)
            );
        }

        return new([.. updates.OrderByDescending(u => u.StartedAt).ThenBy(u => u.Vmid)]);

        bool IsActive(string auditId) => wasActive.Contains(auditId) || _activeRuns.ContainsKey(auditId);
    }

    /// <summary>Logs a guest's result as an event and stores it. A warning is sent as a notification.</summary>
    public async Task ReportAsync(GuestUpdate update)
    {
        var summary = $"Update of {update.Describe()}";
        events.TryPost(
            new()
            {
                Type = update.State switch
                {
                    GuestUpdateState.RolledBack => "guest-update.rolled-back",
                    GuestUpdateState.Interrupted => "guest-update.interrupted",
                    GuestUpdateState.Skipped => "guest-update.skipped",
                    _ when update.NeedsAttention() => "guest-update.failed",
                    _ => "guest-update.completed",
                },
                Severity = update.NeedsAttention() ? Severity.Warning : Severity.Info,
                Source = Source.System,
                Summary = summary.Length <= MaxSummaryLength ? summary : $"{summary[..MaxSummaryLength]}…",
                Cluster = update.Cluster,
                Target = ResourceRef.Guest(update.Vmid),
                Correlation = update.AuditId,
            }
        );
        try
        {
            await store.SaveAsync(update);
        }
        catch (DbException e)
        {
            // The tool's result still carries the report.
            LogNotSaved(update.Vmid, e.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not store the update result of guest {Vmid}: {Reason}")]
    private partial void LogNotSaved(int vmid, string reason);
}
