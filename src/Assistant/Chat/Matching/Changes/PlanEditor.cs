using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Assistant.Chat;

/// <summary>Applies a reply such as "make it 6 GB" or "skip the reboot" to a change that has not run yet.</summary>
internal sealed class PlanEditor(CandidateRanker ranker)
{
    /// <summary>A smaller amount of memory without a unit is in GiB.</summary>
    private const int MinBareMib = 128;

    /// <summary>
    /// Returns the pending change with the new values, as a proposal that has to be confirmed again. Returns null if
    /// nothing is pending, or if the clause with the value has a word that is neither a value nor a filler.
    /// </summary>
    public Intent? Edit(Utterance message, DialogueContext context, DateTimeOffset now)
    {
        var pending = context.Proposal ?? context.PendingReply ?? context.AwaitingApproval;
        if (pending is Intent.ToolCalls action && PlanRescheduler.Edit(message, action, now) is { } edited)
        {
            return edited;
        }

        var request = new MatchRequest(message, message.NamedResources, HomeEntityNames.None, now);
        return pending is Intent.ToolCalls { Requests.Count: > 1 } steps
            ? RemoveRestarts(request, steps) ?? EditSteps(request, steps)
            : EditCall(request, pending);
    }

    private static Intent.ToolCalls? RemoveRestarts(MatchRequest request, Intent.ToolCalls plan)
    {
        var words = request.Mark("value.no-reboot").ToHashSet();
        var kept = plan.Requests.Where(call => call.Tool is not ("restart_vm" or "restart_container")).ToList();
        var isPartOfPlan = kept.Count > 0 && kept.Count < plan.Requests.Count;
        return isPartOfPlan && words.Count > 0 && FindRemarks(request, words, []) is []
            ? Replace(plan, kept, "New plan (no restart).")
            : null;
    }

    /// <summary>Edits the steps that take the new value, and keeps the others. Null if it fits different tools.</summary>
    private Intent.ToolCalls? EditSteps(MatchRequest request, Intent.ToolCalls plan)
    {
        var edits = plan
            .Requests.Select(call => EditCall(request, plan with { Requests = [call] }) as Intent.ToolCalls)
            .ToList();
        var requests = plan.Requests.Zip(edits, (call, edit) => edit?.Requests[0] ?? call);
        return edits.OfType<Intent.ToolCalls>().DistinctBy(edit => edit.Requests[0].Tool).ToList() is [var only]
            ? only with
            {
                Requests = [.. requests],
            }
            : null;
    }

