using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Assistant.Investigation;

/// <summary>Tracks the tool calls, time, cost and context that one investigation may still use.</summary>
internal sealed class InvestigationBudget(InvestigationOptions options, ModelCard card, int outputTokens)
{
    private const long MicrosPerCent = 10_000;

    [Limit("Part of an investigation's time in which the model can read")]
    private const double ReadingTimeShare = 0.6;
    private const double ReadingContextShare = 0.6;

    private int _toolCalls;

    public long SpentMicros { get; private set; }

    public void Spend(long micros) => SpentMicros += micros;

    /// <summary>Whether a request stays within the cost limit even at its highest possible cost.</summary>
    public bool CanAfford(long inputTokens, int requests = 1) =>
        SpentMicros + (requests * card.Price.GetMaxCostMicros(inputTokens, outputTokens))
        <= options.MaxCostCents * MicrosPerCent;

    public void CountToolCall() => _toolCalls++;

    /// <summary>
    /// Returns the limit that forbids further reads, or null. Time, money and context are held back for the report.
    /// </summary>
    public string? FindReachedLimit(long inputTokens, TimeSpan elapsed)
    {
        if (_toolCalls >= options.MaxToolCalls)
        {
            return "tool call limit";
        }

        if (elapsed.TotalSeconds >= options.MaxSeconds * ReadingTimeShare)
        {
            return "time limit";
        }

        if (!CanAfford(inputTokens, requests: 2))
        {
            return "cost limit";
        }

        return inputTokens > card.ContextTokens * ReadingContextShare ? "model's context limit" : null;
    }
}
