using Jarvis.Platform.Core;
using Jarvis.Platform.Search;

namespace Jarvis.Assistant.Chat;

/// <summary>Answers a message that no read fits: with the status of its subject, or with links.</summary>
internal sealed class Fallback(CandidateRanker ranker, MatchAnswerFactory answers, List<Candidate> ranked)
{
    private const double MinLinkScore = 0.38;
    private const int MaxLinks = 2;
    private const int MaxFollowUpWords = 5;

    public Intent Create(MatchRequest request, Intent.Unrecognized miss)
    {
        if (request.IsHowTo || request.IsAdvice)
        {
            var reply = $"I cannot answer that: advice needs a language model. {MissReply.HelpHint}";
            return Link(includesActions: request.IsHowTo)
                ?? (miss.Miss?.Kind is MissKind.HowTo ? miss : miss with { Reply = reply });
        }

        if (request.Message.SentenceType is not SentenceType.Question || miss.Miss?.UnknownName is not null)
        {
            return miss;
        }

        return Read(FindStatusTool(request), request, ReadIntents.Doubt)
            ?? (request.IsQuestion ? Link(includesActions: false) : null)
            ?? miss;
    }

    /// <summary>Shows the open problems for the report of a fault that names no guest, node, storage or app.</summary>
    public Intent? ExplainWithoutSubject(MatchRequest request)
    {
        if (request.HasResource || request.IsAdvice || !Complaint.IsIn(request) || !request.Matches("diagnosis.report"))
        {
            return null;
        }

        var reason = Quotation.Create(request.Tokens, request.Mark("diagnosis.subject")) is { } name
            ? $"I found no guest or app named {name}."
            : "I cannot tell which guest or node that is about.";
        return Read(Complaint.Overview, request, $"{reason} Name one, and I will look for the cause.");
    }

    /// <summary>Repeats the previous read for a short question about its result: "when was that?".</summary>
    public Intent? Continue(MatchRequest request, Candidate? previous, Candidate? best)
    {
        var isShort = request.Tokens.Count <= MaxFollowUpWords && request.Mentions.All(name => name.Length == 0);
        var refersBack = request.Matches("follow-up.reference") && (best is null || request.ContentWords.Count == 0);
        return previous is { IsComplete: true } && isShort && refersBack && request is { IsAsked: true, IsHowTo: false }
            ? Read(
                previous.Capability.Id,
                request with
                {
                    Clusters = previous.Request.Clusters,
                },
                ReadIntents.Doubt,
                previous
            )
            : null;
    }

    private static string? FindStatusTool(MatchRequest request) =>
        request.FirstMention switch
        {
            _ when !request.IsAsked => null,
            _ when request.App is not null => "get_apps",
            { Guest: not null } => "get_guest_status",
            { Node: not null, Exact: true } => "get_node_status",
            { Storage: not null, Exact: true } => "get_storage",
            _ => request.Matches("match.everything") ? "get_cluster_status" : null,
        };

    private Intent.ToolCalls? Read(string? tool, MatchRequest request, string preamble, Candidate? previous = null) =>
        tool is not null
        && ranker.Bind(tool, request, previous) is { } read
        && answers.Create(read, ranked) is Intent.ToolCalls calls
            ? calls with
            {
                IsExact = false,
                Preamble = $"{preamble} {calls.Preamble}".TrimEnd(),
            }
            : null;

    private Intent? Link(bool includesActions)
    {
        var links = ranked
            .Where(c =>
                c.Capability.Kind is CapabilityKind.Manual
                || (includesActions && c is { IsChange: true, IsDeletion: false })
            )
            .Where(c => c.Similarity >= MinLinkScore && answers.IsUsable(c))
            .Take(MaxLinks)
            .Select(c => $"the {(c.IsChange ? "action" : "manual's section")} [{c.Title}]({c.Capability.Link})")
            .ToList();
        return links.Count == 0
            ? null
            : new Intent.Suggestion($"A full answer needs a language model. See also {DisplayFormat.List(links)}.");
    }
}
