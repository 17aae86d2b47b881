using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.StandingRequests.Conditions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Platform.Scheduling;

namespace Jarvis.Server.Assistant.StandingRequests;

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

        if (target is { Guest: null, Storage: { } storage } && place is null && CountNodes(message, target) > 1)
        {
            return new Intent.DirectReply(
                $"Several nodes have a storage {storage.Name}. Name the node too, as in “{storage.Name} on {storage.Node}”."
            );
        }

        var arguments = CreateTargetArguments(message, target, place);
        // A storage is often named after its ZFS pool, and pools are followed by node.
        if (
            phrase.Condition is StandingCondition.ResilverFinished or StandingCondition.ScrubFinished
            && target?.Storage?.Node is { } poolNode
            && arguments.Remove("storage")
        )
        {
            arguments["node"] = place ?? poolNode;
        }

        arguments["condition"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(phrase.Condition.ToString());
        if (phrase.Percent is { } percent)
        {
            arguments["percent"] = percent;
        }

        if (until is not null)
        {
            arguments["until"] = until;
        }

        return CreateIntent(message, ConditionTool, arguments, isExact: true, target);
    }

    private static int CountNodes(Utterance message, Mention storage) =>
        message.Clusters.First(c => c.Key == storage.Cluster).Storages.Count(s => s.Name == storage.Storage!.Name);

    private static JsonObject CreateTargetArguments(Utterance message, Mention? target, string? storageNode)
    {
        if (target?.Guest is not null && storageNode is null)
        {
            return TargetArguments.ForGuest(target, message.Clusters);
        }

        JsonObject arguments = [];
        if ((storageNode ?? target?.Node?.Name) is { } node)
        {
            arguments["node"] = node;
        }

        if (target?.Storage is { } storage && target.Node is null)
        {
            arguments["storage"] = storage.Name;
        }

        if (message.Clusters.Count > 1 && (target?.Cluster ?? message.ChosenCluster) is { } cluster)
        {
            arguments["cluster"] = cluster;
        }

        return arguments;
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
                var arguments = new JsonObject
                {
                    ["question"] = $"tell me {request.Groups["question"].Value}",
                    ["schedule"] = time,
                };
                // A time at the end can belong to the question, as in "tell me which jobs run every night".
                var isExact = isTimeFirst || message.Tokenized.StartsWithAny("send me");
                return isExact || !message.Tokenized.HasAny(WordLists.Get("standing-habits"))
                    ? CreateIntent(message, ScheduledTool, arguments, isExact)
                    : null;
            }
        }

        return null;
    }

    private static Intent.ToolCalls CreateIntent(
        Utterance message,
        string tool,
        JsonObject arguments,
        bool isExact,
        Mention? target = null
    )
    {
        if (message.TimeZone is { } zone)
        {
            arguments["time_zone"] = zone;
        }

        return new([new(tool, arguments)], isExact) { Action = ActionKind.Remember, Target = target };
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
