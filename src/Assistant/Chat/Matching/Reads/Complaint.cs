using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A message that reports a fault or asks for its cause. It can have any words, which no examples cover, so its form
/// selects the diagnosis. The forms and symptoms are the <c>diagnosis</c> and <c>symptom</c> sections of the lexicon.
/// </summary>
internal static class Complaint
{
    public const string Tool = "diagnose";
    public const string Overview = "get_problems";
    private const string NoAccess = "I cannot look for the cause, because that needs access to the whole cluster.";
    public const string SymptomPrefix = "symptom.";
    private const string StorageFull = "storage_full";
    private const string BackupFailed = "backup_failed";
    private const string Unspecified = "unspecified";

    public static bool IsIn(MatchRequest request)
    {
        var (message, tokens) = (request.Message, request.Tokens);
        // "Can't reach nas" starts like a question, but reports a fault.
        var isNegatedReport = !message.Tokenized.HasQuestionMark && message.Tokenized.Words is [not "do", "not", ..];
        var otherQuestions = request.Find("diagnosis.other-question").FindAll(m => m.Start > 0 || !isNegatedReport);
        // In "web does not start. What do I do?", the report stands by itself.
        var reportsFault = request
            .Find("diagnosis.report")
            .Exists(report => otherQuestions.TrueForAll(other => IsInLaterSentence(tokens, other, report)));
        return (reportsFault || request.Matches("diagnosis.question"))
            && !request.IsHowTo
            && !request.Matches("not:diagnosis")
            && (message.SentenceType is not SentenceType.Request || request.Matches("diagnosis.request"));
    }

    /// <summary>Whether an app without a known fault is said to be slow.</summary>
    public static bool IsAboutSlowApp(MatchRequest request) =>
        request.App is { NeedsDiagnosis: false, Host: not null } && request.Matches("diagnosis.slow-app");

    /// <summary>
    /// Returns the diagnosis and the read that lists the parts of its subject, or null if there is nothing to diagnose.
    /// The diagnosis reads journals, so a user with a narrower scope gets the open problems instead.
    /// </summary>
    public static Intent? Answer(
        MatchRequest request,
        CandidateRanker ranker,
        MatchAnswerFactory answers,
        List<Candidate> ranked
    )
    {
        if (ranker.Bind(Tool, request) is not { IsComplete: true } diagnosis)
        {
            return null;
        }

        var isDenied = !answers.IsPermitted(diagnosis);
        var details = $"{diagnosis.Arguments.Values["symptom"]}" switch
        {
            _ when isDenied => request.FirstMention?.Guest is null ? null : "get_guest_status",
            _ when request.App is not null => "get_apps",
            StorageFull => "get_storage_usage",
            _ => null,
        };
        var answer = answers.Create(isDenied ? ranker.Bind(Overview, request)! : diagnosis, ranked);
        if (
            answer is Intent.ToolCalls cause
            && details is not null
            && answers.Create(ranker.Bind(details, request)!, []) is Intent.ToolCalls more
        )
        {
            answer = ReadIntents.Combine([cause, more], null) ?? cause;
        }

        return isDenied && answer is Intent.ToolCalls calls ? calls with { Preamble = NoAccess } : answer;
    }

    /// <summary>Returns the arguments of the diagnosis.</summary>
    public static FilledArguments Fill(MatchRequest request, IEnumerable<ToolParameter> parameters)
    {
        var names = SelectTargets(request);
        List<ArgumentBinding> bindings =
        [
            .. names
                .SelectMany(request.ListMeanings)
                .Select(name => new ArgumentBinding("target", FormatTarget(request, name), name)),
        ];
        var symptom = FindSymptom(request, names.FirstOrDefault());
        var values = new JsonObject();
        if (bindings.Count > 0)
        {
            values["target"] = bindings[0].Value.DeepClone();
        }
        else if (symptom is BackupFailed or "task_failed" or "migration_failed" && request.Matches("value.errors_only"))
        {
            values["target"] = ResourceRef.Cluster.ToString();
        }

        if (symptom is not Unspecified)
        {
            values["symptom"] = symptom;
        }

        if (new PeriodReader(request.Message.Corrected.Words).GetEnd(request.Now) is { } end)
        {
            values["at"] = Timestamps.FormatIso(end);
        }

        List<ToolParameter> missing = [.. parameters.Where(p => p.IsRequired && !values.ContainsKey(p.Name))];
        // The other names and a negation describe the fault. Without a time, the diagnosis takes the latest fault.
        return new(values, missing, [.. names.Union(request.Mentions)], request.Mark("negation"))
        {
            Bindings = bindings,
            UsesPeriod = values.ContainsKey("at"),
        };
    }