    private Intent? EditCall(MatchRequest request, Intent? pending)
    {
        var message = request.Message;
        if (GetCall(pending) is not { } call || ranker.Bind(call.Tool, request) is not { Tool: { } tool } change)
        {
            return null;
        }

        // "Restart it" is a request of its own, also if the plan has an option of that name.
        var options = change
            .Parameters.Where(p => p.IsNumber || (p.Type is "boolean" && MaySetFlag(request, p)))
            .ToList();
        var filled = new ArgumentFiller(request, change.Vocabulary, tool).Fill(options);
        var used = filled.UsedTokens.ToHashSet();
        var edits = options
            .Where(p => filled.Values.ContainsKey(p.Name))
            .ToDictionary(p => p, p => filled.Values[p.Name]!);
        if (
            edits.Count == 0
            && FindReplacement(request, pending!, call, change.Parameters) is var (replaced, newValue, index)
        )
        {
            edits[replaced] = newValue;
            used.Add(index);
        }

        List<ToolParameter> changed = [.. edits.Keys];
        // "2 GB more" can refer to the current value or to the planned one.
        var isTotal = changed is [{ Words: [not "add", ..] } only] && call.Arguments.ContainsKey(only.Name);
        if (
            isTotal
            && pending is Intent.ToolCalls plan
            && request.Mentions.Count == 0
            && request.Matches("plan.relative")
        )
        {
            return new Intent.DirectReply("What should the new total be?")
            {
                IncompleteCall = call,
                Subject = plan.Target,
            };
        }

        if (changed.Count == 0 || FindRemarks(request, used, changed) is not { } remarks)
        {
            return null;
        }

        var arguments = edits.Aggregate(call.Arguments, (result, edit) => result.With(edit.Key.Name, edit.Value));
        var values = edits.Select(edit => $"{edit.Key.Label}: {ArgumentText.Format(edit.Key, edit.Value, message)}");
        var summary = $"New plan ({string.Join(", ", values)}).";
        return Propose(pending!, call with { Arguments = arguments }, summary, message) with
        {
            BypassesModel = true,
            IgnoredWords = Quotation.Create(request.Tokens, remarks),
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

    /// <summary>
    /// Finds a value that only the plan connects to a parameter: "8 is better", "atlas, I mean", "call it pre-32".
    /// </summary>
    private static (ToolParameter Parameter, JsonNode Value, int Token)? FindReplacement(
        MatchRequest request,
        Intent pending,
        ToolCallRequest call,
        IReadOnlyList<ToolParameter> parameters
    )
    {
        var input = request.Message.Tokenized;
        var asked = (pending as Intent.DirectReply)?.AskedParameter;
        var given = parameters.Where(p => call.Arguments.ContainsKey(p.Name) || p.Name == asked).ToList();
        var numbers = given.FindAll(p => p is { IsNumber: true, Kind: ParameterKind.Other });
        var mayNamePlace = !input.HasQuestionMark && !input.IsFollowUp;
        // The node of a new guest is its destination. The node of a reboot is its target, which a reply does not edit.
        var nodeParameter =
            pending is Intent.Suggestion && parameters.All(p => p.Name is not "target_node") ? "node" : "target_node";
        foreach (var (index, token) in request.Tokens.Index().Where(t => !IsRejectedName(request, t.Index)))
        {
            if (numbers is [var number] && token.Name is null && ReadBareNumber(token.Text, number) is { } amount)
            {
                // "To 100" is no amount to add.
                return number.Words[0] is "add" && input.HasPhrase($"to {token.Text}") ? null : (number, amount, index);
            }

            var isNewName = input.HasPhrase($"call it {token.Text}", $"name it {token.Text}");
            var name = token.Name switch
            {
                null when isNewName || (asked is "name" && IsOnlyName(request)) => "name",
                { Node: not null } when mayNamePlace => nodeParameter,
                // A guest of that name would be another target.
                { Storage: not null }
                    when mayNamePlace && (token.Name.Guest is null || input.HasAny("to", "on", "use")) => "storage",
                _ => null,
            };
            if (parameters.FirstOrDefault(p => p.Name == name) is { } parameter)
            {
                return (parameter, token.Name?.Called ?? token.Text, index);
            }
        }

        return null;
    }

    private static bool IsOnlyName(MatchRequest request) =>
        request.Tokens is [var word]
        && !Vocabulary.IsKnownWord(word.Text)
        && request.Mark("any", "retraction", "thanks").Count == 0;

    private static long? ReadBareNumber(string word, ToolParameter parameter)
    {
        if (!int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return null;
        }

        return parameter.Words[^1] is "mib" && number < MinBareMib ? number * 1024L : number;
    }

    // "To nas, not pbs".
    private static bool IsRejectedName(MatchRequest request, int index) =>
        request.Tokens[index].Name is not null && request.Tokens.ElementAtOrDefault(index - 1)?.Text is "not";

    private static bool MaySetFlag(MatchRequest request, ToolParameter flag) =>
        request.Matches($"value.no-{flag.Name}") || request.Message.Tokenized.HasAny("with");

    /// <summary>Returns the tokens of the clauses that only comment on the edit, or null if they may mean more.</summary>
    private static List<int>? FindRemarks(MatchRequest request, HashSet<int> used, List<ToolParameter> changed)
    {
        var tokens = request.Tokens;
        var accounted = request.Mark(["plan.edit", .. changed.Select(p => $"value.{p.Words[0]}")]);
        accounted.UnionWith(used);
        var unaccounted = Enumerable
            .Range(0, tokens.Count)
            .Where(i =>
                !accounted.Contains(i)
                && !IsRejectedName(request, i)
                && !changed.Exists(p => p.Words.Contains(tokens[i].Text))
            )
            .ToList();
        var clauses = Enumerable.Range(0, tokens.Count).ToLookup(GetClause);
        var remarks = unaccounted.Select(GetClause).Distinct().SelectMany(clause => clauses[clause]).ToList();
        var essential = request.Mark("time", "condition", "remark.forbidden", "reason.forbidden", "match.question");
        essential.ExceptWith(accounted);
        essential.UnionWith(used);
        return remarks.Exists(index => essential.Contains(index) || tokens[index].Name is not null) ? null : remarks;

        int GetClause(int index) => tokens.Take(index + 1).Count(token => token.Break is not ' ');
    }

    private static Intent.ToolCalls Replace(Intent.ToolCalls plan, List<ToolCallRequest> requests, string summary) =>
        plan with
        {
            Requests = requests,
            IsExact = false,
            Preamble = summary,
            Template = null,
            Notice = null,
            IgnoredWords = null,
            BypassesModel = true,
        };

    private static Intent Propose(Intent pending, ToolCallRequest call, string summary, Utterance message) =>
        pending switch
        {
            Intent.ToolCalls calls => Replace(calls, [call], summary),
            Intent.Suggestion { Offer: { } offer } => new Intent.Suggestion(
                $"{summary} Nothing has changed yet: use the button to review and run it."
            )
            {
                Offer = offer with { Args = JsonElement.Parse(call.Arguments.ToJsonString()) },
                Subject = pending.Subject,
            },
            { Subject: { } guest } when call.Tool is DiskGrowth.Tool && !call.Arguments.ContainsKey("disk") =>
                new DiskGrowth(guest, message.Clusters).GrowBy(
                    long.Parse($"{call.Arguments["add_gib"]}", CultureInfo.InvariantCulture),
                    isExact: false
                ),
            _ => new Intent.ToolCalls([call], IsExact: false) { Target = pending.Subject, Action = ActionKind.Change },
        };
}
