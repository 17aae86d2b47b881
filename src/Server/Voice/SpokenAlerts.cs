using Jarvis.Server.Events;
using Jarvis.Server.Notifications;

namespace Jarvis.Server.Voice;

/// <summary>Alerts as they are said: a sentence each, the gravest first, and one for all that are too many to listen to.</summary>
internal static class SpokenAlerts
{
    private const int Most = 3;

    public static IReadOnlyList<string> Of(IReadOnlyList<Notice> alerts)
    {
        var all = alerts.OrderByDescending(a => a.Severity).ThenBy(a => a.At).ToList();
        var each = all.Take(all.Count > Most ? 1 : Most).Select(Sentence).ToList();
        if (all.Count <= Most)
        {
            return each;
        }

        var critical = all.Skip(1).Count(a => a.Severity is Severity.Critical);
        return
        [
            .. each,
            $"And {all.Count - 1} more alerts{(critical > 0 ? $", {critical} of them critical" : "")}. They are on the screen.",
        ];
    }

    private static string Sentence(Notice alert) =>
        Sentences.Of(alert.Headline).FirstOrDefault("An alert is on the screen.");
}
