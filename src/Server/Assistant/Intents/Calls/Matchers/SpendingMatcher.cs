using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches questions about the cost of language models.</summary>
internal sealed class SpendingMatcher(QueryContext context)
{
    private static readonly string[] ModelCostWords = WordLists.Get("model-cost-words");

    public Intent.ToolCalls? MatchSpending() =>
        context.Mentions.Count == 0
        && (
            context.Input.HasAny("spent", "spend", "spending", "budget")
            || context.Input.HasAny("cost", "costs") && context.Input.HasAny(ModelCostWords)
        )
            ? QueryContext.BuildRead("get_spend", Topic.Spend, null, [])
            : null;
}
