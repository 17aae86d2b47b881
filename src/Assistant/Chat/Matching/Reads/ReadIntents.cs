using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Turns a chosen read into its calls, and into the sentence that says what was looked up.</summary>
internal static class ReadIntents
{
    public const string Doubt = "This is the closest that I can look up.";

    /// <summary>From this score, a message without unknown words needs no language model.</summary>
    private const double MinExactScore = 0.85;

    /// <summary>Below this score, the answer says that the read is a guess. Words that the tool lacks raise it.</summary>
    private const double MinLikelyScore = 0.38;

    private const double UnknownWordsMargin = 0.3;

    /// <summary>Returns the calls, or a question for the value that is missing.</summary>
    public static Intent Create(Candidate read, Intent.Suggestion alternatives)
    {
        var state = alternatives.Match! with { Read = read };
        var calls = new ReadCalls(read).List();
        // After "which guests are not on atlas", "it" must not mean atlas.
        var names = read
            .Arguments.Targets.Concat(read.RowNames)
            .Where(name => MatchRequest.IsResource(name) && !read.Request.IsNegated(name))
            .ToList();
        var target = names.FirstOrDefault();
        if (calls.Count is 0 or > TurnLimits.MaxCalls)
        {
            return new Intent.DirectReply($"{read.Title}: {Ask(read, calls.Count)}")
            {
                Match = state,
                Subject = target,
            };
        }

        var doubt = read.Score < MinLikelyScore + (UnknownWordsMargin * read.UnknownShare) ? Doubt : null;
        // A model can investigate a complaint further.
        var isExact =
            read.Score >= MinExactScore
            && read.UnknownShare == 0
            && names.TrueForAll(name => name.Exact)
            && read.Capability.Id is not Complaint.Tool;
        return new Intent.ToolCalls([.. calls.Select(call => new ToolCallRequest(read.Capability.Id, call))], isExact)
        {
            Target = target,
            OtherTargets =
            [
                .. names
                    .Skip(1)
                    .Where(name => MatchRequest.GetPlaceholder(name) == MatchRequest.GetPlaceholder(target!)),
            ],
            HasOwnSubject = read.Request.App is not null,
            Match = state,
            Choices = alternatives.Choices,
            IgnoredWords = IgnoredParts.Quote(read),
            Preamble = $"{doubt} {TargetArguments.DescribeGuess(names)}".Trim() is { Length: > 0 } text ? text : null,
            RowNames = [.. read.RowNames.Select(name => (read.Capability.Id, name))],
            Footer = $"I looked up “{read.Title}”{DescribeFilters(read, calls)}.{DescribeIgnoredClusters(read, calls)}",
        };
    }

    /// <summary>Answers several questions at once. A follow-up continues the last one.</summary>
    /// <param name="parts">The reads of the questions.</param>
    /// <param name="unanswered">The other questions of the message, in quotation marks.</param>
    public static Intent? Combine(List<Intent.ToolCalls> parts, string? unanswered)
    {
        var calls = parts
            .SelectMany(part => part.Requests)
            .DistinctBy(call => (call.Tool, call.Arguments.ToJsonString()))
            .ToList();
        if (calls.Count > TurnLimits.MaxCalls)
        {
            return null;
        }

        var ignored = parts.Select(part => part.IgnoredWords).Append(unanswered).OfType<string>().ToList();
        return parts[^1] with
        {
            Requests = calls,
            // A model answers the parts in their context.
            IsExact = false,
            Target = parts.Select(part => part.Target).FirstOrDefault(target => target is not null),
            OtherTargets = [],
            IgnoredWords = ignored.Count == 0 ? null : DisplayFormat.List(ignored),
            RowNames = [.. parts.SelectMany(part => part.RowNames)],
            Footer = string.Join(' ', parts.Select(part => part.Footer).Distinct(StringComparer.Ordinal)),
        };
    }

    private static string Ask(Candidate read, int calls) =>
        read.Arguments.Missing.ElementAtOrDefault(0) switch
        {
            _ when calls > TurnLimits.MaxCalls =>
                $"That takes more than {TurnLimits.MaxCalls} lookups. Name fewer guests or nodes.",
            null => "The names are in different clusters. Ask about one of them.",
            { Facts.Format: ValueFormat.TaskId } => "Open the task on the Activity page to see its log.",
            { Name: "camera" } when read.Request.HomeNames.Cameras is { Count: > 0 } cameras =>
                $"Which camera? The available cameras are {DisplayFormat.List(cameras.Select(camera => camera.Name))}.",
            { Name: "camera" } =>
                "No cameras are configured. An administrator can add Frigate under Settings → Cameras.",
            { Words: [.., "mib" or "gib"] } size => $"How much {size.Label}?",
            var parameter => $"Which {parameter.Label}?",
        };

    /// <summary>Returns " (node: pve1, sorted by memory)", or nothing for a call without arguments.</summary>
    private static string DescribeFilters(Candidate read, List<JsonObject> calls)
    {
        var filters =
            from parameter in read.Parameters
            where parameter.Name is not "type" || !calls[0].ContainsKey("guest_type")
            let names = read
                .Arguments.Bindings.Where(binding =>
                    binding.Parameter == parameter.Name && binding.Resource is not null
                )
                .Select(binding => binding.Resource!.Guest?.DisplayName ?? binding.Resource.Called)
            let values = calls.Select(call => call[parameter.Name]).OfType<JsonNode>()
            where values.Any()
            let isNamed = names.Any() && parameter.Kind is ParameterKind.Guest or ParameterKind.Resource
            let texts = isNamed ? names : values.Select(v => ArgumentText.Format(parameter, v, read.Request.Message))
            select ArgumentText.DescribeFilter(parameter, texts);
        return string.Join(", ", filters) is { Length: > 0 } text ? $" ({text})" : "";
    }

    /// <summary>Returns a sentence if the calls do not read exactly the clusters that the message names.</summary>
    private static string DescribeIgnoredClusters(Candidate read, List<JsonObject> calls)
    {
        var named = read.Request.Clusters;
        var requested = calls.Select(call => call["cluster"]?.ToString() ?? "").ToHashSet(StringComparer.Ordinal);
        if (named.Count == 0 || requested.SetEquals(named))
        {
            return "";
        }

        var labels = named.Select(key => ClusterNames.Find(read.Request.Message.Clusters, key)!);
        return $" The result is not limited to {DisplayFormat.List(labels)}.";
    }
}
