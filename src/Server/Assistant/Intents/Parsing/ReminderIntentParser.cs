using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Intents.Responses;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>
/// Parses reminder requests. Only relative times are supported, because the user's time zone is unknown.
/// </summary>
internal static partial class ReminderIntentParser
{
    private static readonly string[] Openers = WordLists.Get("reminder-openers");

    /// <summary>Returns null if the message is about something else.</summary>
    public static Intent? Parse(TokenizedText input, DateTimeOffset now)
    {
        if (input.HasAny("reminders") && !input.HasAny("remind", "set", "cancel", "delete"))
        {
            return new Intent.ToolCalls([new("list_reminders", [])], Topic.Memories, IsExact: true);
        }

        if (!input.StartsWithAny(Openers))
        {
            return null;
        }

        if (
            ReminderPattern().Match(input.Text.Trim()) is not { Success: true } match
            || ParseDelay(match) is not { } delay
        )
        {
            // "Remind me which node it is on" is a question.
            if (input.HasPhrase("me what", "me which", "me how", "me where", "me who"))
            {
                return null;
            }

            return new Intent.DirectReply(
                "What should I remind you of, and in how long? For example: “remind me in 2 hours to look at the backup”."
            );
        }

        return new Intent.ToolCalls(
            [
                new(
                    "set_reminder",
                    new()
                    {
                        ["text"] = DisplayFormat.Capitalize(match.Groups["text"].Value.Trim()),
                        ["at"] = QuantityParser.FormatTimestamp(now + delay),
                    }
                ),
            ],
            Topic.Action,
            IsExact: true
        )
        {
            Action = ActionKind.Remember,
        };
    }

    private static TimeSpan? ParseDelay(Match match)
    {
        if (match.Groups["day"].Success)
        {
            return TimeSpan.FromDays(1);
        }

        var amount = match.Groups["amount"].Value.ToLowerInvariant() switch
        {
            "a" or "an" => 1,
            "half an" => 0.5,
            var other => QuantityParser.ParseNumber(other),
        };
        var unit = char.ToLowerInvariant(match.Groups["unit"].Value.FirstOrDefault()) switch
        {
            'm' => TimeSpan.FromMinutes(1),
            'h' => TimeSpan.FromHours(1),
            'd' => TimeSpan.FromDays(1),
            _ => TimeSpan.FromDays(7),
        };
        return amount is > 0 and <= 1_000 ? unit * amount.Value : null;
    }

    private const string DelayPattern =
        @"(?:in (?<amount>half an|\d{1,3}|[a-z]+) (?<unit>min(?:ute)?s?|h(?:ou)?rs?|days?|weeks?)|(?<day>tomorrow))";

    [GeneratedRegex(
        $@"\bremind (?:me|us),? (?:{DelayPattern},? (?:to|of|about|that) (?<text>.{{2,200}}?)"
            + $@"|(?:to|of|about|that) (?<text>.{{2,200}}?),? {DelayPattern})(?:,? please)?\W*$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline | RegexOptions.CultureInvariant
    )]
    private static partial Regex ReminderPattern();
}
