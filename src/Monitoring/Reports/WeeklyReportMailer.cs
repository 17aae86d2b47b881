using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Reports;

/// <summary>Queues the weekly report for every e-mail channel. The outbox delivers and retries it.</summary>
internal sealed class WeeklyReportMailer(
    WeeklyReportBuilder builder,
    LiveClusters clusters,
    ChannelStore store,
    NotificationEventConsumer consumer,
    NotificationOutbox outbox,
    TimeProvider time
)
{
    private static readonly TimeOnly DefaultTime = new(8, 0);

    /// <summary>Returns today's date if the report is due: on Monday, from the time of the digest until midnight.</summary>
    public static DateOnly? GetDueDate(NotificationSettings settings, DateTimeOffset now)
    {
        if (!settings.WeeklyReport)
        {
            return null;
        }

        var local = TimeZoneInfo.ConvertTime(now, NotificationRouter.GetTimeZone(settings)).DateTime;
        var isDue =
            local.DayOfWeek is DayOfWeek.Monday && TimeOnly.FromDateTime(local) >= (settings.DigestAt ?? DefaultTime);
        return isDue ? DateOnly.FromDateTime(local) : null;
    }

    public async Task SendIfDueAsync(NotificationSettings settings, CancellationToken cancellationToken)
    {
        if (GetDueDate(settings, time.GetUtcNow()) is not { } date)
        {
            return;
        }

        // The outbox remembers the thread, so a restart does not send the report again.
        var thread = string.Create(CultureInfo.InvariantCulture, $"weekly report {date:yyyy-MM-dd}");
        if (await outbox.ListAsync(null, 1, thread, cancellationToken) is [])
        {
            await SendAsync(thread, cancellationToken);
        }
    }

    /// <summary>Returns the names of the channels for which the report was queued.</summary>
    public Task<IReadOnlyList<string>> SendNowAsync(CancellationToken cancellationToken) =>
        SendAsync($"weekly report {Guid.NewGuid():N}", cancellationToken);

    private async Task<IReadOnlyList<string>> SendAsync(string thread, CancellationToken cancellationToken)
    {
        var channels = (await store.ReadAsync(cancellationToken)).Where(channel => channel.Kind is "email").ToList();
        if (channels.Count == 0)
        {
            return [];
        }

        // Beside a real cluster, the demo is not mailed. Alone, it marks the whole message.
        var real = clusters.All.Where(cluster => !cluster.Entry.IsDemo).ToList();
        var zone = NotificationRouter.GetTimeZone(await store.ReadSettingsAsync(cancellationToken));
        var report = await builder.CreateAsync(real.Count > 0 ? real : clusters.All, zone, cancellationToken);
        var notification = new Notification
        {
            Thread = thread,
            Kind = NotificationKind.Digest,
            Severity = Severity.Info,
            Title = WeeklyReportText.GetHeadline(report),
            Document = WeeklyReportText.Format(report),
            Simulated = real.Count == 0 && report.Clusters.Count > 0,
            Path = DashboardLinks.WeeklyReport,
            At = time.GetUtcNow(),
        };
        await consumer.EnqueueAsync(
            aggregator => channels.ForEach(channel => aggregator.Enqueue(notification, channel.Id)),
            null,
            cancellationToken
        );
        return [.. channels.Select(channel => channel.Name)];
    }
}
