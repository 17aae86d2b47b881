using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Voice;

/// <summary>
/// Turns alerts into speech: one sentence each, most severe first. If there are too many, the rest are summarized in
/// one sentence.
/// </summary>
internal static class SpokenAlerts
{
    [Limit("Alerts that are read aloud at once")]
    private const int MaxSpokenAlerts = 3;

    public static IReadOnlyList<string> ToSentences(IReadOnlyList<Notification> alerts)
    {
        var ordered = alerts.OrderByDescending(a => a.Severity).ThenBy(a => a.At).ToList();
        var sentences = ordered.Take(ordered.Count > MaxSpokenAlerts ? 1 : MaxSpokenAlerts).Select(ToSentence).ToList();
        if (ordered.Count <= MaxSpokenAlerts)
        {
            return sentences;
        }

        var critical = ordered.Skip(1).Count(a => a.Severity is Severity.Critical);
        return
        [
            .. sentences,
            $"And {Plural.Format(ordered.Count - 1, "more alert")}{(critical > 0 ? $", {critical} of them critical" : "")}. "
                + $"See the dashboard.",
        ];
    }

    private static string ToSentence(Notification alert)
    {
        var headline = (alert with { Simulated = false }).Headline;
        var sentence = SentenceSplitter.Split(headline).FirstOrDefault("There is an alert on the dashboard.");
        return alert.Simulated ? $"Simulated: {sentence}" : sentence;
    }
}
