using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Intents.Responses;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Follows the lookups of a why-question with the <c>diagnose</c> tool, and words its result.</summary>
internal static partial class DiagnosisQuery
{
    private const string BackupFailed = "backup_failed";
    private const int MaxQuotes = 2;
    private const int MaxQuoteLength = 220;
    private static readonly string[] OutageWords = WordLists.Get("outage-words");

    /// <summary>Parses "why won't jellyfin start?" and "why is nas frozen?", which the other parsers reject.</summary>
    public static Intent.ToolCalls? ParseGuestQuestion(Utterance message)
    {
        if (
            message.NamedResources is not [{ Guest: not null, Or.Count: 0 } mention]
            || !GuestQuestion().IsMatch(string.Join(' ', message.Masked.Words.Where(w => w.Length > 0)))
        )
        {
            return null;
        }

        var arguments = TargetArguments.ForGuest(mention, message.Clusters);
        return new([new("get_guest_status", arguments)], Topic.Status, true) { Target = mention };
    }

    /// <summary>Marks a lookup that answers a why-question with the symptom to diagnose.</summary>
    public static Intent Mark(Intent intent, Utterance message)
    {
        var input = message.Corrected;
        if (
            intent is not Intent.ToolCalls { Action: null, Parts.Count: 0, OtherTargets.Count: 0 } read
            || !(input.HasAny("why", "cause", "caused", "causing", "reason") || input.HasPhrase("how come"))
            || input.HasAny("you")
        )
        {
            return intent;
        }

        var symptom = read switch
        {
            { Topic: Topic.FailedTasks } when read.Focus.Details.Contains("backup") => BackupFailed,
            { Topic: Topic.Slow, Target.Guest: not null } when ParseBlockedState(message.Masked) is { } state => state,
            // A bare "why?" and a question about memory usage have the same topic, but are not about slowness.
            { Topic: Topic.Slow } when input.Words.Count > 2 && !input.HasAny("memory", "ram") => "slow",
            { Topic: not (Topic.Events or Topic.PastProblems or Topic.Status or Topic.FailedTasks) } => null,
            { Target: { } target } => ParseSymptom(message, target),
            _ => null,
        };
        return read with { Symptom = symptom };
    }

    /// <summary>Returns the diagnosis that completes an answer, or null if the question needs none.</summary>
    /// <param name="intent">The lookups that have run.</param>
    /// <param name="answer">The answer from those lookups.</param>
    public static Intent.ToolCalls? Continue(Intent.ToolCalls intent, string answer)
    {
        // Without a failed backup task, the lookup does not get as far as a log.
        if (
            intent.Symptom is not { } symptom
            || intent.Topic is Topic.Diagnosis
            || symptom is BackupFailed && intent.Topic is not Topic.FailureCause
        )
        {
            return null;
        }

        var arguments = new JsonObject
        {
            ["target"] = intent.Target switch
            {
                { Guest: { } guest } => guest.Ref,
                { Node: { } node } => node.Ref,
                _ => "cluster",
            },
            ["symptom"] = symptom,
        };
        if ((intent.Target?.Cluster ?? intent.Requests[0].Arguments["cluster"]?.ToString()) is { } cluster)
        {
            arguments["cluster"] = cluster;
        }

        if (intent.Focus.Period?.To is { } end)
        {
            arguments["at"] = QuantityParser.FormatTimestamp(end);
        }

        return intent with
        {
            Requests = [new("diagnose", arguments)],
            Topic = Topic.Diagnosis,
            Preamble = answer,
        };
    }

    /// <summary>Starts with the cause. The earlier answer remains if it adds facts or if no cause was found.</summary>
    public static string Describe(Intent.ToolCalls intent, IReadOnlyList<ToolAnswer> answers, DateTimeOffset now)
    {
        if (answers is not [{ Status: ToolStatus.Completed, Result: { } result }])
        {
            return $"{intent.Preamble} The diagnosis failed: {answers[0].Text}";
        }

        if (result.ReadString("cause") is null)
        {
            return $"{intent.Preamble} {result.ReadString("summary")} {DescribeChecks(result)}";
        }

        var at = result.ReadTimestamp("at");
        var time = now - at > TimeSpan.FromMinutes(5) ? $"This happened {DisplayFormat.Ago(at, now)}. " : "";
        var quotes = result
            .ReadRows("evidence")
            .Take(MaxQuotes)
            .Select(e => $"“{PlainText.Shown(e.ReadString("text") ?? "", MaxQuoteLength)}” ({e.ReadString("source")})")
            .ToList();
        var evidence = quotes.Count == 0 ? "" : $"Evidence: {string.Join("; ", quotes)}. ";
        var text = $"{result.ReadString("summary")} {time}{evidence}Next step: {result.ReadString("nextStep")}";
        return intent.Symptom is BackupFailed ? text : $"{text} {intent.Preamble}";
    }

    private static string? ParseSymptom(Utterance message, Mention target)
    {
        var input = message.Corrected;
        var isDown = input.HasAny(OutageWords);
        if (target.Guest is not { } guest)
        {
            return target.Node is not null && isDown ? "node_down" : null;
        }

        if (input.HasAny("start", "starting", "boot", "booting") && input.HasAny("not", "fail", "failed", "failing"))
        {
            return "start_failed";
        }

        if (input.HasAny("reach", "unreachable") || guest.Status is GuestStatus.Running && input.HasAny("down"))
        {
            return guest.Status is GuestStatus.Running ? "unreachable" : "unspecified";
        }

        return ParseBlockedState(message.Masked) ?? (isDown || input.HasPhrase("not running") ? "stopped" : null);
    }

    private static string? ParseBlockedState(TokenizedText input)
    {
        if (input.HasAny("locked"))
        {
            return "locked";
        }

        return input.HasAny("paused", "frozen", "hanging", "stuck") ? "frozen" : null;
    }

    private static string DescribeChecks(JsonElement result)
    {
        var sources = result.ReadRows("checked").ToLookup(source => source.ReadString("error") is null);
        var read = string.Join(", ", sources[true].Select(source => source.ReadString("name")));
        var unread = sources[false]
            .Select(s => $"{s.ReadString("name")} ({PlainText.Shown(s.ReadString("error") ?? "", 150).TrimEnd('.')})")
            .ToList();
        return unread.Count == 0 ? $"Checked: {read}." : $"Checked: {read}. Not checked: {string.Join("; ", unread)}.";
    }

    [GeneratedRegex(
        @"\Awhy (?:(?:will|would|does|did|can|is) (?:not (?:the )?(?:vm |ct |container )?·"
            + @"|(?:the )?(?:vm |ct |container )?· (?:not|fail to|failing to)) (?:start|boot)(?:ing)?(?: up)?"
            + @"|is (?:the )?(?:vm |ct |container )?· (?:locked|frozen|paused)"
            + @"|can (?:not i|i not) (?:start|boot) (?:the )?(?:vm |ct |container )?·)\z"
    )]
    private static partial Regex GuestQuestion();
}
