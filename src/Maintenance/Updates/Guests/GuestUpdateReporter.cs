using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Updates;

/// <summary>Reports the result of each guest's update.</summary>
internal sealed partial class GuestUpdateReporter(
    GuestUpdateStore store,
    EventLog events,
    ILogger<GuestUpdateReporter> log
)
{
    private const int MaxSummaryLength = 400;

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
                Severity =
                    update.NeedsAttention() || update is { State: GuestUpdateState.NotVerified, Gap: not null }
                        ? Severity.Warning
                        : Severity.Info,
                Source = Source.System,
                Summary = ShortText.Truncate(summary, MaxSummaryLength),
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
