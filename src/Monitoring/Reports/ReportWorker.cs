using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Reports;

/// <summary>Creates the daily digest and sends the weekly report when they are due.</summary>
internal sealed class ReportWorker(
    ChannelStore store,
    DailyDigest digest,
    WeeklyReportMailer weeklyReport,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "reports")
{
    protected override TimeSpan Period => NotificationScheduler.TickInterval;

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var settings = await store.ReadSettingsAsync(cancellationToken);
        if (settings.DigestAt is { } at)
        {
            await digest.CreateIfDueAsync(at, NotificationRouter.GetTimeZone(settings), cancellationToken);
        }

        await weeklyReport.SendIfDueAsync(settings, cancellationToken);
    }
}
