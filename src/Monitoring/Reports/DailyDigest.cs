using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Reports;

/// <summary>Summarizes the last day in an event, which the notification channels deliver.</summary>
internal sealed class DailyDigest(
    NotificationOutbox outbox,
    EventLog events,
    LiveClusters clusters,
    HealthSource health,
    HealthScanWorker scans,
    SimulatedSources demo,
    TimeProvider time
)
{
    private const int MaxListed = 20;
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);
    private static readonly TimeSpan MaxDigestDelay = TimeSpan.FromHours(3);

    /// <summary>Creates the daily digest, unless the event log already contains today's.</summary>
    public async Task CreateIfDueAsync(TimeOnly at, TimeZoneInfo zone, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var due = QuietHours.ToInstant(
            DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, zone).DateTime),
            at,
            zone,
            useLaterOccurrence: false
        );
        if (now < due || now - due > MaxDigestDelay || (
                await events.ReadAsync(
                    new()
                    {
                        Type = "digest.ready",
                        From = due,
                        To = due + MaxDigestDelay + NotificationScheduler.TickInterval,
                        Limit = 1,
                    },
                    cancellationToken
                )
            ).Items.Count > 0)
        {
            return;
        }

        // Beside a real cluster, the demo is left out.
        var active = clusters.All.Where(c => !c.Entry.Paused).ToList();
        var onlyDemo = active.Count > 0 && active.TrueForAll(c => c.Entry.IsDemo);
        var opened = await ReadLastDayAsync("incident.opened");
        var resolved = await ReadLastDayAsync("incident.resolved");
        var escalated = await ReadLastDayAsync("incident.escalated");
        var open = (await outbox.ListOpenThreadsAsync(MaxListed, cancellationToken))
            .Where(n => onlyDemo || !n.Simulated)
            .ToList();
        await scans.Recommendations.TryCatchUpAsync(cancellationToken);
        var recommendations = scans
            .ListCurrent()
            .Where(f => f.FoundAt >= now - Day && (onlyDemo || !demo.IsSimulated(f.Cluster, f.Target)))
            .OrderByDescending(f => f.FoundAt)
            .Take(MaxListed)
            .ToList();
        var lines = new List<string>
        {
            string.Create(
                CultureInfo.InvariantCulture,
                $"Incidents in the last 24 hours: {opened.Count} opened, {resolved.Count} ended, {escalated.Count} escalated."
            ),
        };
        // Quiet fixes are reported only here.
        if (resolved.Count > 0)
        {
            lines.Add(
                $"Ended:\n{string.Join('\n', resolved.Take(MaxListed).Select(FormatItem))}"
                    + (resolved.Count > MaxListed ? "\n- and more" : "")
            );
        }

        if (open.Count > 0)
        {
            lines.Add($"Open and not acknowledged:\n{string.Join('\n', open.Select(FormatItem))}");
        }

        if (recommendations.Count > 0)
        {
            lines.Add($"New recommendations:\n{string.Join('\n', recommendations.Select(FormatItem))}");
        }

        var monitored = active
            .Where(c => onlyDemo || !c.Entry.IsDemo)
            .Select(c => (c.Entry, health.GetHealth(c).State))
            .ToList();
        var states = monitored.ConvertAll(c => c.State);
        lines.AddRange(
            monitored
                .Where(c => c.Entry.IsDemo || c.State.Level is not HealthLevel.Healthy)
                .Select(c => Notification.MarkSimulated($"{c.Entry.Name}: {c.State.Summary}", c.Entry.IsDemo))
        );
        var isSimulated = onlyDemo && open.TrueForAll(n => n.Simulated);
        var problemCount = health
            .GetAllProblems()
            .Count(problem => onlyDemo || !demo.IsSimulated(problem.Cluster, problem.Target));
        var summary = $"Daily digest: {GetHeadline(problemCount, states)}";
        await events.AppendAsync(
            new()
            {
                Type = "digest.ready",
                Severity = Severity.Info,
                Source = Source.Monitor,
                Summary = summary,
                Data = JsonSerializer.SerializeToElement(
                    new DigestView(
                        string.Join("\n", lines),
                        opened.Count,
                        resolved.Count,
                        escalated.Count,
                        isSimulated
                    ),
                    NotificationsJson.Default.DigestView
                ),
            },
            cancellationToken
        );

        bool IsIncluded(NewEvent source) => onlyDemo || !demo.IsSimulated(source);

        async Task<IReadOnlyList<EventRow>> ReadLastDayAsync(string type)
        {
            List<EventRow> rows = [];
            long? before = null;
            do
            {
                var query = new EventQuery
                {
                    Type = type,
                    From = now - Day,
                    Before = before,
                    Limit = EventQuery.MaxLimit,
                };
                var page = await events.ReadAsync(query, cancellationToken);
                rows.AddRange(page.Items.Where(row => IsIncluded(row.Event)));
                before = page.Next;
            } while (before is not null);

            return rows;
        }
    }

    private string FormatItem(EventRow row)
    {
        var summary = UpdateName(row.Event.Summary, row.Event.Cluster, row.Event.Target, row.At);
        return FormatItem(summary, row.Event.Cluster, demo.IsSimulated(row.Event));
    }

    private string FormatItem(Recommendation item) =>
        FormatItem(item.Summary, item.Cluster, demo.IsSimulated(item.Cluster, item.Target));

    private string FormatItem(Notification message) =>
        (message with { Title = UpdateName(message.Title, message.Cluster, message.Target, message.At) }).ListItem;

    private string FormatItem(string text, string? cluster, bool isSimulated) =>
        Notification.FormatListItem(Notification.MarkSimulated(text, isSimulated), FindCluster(cluster)?.Entry.Name);

    /// <summary>Events and sent messages keep their text, but the digest is a new message.</summary>
    private string UpdateName(string text, string? cluster, string? target, DateTimeOffset writtenAt) =>
        GuestMentionFinder.UpdateNames(text, FindCluster(cluster), writtenAt, vmid =>
            vmid == ResourceRef.Parse(target).Vmid
        );

    private LiveCluster? FindCluster(string? key) => key is null ? null : clusters.Find(key);

    /// <param name="count">The number of open problems.</param>
    /// <param name="states">The health of every cluster.</param>
    internal static string GetHeadline(int count, IReadOnlyList<HealthState> states)
    {
        if (count > 0)
        {
            return $"{count} {(count == 1 ? "problem needs" : "problems need")} attention";
        }

        if (states.Count == 0)
        {
            return "no cluster is monitored";
        }

        return states.All(state => state.Level is HealthLevel.Healthy) ? "all is well" : "health is unknown";
    }
}
