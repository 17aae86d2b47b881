using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Calls.Matchers;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>
/// Follows the lookups of a question about a fault with the <c>diagnose</c> tool. The wordings
/// and symptoms are the <c>diagnosis</c> and <c>symptom</c> sections of the lexicon.
/// </summary>
internal static class DiagnosisQuery
{
    public const string SymptomPrefix = "symptom.";
    public const string StorageFull = "storage_full";
    private const string BackupFailed = "backup_failed";
    private const string Unspecified = "unspecified";

    /// <summary>
    /// Marks a lookup with the symptom to diagnose, if the message asks for a cause or reports a fault. If the parser
    /// found no lookup for the message, the status of the target is used.
    /// </summary>
    public static Intent Mark(Intent intent, Utterance message, DialogueContext context)
    {
        if (
            intent
            is not (
                Intent.ToolCalls { Action: null, GrowByGib: null, Parts.Count: 0, OtherTargets.Count: 0 }
                or Intent.Unrecognized { Miss.Kind: not MissKind.HowTo }
            )
        )
        {
            return intent;
        }

        var lexicon = message.Lexicon;
        var read = intent as Intent.ToolCalls;
        var mentions = ReferenceResolver.Resolve(message, context) ?? [];
        var tokens = Token.Split(message, mentions);
        var asksForCause = lexicon.Matches("diagnosis.question", tokens);
        // "Can't reach nas" starts like a question, but reports a fault.
        var isNegatedReport = !message.Tokenized.HasQuestionMark && message.Tokenized.Words is [not "do", "not", ..];
        var otherQuestions = lexicon
            .Find("diagnosis.other-question", tokens)
            .FindAll(match => match.Start > 0 || !isNegatedReport);
        // In "web does not start. What do I do?", the report stands by itself, and no lookup answers the question.
        var reportsFault = lexicon
            .Find("diagnosis.report", tokens)
            .Exists(report =>
                otherQuestions.TrueForAll(other => read is null && IsInLaterSentence(tokens, other, report))
            );
        if (
            !(asksForCause || reportsFault)
            || lexicon.Matches("not:diagnosis", tokens)
            || message.SentenceType is SentenceType.Request && !lexicon.Matches("diagnosis.request", tokens)
        )
        {
            return intent;
        }

        if ((read?.Target ?? SelectTarget(mentions)) is not { Or.Count: 0 } target)
        {
            var isBackup = read is { Topic: Topic.FailedTasks } && read.Focus.Details.Contains("backup");
            return isBackup ? read! with { Symptom = BackupFailed } : intent;
        }

        // "Why?" after a lookup, and "why is memory so high?", are explained by that lookup.
        var symptom = FindSymptom(lexicon, tokens, target);
        if (read is { Topic: Topic.Slow } && symptom is Unspecified && tokens.Count <= 2)
        {
            return intent;
        }

        var lookup = (read, target.Storage) switch
        {
            (not { Topic: Topic.Content }, { } storage) when symptom is StorageFull => CreateUsageLookup(
                target,
                storage,
                mentions
            ),
            ({ Target: not null }, _) => read,
            _ => CreateStatusLookup(target, message.Clusters),
        };
        return lookup with { Symptom = symptom };
    }

    /// <summary>Returns the diagnosis that completes an answer, or null if the question needs none.</summary>
    /// <param name="intent">The lookups that have run.</param>
    /// <param name="answer">The answer from those lookups.</param>
    public static Intent.ToolCalls? Continue(Intent.ToolCalls intent, string answer)
    {
        // Without a failed backup task in the cluster, the lookup does not get as far as a log.
        if (
            intent.Symptom is not { } symptom
            || intent.Topic is Topic.Diagnosis
            || intent is { Target: null, Topic: not Topic.FailureCause }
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
                { Storage: { } storage } => storage.Ref,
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
            arguments["at"] = Timestamps.FormatIso(end);
        }

        return intent with
        {
            Requests = [new("diagnose", arguments)],
            Topic = Topic.Diagnosis,
            Preamble = answer,
        };
    }

