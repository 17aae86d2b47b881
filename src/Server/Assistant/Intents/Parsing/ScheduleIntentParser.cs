using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>
/// Parses an action with a time, such as "reboot it at 3" or "snapshot gitea every night at 2 and keep 7", into a
/// request for a schedule.
/// </summary>
internal static partial class ScheduleIntentParser
{
    public const string Tool = "create_schedule";
    private const int MaxMessageLength = 300;
    private const int DefaultHour = 2;

    private const string Weekday = "(?:mon|tues|wednes|thurs|fri|satur|sun)day";
    private const string Part = "(?<part>morning|afternoon|evening|night)";
    private const string Clock =
        @"at (?:(?<hour>[0-9]{1,2})(?::(?<minute>[0-9]{2}))? ?(?<half>am|pm)?(?: o'clock)?|(?<word>midnight|noon))";
    private const string Repeat =
        $"(?<repeat>(?:every|each) (?:day|(?<day>weekday|{Weekday})(?: {Part})?|{Part})|on (?<day>weekday|{Weekday})s"
        + "|daily|(?<part>night)ly)";
    private const string Day = $"(?:(?<day>tomorrow|(?:on )?{Weekday})(?: {Part})?|to(?<part>night))";
    private const string When =
        $"(?:{Repeat}(?: {Clock})?|{Clock} {Repeat}|{Day} {Clock}|{Clock}(?: {Day})?"
        + "|(?<interval>hourly|every hour|every (?<every>2|3|4|6|8|12) hours)"
        + "|in (?<amount>[0-9]{1,3}) (?<unit>min(?:ute)?s?|hours?|days?))";
    private const string Action = "(?<action>[^,;]+?)";
    private const string Keep =
        "(?:,? (?:and )?keep(?:ing)? (?:the )?(?:last |latest |newest )?(?<keep>[0-9]{1,3})(?: snapshots)?)?";

    /// <summary>Returns null if the message is not a single action with a supported time.</summary>
    /// <param name="message">The message.</param>
    /// <param name="parseAction">Interprets the message without its time.</param>
    /// <param name="now">The current time.</param>
    /// <param name="timeZone">The user's time zone, or null for the server's default.</param>
    public static Intent.ToolCalls? Parse(
        Utterance message,
        Func<Utterance, Intent> parseAction,
        DateTimeOffset now,
        string? timeZone
    )
    {
        var text = message.Tokenized.Text.Trim();
        if (text.Length > MaxMessageLength)
        {
            return null;
        }

        if (ListPattern.IsMatch(text))
        {
            return new([new("get_schedules", [])], Topic.Memories, IsExact: true);
        }

        if (RequestPattern.Match(text) is not { Success: true } match || GetSchedule(match, now) is not { } schedule)
        {
            return null;
        }

        var action = match.Groups["action"].Value + (message.Tokenized.HasQuestionMark ? "?" : "");
        if (
            Description.IsMatch(action)
            || parseAction(message.WithText(action))
                is not Intent.ToolCalls
                {
                    Action: not (null or ActionKind.Remember or ActionKind.Forget),
                    IsExact: true,
                    BypassesModel: false,
                    Requests: [var request],
                } intent
            || ToScheduledCall(request, action, GetNumber(match, "keep")) is not { } call
        )
        {
            return null;
        }

        var arguments = new JsonObject
        {
            ["tool"] = call.Tool,
            ["args"] = call.Arguments,
            ["schedule"] = schedule,
        };
        if (timeZone is not null)
        {
            arguments["time_zone"] = timeZone;
        }

        // A template would let "same for paperless" repeat the action without its time.
        return intent with
        {
            Requests = [new(Tool, arguments)],
            Template = null,
        };
    }

    private static ToolCallRequest? ToScheduledCall(ToolCallRequest request, string action, int? keep)
    {
        var arguments = request.Arguments.DeepClone().AsObject();
        var isBulkSnapshot = request.Tool is "bulk_guests" && arguments["action"]?.ToString() is "snapshot";
        if (request.Tool is not "create_snapshot" && !isBulkSnapshot)
        {
            return keep is null ? new(request.Tool, arguments) : null;
        }

        arguments.Remove("action");
        arguments.Remove("order");
        arguments.Remove("stop_at_failure");
        // Drops a name that the action parser generated.
        if (arguments["name"]?.ToString() is { } name && !action.Contains(name, StringComparison.OrdinalIgnoreCase))
        {
            arguments.Remove("name");
        }

        if (keep is not null)
        {
            arguments["keep"] = keep;
        }

        return new("create_scheduled_snapshot", arguments);
    }

    private static string? GetSchedule(Match match, DateTimeOffset now)
    {
        if (GetNumber(match, "amount") is { } amount)
        {
            var unit = GetWord(match, "unit")[0] switch
            {
                'm' => TimeSpan.FromMinutes(1),
                'h' => TimeSpan.FromHours(1),
                _ => TimeSpan.FromDays(1),
            };
            return QuantityParser.FormatTimestamp(now + unit * amount);
        }

        if (match.Groups["interval"].Success)
        {
            return match.Groups["every"].Success ? $"0 */{GetWord(match, "every")} * * *" : "0 * * * *";
        }

        var minute = GetNumber(match, "minute") ?? 0;
        if (GetHour(match) is not (>= 0 and < 24 and var hour) || minute > 59)
        {
            return null;
        }

        var day = GetWord(match, "day").Replace("on ", "", StringComparison.Ordinal);
        if (!match.Groups["repeat"].Success)
        {
            return string.Create(CultureInfo.InvariantCulture, $"{day} {hour:00}:{minute:00}").Trim();
        }

        var days = day switch
        {
            "" => "*",
            "weekday" => "1-5",
            _ => Enum.Parse<DayOfWeek>(day, ignoreCase: true).ToString("D"),
        };
        return string.Create(CultureInfo.InvariantCulture, $"{minute} {hour} * * {days}");
    }

    // An hour without "am", "pm" or a part of the day is on the 24-hour clock. The plan shows the result.
    private static int? GetHour(Match match) =>
        (GetNumber(match, "hour"), GetWord(match, "half"), GetWord(match, "part"), GetWord(match, "word")) switch
        {
            (_, _, _, "midnight") => 0,
            (_, _, _, "noon") => 12,
            (null, _, "" or "night", _) => DefaultHour,
            (null, _, _, _) => null,
            (> 12, not "", _, _) => null,
            ({ } hour, "am", _, _) => hour % 12,
            ({ } hour, "pm", _, _) => hour % 12 + 12,
            (12, _, "night", _) => 0,
            (>= 6 and < 12 and { } hour, _, "night", _) => hour + 12,
            (< 12 and { } hour, _, "afternoon" or "evening", _) => hour + 12,
            var (hour, _, _, _) => hour,
        };

    private static int? GetNumber(Match match, string group) =>
        match.Groups[group].Success ? int.Parse(match.Groups[group].Value, CultureInfo.InvariantCulture) : null;

    private static string GetWord(Match match, string group) => match.Groups[group].Value.ToLowerInvariant();

    [GeneratedRegex(
        $@"\A(?:{Action},? {When}|{When},? {Action}){Keep}(?:,? please)?[.!?]?\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture
    )]
    private static partial Regex RequestPattern { get; }

    // In "restart the VM that crashed at 3", the time is not the time of the action.
    [GeneratedRegex(
        @"\b(?:that|which|because|since|as|but|and)\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Description { get; }

    [GeneratedRegex(
        @"\A(?:(?:list|show)(?: me)?(?: all| the| my)? schedules|what(?:'s| is) scheduled)[.!?]?\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex ListPattern { get; }
}
