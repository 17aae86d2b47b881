using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>Applies a reply such as "make it 6 GB" or "skip the reboot" to a change that has not run yet.</summary>
internal sealed class PlanEditor(CandidateRanker ranker)
{
    /// <summary>
    /// Returns the pending change with the new values, as a proposal that has to be confirmed again. Returns null if
    /// nothing is pending, or if the message has any word that is neither a value of that change nor a filler.
    /// </summary>
    public Intent? Edit(Utterance message, DialogueContext context, DateTimeOffset now)
    {
        var pending = context.Proposal ?? context.PendingReply ?? context.AwaitingApproval;
        if (message.NamedResources.Count > 0 || GetCall(pending) is not { } call)
        {
            return null;
        }

        var request = new MatchRequest(message, [], HomeEntityNames.None, now);
        if (ranker.Bind(call.Tool, request) is not { Tool: { } tool } change)
        {
            return null;
        }

        // "Restart it" is a request of its own, also if the plan has an option of that name.
        var options = change
            .Parameters.Where(p => p.IsNumber || (p.Type is "boolean" && MaySetFlag(request, p)))
            .ToList();
        var filled = new ArgumentFiller(request, change.Vocabulary, tool) { KeepsDefaults = true }.Fill(options);
        var changed = options.FindAll(p => filled.Values.ContainsKey(p.Name));
        if (changed.Count == 0 || !IsOnlyValues(request, filled, changed))
        {
            return null;
        }

        var arguments = (JsonObject)call.Arguments.DeepClone();
        foreach (var parameter in changed)
        {
            arguments[parameter.Name] = filled.Values[parameter.Name]!.DeepClone();
        }

        var values = changed.Select(p => ArgumentText.Describe(p, [arguments[p.Name]!], message));
        return Propose(pending!, call with { Arguments = arguments }, $"New plan ({string.Join(", ", values)}).") with
        {
            BypassesModel = true,
        };
    }

    private static ToolCallRequest? GetCall(Intent? pending) =>
        pending switch
        {
            Intent.ToolCalls { Requests: [var call] } => call,
            Intent.DirectReply reply => reply.IncompleteCall,
            Intent.Suggestion { Offer: { } offer } => new(
                offer.Tool,
                JsonNode.Parse(offer.Args.GetRawText())!.AsObject()
            ),
            _ => null,
        };

    private static bool MaySetFlag(MatchRequest request, ToolParameter flag) =>
        request.Matches($"value.no-{flag.Name}") || request.Message.Tokenized.HasAny("with");

    private static bool IsOnlyValues(MatchRequest request, FilledArguments filled, List<ToolParameter> changed)
    {
        var accounted = request.Mark(["plan.edit", .. changed.Select(p => $"value.{p.Words[0]}")]);
        accounted.UnionWith(filled.UsedTokens);
        return request
            .Tokens.Index()
            .All(token => accounted.Contains(token.Index) || changed.Exists(p => p.Words.Contains(token.Item.Text)));
    }

    private static Intent Propose(Intent pending, ToolCallRequest call, string summary) =>
        pending switch
        {
            Intent.ToolCalls calls => calls with
            {
                Requests = [call],
                IsExact = false,
                Preamble = summary,
                Template = null,
                Notice = null,
            },
            Intent.Suggestion { Offer: { } offer } => new Intent.Suggestion(
                $"{summary} Nothing has changed yet: use the button to review and run it."
            )
            {
                Offer = offer with { Args = JsonElement.Parse(call.Arguments.ToJsonString()) },
                Subject = pending.Subject,
                Match = new() { HasOffer = true },
            },
            _ => new Intent.ToolCalls([call], IsExact: false) { Target = pending.Subject, Action = ActionKind.Change },
        };
}