    /// <summary>Completes an answer with the guest's open problems, for a user who may not run the diagnosis.</summary>
    public static Intent.ToolCalls? ContinueWithProblems(Intent.ToolCalls intent, string answer) =>
        intent is { Symptom: not null, Target.Guest: not null, Topic: not Topic.ActiveProblems }
            ? intent with
            {
                Requests = [new("get_problems", new() { ["cluster"] = intent.Target.Cluster })],
                Topic = Topic.ActiveProblems,
                Preamble = answer,
            }
            : null;

    // In "the migration of web to pve2", the guest is the subject.
    private static Mention? SelectTarget(IReadOnlyList<Mention> mentions)
    {
        var guests = mentions.Where(m => m.Guest is not null).DistinctBy(m => m.Called).ToList();
        if (guests.Count > 0)
        {
            return guests.Count == 1 ? guests[0] : null;
        }

        return mentions.FirstOrDefault(m => m.Node is not null || m.Storage is not null);
    }

    private static bool IsInLaterSentence(IReadOnlyList<Token> tokens, WordMatch match, WordMatch earlier) =>
        tokens.Take(match.Start + 1).Skip(earlier.End).Any(token => token.Break is not (' ' or ','));

    /// <summary>Without a node, each storage of that name is listed.</summary>
    private static Intent.ToolCalls CreateUsageLookup(
        Mention target,
        StorageView storage,
        IReadOnlyList<Mention> mentions
    )
    {
        var arguments = new JsonObject { ["storage"] = storage.Name };
        if (mentions.FirstOrDefault(m => m is { Node: not null, Exact: true }) is { Node: { } node } place)
        {
            arguments["node"] = node.Name;
            arguments["cluster"] = place.Cluster;
        }

        return QueryContext.BuildRead("get_storage_usage", Topic.Content, target, arguments);
    }

    private static Intent.ToolCalls CreateStatusLookup(Mention target, IReadOnlyList<ClusterView> clusters)
    {
        ToolCallRequest call = target switch
        {
            { Guest: not null } => new("get_guest_status", TargetArguments.ForGuest(target, clusters)),
            { Node: { } node } => new(
                "get_node_status",
                TargetArguments.ForNode(target, clusters, ("node", node.Name))
            ),
            _ => new("get_storage", TargetArguments.ForNode(target, clusters)),
        };
        return new([call], Topic.Status, target.Exact)
        {
            Target = target,
            Preamble = TargetArguments.DescribeGuess([target]),
            Focus = new() { Storage = call.Tool is "get_storage" ? target.Storage?.Name : null },
        };
    }

    private static string FindSymptom(Lexicon lexicon, IReadOnlyList<Token> tokens, Mention target)
    {
        var symptom = lexicon
            .Sections.Where(s => s.StartsWith(SymptomPrefix, StringComparison.Ordinal))
            .FirstOrDefault(s => lexicon.Matches(s, tokens))
            ?[SymptomPrefix.Length..];
        var isRunning = target.Guest?.Status is GuestStatus.Running;
        return (target, symptom) switch
        {
            ({ Guest: null, Node: null }, not (BackupFailed or StorageFull)) => "storage_error",
            ({ Guest: not null } or { Node: not null }, StorageFull) => Unspecified,
            ({ Guest: null }, "stopped" or "frozen" or "start_failed") => "node_down",
            ({ Guest: null }, "service_down" or "locked") => Unspecified,
            ({ Guest: null, Node.Status: not NodeStatus.Online }, "unreachable") => "node_down",
            ({ Guest: not null }, "unreachable") when !isRunning => Unspecified,
            (_, "stopped") when isRunning && lexicon.Matches("diagnosis.down-now", tokens) => "unreachable",
            _ => symptom ?? Unspecified,
        };
    }
}