    /// <summary>
    /// In "the migration of web to pve2", the guest is the subject. In "DNS does not work on pve2", a guest named dns that
    /// runs elsewhere may not be meant, so the node is diagnosed too. "The web UI of pve2" names no guest at all.
    /// </summary>
    private static List<Mention> SelectTargets(MatchRequest request)
    {
        var mentions = request.Mentions;
        var notNames = request
            .Find("diagnosis.not-subject")
            .SelectMany(match => request.Tokens.Take(match.Start..match.End))
            .Select(token => token.Name)
            .ToList();
        var node = mentions.FirstOrDefault(m => m.Node is not null && !notNames.Contains(m));
        var guests = mentions
            .Where(m => m.Guest is not null && (node is null || !notNames.Contains(m)))
            .DistinctBy(m => m.Called)
            .ToList();
        if (guests.Count == 0)
        {
            return [.. mentions.Where(m => m.Node is not null || m.Storage is not null).Take(1)];
        }

        return node is null || guests.Exists(m => m.Guest!.Node == node.Node!.Name) ? guests : [node, .. guests];
    }

    /// <summary>Without a node, the tool selects the worst of the local storages with one name.</summary>
    private static string FormatTarget(MatchRequest request, Mention target)
    {
        if ((target.Guest?.Ref ?? target.Node?.Ref) is { } reference)
        {
            return reference.ToString();
        }

        var storage = target.Storage!;
        var node = request.Mentions.FirstOrDefault(m => m.Node is not null)?.Node?.Name;
        return ResourceRef.Storage(storage.Shared || node is null ? storage.Name : $"{node}/{storage.Name}").ToString();
    }

    private static bool IsInLaterSentence(IReadOnlyList<Token> tokens, WordMatch match, WordMatch earlier) =>
        tokens.Take(match.Start + 1).Skip(earlier.End).Any(token => token.Break is not (' ' or ','));

    private static string FindSymptom(MatchRequest request, Mention? target)
    {
        // In "slow during the backup", the backup has not failed.
        var circumstances = request.Mark("diagnosis.circumstance");
        var symptom = request
            .Message.Lexicon.Sections.Where(s => s.StartsWith(SymptomPrefix, StringComparison.Ordinal))
            .FirstOrDefault(s => request.Find(s).Exists(match => !circumstances.Overlaps([match.Start, match.End - 1])))
            ?[SymptomPrefix.Length..];
        if (target is null)
        {
            return symptom ?? Unspecified;
        }

        var isRunning = target.Guest?.Status is GuestStatus.Running;
        if (IsAboutSlowApp(request))
        {
            return "slow";
        }

        if (request.App is not null)
        {
            return isRunning ? "service_down" : Unspecified;
        }

        return (target, symptom) switch
        {
            ({ Guest: null, Node: null }, not (BackupFailed or StorageFull)) => "storage_error",
            ({ Guest: not null } or { Node: not null }, StorageFull) => Unspecified,
            ({ Guest: null }, "stopped" or "start_failed") => "node_down",
            ({ Guest: null }, "service_down" or "locked") => Unspecified,
            ({ Guest: null, Node.Status: not NodeStatus.Online }, "unreachable") => "node_down",
            ({ Guest: not null }, "unreachable") when !isRunning => Unspecified,
            (_, "stopped") when isRunning && request.Matches("diagnosis.down-now") => "unreachable",
            _ => symptom ?? Unspecified,
        };
    }
}
