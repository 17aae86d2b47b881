using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>Creates the notifications of one family of events. Subclasses are found by type, and have no state.</summary>
/// <param name="family">The part of the event types before the first dot.</param>
internal abstract class EventNotifier(string family)
{
    public string Family => family;

    /// <summary>Returns null if the event needs no notification.</summary>
    public abstract Notification? Create(EventRow row);

    public static Notification CreateBasic(EventRow row, string thread, NotificationKind kind, string path) =>
        new()
        {
            Thread = thread,
            Kind = kind,
            Severity = row.Event.Severity,
            Title = row.Event.Summary,
            Path = path,
            Cluster = row.Event.Cluster,
            Target = row.Event.Target,
            At = row.At,
            // A one-time event needs no reminder.
            NeedsNoReminder = kind is not NotificationKind.Approval,
        };

    /// <summary>Creates a notification in a thread of its own.</summary>
    protected static Notification CreateSingle(EventRow row, NotificationKind kind, string path) =>
        CreateBasic(row, $"event {row.Id}", kind, path);

    /// <summary>Reports a one-time problem. Returns null for an event that is only informational.</summary>
    protected static Notification? CreateIfProblem(EventRow row, string path)
    {
        if (row.Event.Severity < Severity.Warning)
        {
            return null;
        }

        // A summary that is too long for a title continues in the text, after its first sentence.
        var notification = CreateSingle(row, NotificationKind.Problem, path);
        var summary = row.Event.Summary;
        var end = summary.IndexOf(". ", StringComparison.Ordinal) + 1;
        return summary.Length > Notification.MaxTitleLength && end is > 0 and <= Notification.MaxTitleLength
            ? notification with
            {
                Title = summary[..end],
                Text = summary[(end + 1)..],
            }
            : notification;
    }

    protected static string JoinLines(IEnumerable<string> lines) => string.Join('\n', lines.Where(l => l.Length > 0));

    /// <summary>A push shows only the first paragraph, so its lines come in the order of their importance.</summary>
    public static string JoinParagraphs(IEnumerable<string> essentials, IEnumerable<string> details) =>
        $"{JoinLines(essentials)}\n\n{JoinLines(details)}".Trim();
}
