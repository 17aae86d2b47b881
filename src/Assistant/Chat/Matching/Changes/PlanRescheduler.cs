using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Applies a reply such as "do it tonight at 11", "make it 4am" or "keep 14" to a change that has not run yet.</summary>
internal static partial class PlanRescheduler
{
    [GeneratedRegex(
        @"(?<=\A|\bat )(?<hour>[0-9]{1,2}(?::[0-9]{2})?)(?<half> ?[ap]m)?(?![\w:-])",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Clock { get; }

    /// <summary>Returns the proposal of a schedule, or null unless the message is only a time or a number to keep.</summary>
    public static Intent.ToolCalls? Edit(Utterance message, Intent.ToolCalls pending, DateTimeOffset now)
    {
        var tokens = Token.Split(message, message.NamedResources);
        var timing = pending.Timing ?? new(pending, new(Describe(pending), "", null), CanCreateJobs: false);
        var fillers = message.Lexicon.Mark(tokens, "plan.edit", "plan.time");
        if (message.NamedResources.Count > 0 || Apply(timing.Sentence, tokens, fillers) is not { } sentence)
        {
            return null;
        }

        var retention = sentence.Keep is null ? "" : $", keep {sentence.Keep}";
        var edited = ScheduleIntentParser.CreateIntent(message, pending, timing with { Sentence = sentence }, now);
        return edited is Intent.ToolCalls scheduled
            ? scheduled with
            {
                IsExact = false,
                Preamble = $"New plan ({sentence.Time}{retention}).",
                Notice = null,
                IgnoredWords = null,
                BypassesModel = true,
            }
            : null;
    }

    private static string Describe(Intent.ToolCalls action) =>
        action.Template?.Replace(FollowUpParser.Placeholder, action.Target?.Called, StringComparison.Ordinal)
        ?? DisplayFormat.List(action.Requests.Select(call => ActionPhrase.Create(call)));

    private static TimedSentence? Apply(TimedSentence old, IReadOnlyList<Token> tokens, HashSet<int> fillers)
    {
        var rest = Enumerable.Range(0, tokens.Count).Except(fillers).ToList();
        if (rest.Count == 0)
        {
            return null;
        }

        var time = string.Join(' ', tokens.Take(rest[^1] + 1).Skip(rest[0]).Select(token => token.Text));
        if (tokens.Any(token => token.Text is "keep"))
        {
            var isCount = int.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var keep);
            return isCount && old.Time.Length > 0 ? old with { Keep = keep } : null;
        }

        // A new time of day keeps the days, and new days keep the time of day.
        var (oldClock, newClock) = (Clock.Match(old.Time), Clock.Match(time));
        if (oldClock.Success && newClock.Success && time == newClock.Value)
        {
            var clock = newClock.Groups["half"].Success ? time : time + oldClock.Groups["half"].Value;
            return old with { Time = Clock.Replace(old.Time, clock, count: 1) };
        }

        var preposition = tokens.ElementAtOrDefault(rest[0] - 1)?.Text;
        time = preposition is "at" or "on" or "in" ? $"{preposition} {time}" : time;
        time = oldClock.Success && !newClock.Success && preposition is not "in" ? $"{time} at {oldClock.Value}" : time;
        return !time.All(char.IsAsciiDigit) && ScheduleReader.IsTime(time) ? old with { Time = time } : null;
    }
}
