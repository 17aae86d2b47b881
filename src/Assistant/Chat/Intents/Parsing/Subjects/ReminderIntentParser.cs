using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Parses reminder requests.</summary>
internal static partial class ReminderIntentParser
{
    private const string Example = "For example: “remind me in 2 hours to look at the backup”.";

    private static readonly string[] Openers = WordLists.Get("reminder-openers");

    /// <summary>Returns null if the message is about something else.</summary>
    public static Intent? Parse(TokenizedText input, DateTimeOffset now, string? timeZone)
    {
        if (!input.StartsWithAny(Openers))
        {
            return null;
        }

        // "A reminder for the 1st" and "for 6pm" lack the preposition of their time.
        var request = Request.Match(input.Text.Trim()).Groups["rest"].Value;
        var (subject, time) = ((string[])[request, $"on {request}", $"at {request}"])
            .SelectMany(text => TimedSentence.SplitText(text))
            .Select(sentence => (Subject.Match(sentence.Action), sentence.Time))
            .FirstOrDefault(split => split.Item1.Success);
        if (time is null)
        {
            // "Remind me which node it is on" is a question.
            return input.HasPhrase("me what", "me which", "me how", "me where", "me who")
                ? null
                : new Intent.DirectReply($"What should I remind you of, and in how long? {Example}");
        }

        string at;
        try
        {
            at = ScheduleReader.ReadReminder(time, timeZone, now).Text;
        }
        catch (FormatException e)
        {
            return new Intent.DirectReply($"No reminder was set. {e.Message}");
        }

        return new Intent.ToolCalls(
            [
                new(
                    "set_reminder",
                    new() { ["text"] = DisplayFormat.Capitalize(subject.Groups["text"].Value.Trim()), ["at"] = at }
                ),
            ],
            IsExact: true
        )
        {
            Action = ActionKind.Remember,
        };
    }

    [GeneratedRegex(
        @"\b(?:remind (?:me|us)|a reminder(?: for)?),? (?<rest>.+)",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex Request { get; }

    [GeneratedRegex(
        @"\A(?:to|of|about|that) (?<text>.{2,200})\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Subject { get; }
}
