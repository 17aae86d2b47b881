using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Parses the messages that set or cancel standing requests.</summary>
internal static partial class StandingRequestParser
{
    public const string ConditionTool = "set_standing_request";
    public const string ScheduledTool = "set_scheduled_report";
    private const int MaxLength = 300;
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    /// <summary>Returns null if the message is about something else, or has a word that is not accounted for.</summary>
    /// <param name="message">The message.</param>
    /// <param name="previous">What "it" refers to.</param>
    public static Intent? Parse(Utterance message, Mention? previous)
    {
        if (message.Tokenized.Text.Length > MaxLength)
        {
            return null;
        }

        if (message.Tokenized.StartsWithAny(WordLists.Get("standing-cancel")))
        {
            return new Intent.DirectReply(
                $"Nothing was changed. Cancel it under [Automation → Standing requests]({DashboardLinks.StandingRequests})."
            );
        }

        return ParseCondition(message, previous) ?? ParseScheduled(message);
    }

    private static Intent? ParseCondition(Utterance whole, Mention? previous)
    {
        if (ConditionPhrase.RemoveOpener(whole.Tokenized.Words) is null)
        {
            return null;
        }

        var (text, until) = SplitDeadline(whole.Tokenized.Text);
        var message = new ClusterScope(whole.WithText(text)).RemovePlace();
        var names = message.NamedResources.Where(m => m is { Tag: null, Pool: null }).ToList();
        // In "when the backup is done", a storage that is called backup is not meant.
        return ParseCondition(message, names.FindAll(m => !ConditionPhrase.IsKeyword(m.Called)), until, previous)
            ?? ParseCondition(message, names, until, previous);
    }

    private static Intent? ParseCondition(Utterance message, List<Mention> names, string? until, Mention? previous)
    {
        if (
            ConditionPhrase.RemoveOpener(message.Tokenized.MaskNames(names).Words) is not var (opening, words)
            || ConditionPhrase.Parse(opening, words) is not { } phrase
        )
        {
            return null;
        }

        var hasPronoun = words.Exists(word => word is "it" or "its");
        var target = names.FirstOrDefault() ?? (hasPronoun ? previous : null);
        var place = names is [{ Storage: not null }, { Node: { } node }] ? node.Name : null;
        var needsTarget = hasPronoun || phrase.Condition < StandingCondition.BackupFinished;
        if (names.Count > (place is null ? 1 : 2) || (target is null && needsTarget))
        {
            return null;
        }

        // A VM has no disk usage, so a storage with its name is meant.
        if (phrase.Condition is StandingCondition.DiskAbove && target is { Guest.Type: GuestType.Vm })
        {
            target = target.Storage is null
                ? target.Or.FirstOrDefault(m => m.Storage is not null) ?? target
                : target with
                {
                    Guest = null,
                };
        }

        if (target is { Or.Count: > 0 } && (target.Storage is null || target.Or.Any(m => m.Cluster != target.Cluster)))
        {
            return AmbiguousName.Ask(target, message.Clusters);
        }

        var storages = message.Clusters.Where(c => c.Key == target?.Cluster).SelectMany(c => c.Storages);
        if (
            target is { Guest: null, Storage: { } local }
            && place is null
            && storages.Count(s => s.Name == local.Name) > 1
        )
        {
            return new Intent.DirectReply(
                $"Several nodes have a storage {local.Name}. Name the node too, as in “{local.Name} on {local.Node}”."
            );
        }

        (string, JsonNode?)[] terms =
        [
            ("condition", JsonNamingPolicy.SnakeCaseLower.ConvertName(phrase.Condition.ToString())),
            ("percent", phrase.Percent),
            ("until", until),
            ("time_zone", message.TimeZone),
        ];
        // A storage is often named after its ZFS pool, and pools are followed by node.
        var isScan = phrase.Condition is StandingCondition.ResilverFinished or StandingCondition.ScrubFinished;
        var poolNode = isScan ? target?.Storage?.Node : null;
        var storage = poolNode is null && target?.Node is null ? target?.Storage?.Name : null;
        var arguments = target switch
        {
            null => TargetArguments.Create([("cluster", message.ChosenCluster), .. terms]),
            { Guest: not null } when place is null => TargetArguments.ForGuest(target, message.Clusters, terms),
            _ => TargetArguments.InCluster(
                target,
                message.Clusters,
                [("node", place ?? target.Node?.Name ?? poolNode), ("storage", storage), .. terms]
            ),
        };
        return new Intent.ToolCalls([new(ConditionTool, arguments)], true)
        {
            Action = ActionKind.Remember,
            Target = target,
        };
    }

    private static (string Text, string? Until) SplitDeadline(string text)
    {
        var words = Trim(text).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        for (var start = 1; start < words.Length; start++)
        {
            if (string.Join(' ', words[start..]) is var until && LooseTimeReader.IsDeadline(until))
            {
                return (string.Join(' ', words[..start]), until);
            }
        }

        // What happens tonight can happen after midnight.
        return words is [.. var rest, "tonight"] ? (string.Join(' ', rest), "until tomorrow morning") : (text, null);
    }

    private static Intent.ToolCalls? ParseScheduled(Utterance message)
    {
        var text = Trim(message.Tokenized.Text);
        // "Tell me every Sunday what failed" has its time after the opener.
        var opener = ReportRequest.Match(text);
        var rest = opener.Success ? opener.Groups["question"].Value : text;
        foreach (var (action, time, _) in TimedSentence.SplitText(rest))
        {
            var isTimeFirst = rest.StartsWith(time, StringComparison.Ordinal);
            var request = ReportRequest.Match(opener.Success ? $"tell me {action}" : action);
            var phrase = TimePhraseParser.Parse(time);
            // "On Sunday, tell me what happened" can ask about the past, and "tell me what ran at 3" does.
            var isLater = opener.Success
                ? phrase is { Repeats: true } && time.StartsWith("every ", StringComparison.OrdinalIgnoreCase)
                    || phrase is { Delay: not null } && isTimeFirst
                : phrase is { Repeats: true } or { Delay: not null } or { DaysAhead: > 0 } or { Times: not null };
            if (request.Success && isLater)
            {
                var question = $"tell me {request.Groups["question"].Value}";
                var arguments = TargetArguments.Create(
                    ("question", question),
                    ("schedule", time),
                    ("time_zone", message.TimeZone)
                );
                // A time at the end can belong to the question, as in "tell me which jobs run every night".
                var isExact = isTimeFirst || message.Tokenized.StartsWithAny("send me");
                return isExact || !message.Tokenized.HasAny(WordLists.Get("standing-habits"))
                    ? new([new(ScheduledTool, arguments)], isExact) { Action = ActionKind.Remember }
                    : null;
            }
        }

        return null;
    }

    private static string Trim(string text) => Ending.Replace(text.Trim(), "");

    [GeneratedRegex(@"(?:,? (?:please|thanks))?[.!?]*\z", Options)]
    private static partial Regex Ending { get; }

    [GeneratedRegex(
        @"\A(?:(?:please|can you|could you) )*(?:tell me|let me know|send me|show me),? (?<question>.+)\z",
        Options
    )]
    private static partial Regex ReportRequest { get; }
}
