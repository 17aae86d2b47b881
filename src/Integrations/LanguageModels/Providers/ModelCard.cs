namespace Jarvis.Integrations.LanguageModels;

/// <summary>A model's capabilities and price.</summary>
internal sealed record ModelCard(string Id, int ContextTokens, int MaxOutputTokens, Price Price, bool CallsTools)
{
    public ThinkingMode Thinking { get; init; }

    /// <summary>Maximum input and output tokens per day (UTC), or null for no token cap.</summary>
    public int? DailyTokens { get; init; }
}

/// <summary>Whether a model may think before it answers in the chat. Background jobs and voice always ask it not to.</summary>
public enum ThinkingMode
{
    /// <summary>The model's own default.</summary>
    Auto,

    /// <summary>Off, or the lowest effort for a model that always thinks.</summary>
    Off,
}

/// <summary>The token counts of a request. <see cref="Input"/> includes cached tokens.</summary>
internal sealed record TokenCounts(long Input, long CacheRead, long CacheWrite, long Output)
{
    /// <summary>The cost that the provider reported, or 0. OpenRouter's depends on the provider that it chose.</summary>
    public long BilledMicros { get; init; }
}

/// <summary>Prices in US dollars per million tokens, which equals microdollars per token.</summary>
internal sealed record Price(decimal Input, decimal Output, decimal CacheRead, decimal CacheWrite)
{
    public static Price Free { get; } = new(0, 0, 0, 0);

    /// <summary>A paid model that is limited by a token cap instead. Only a cost that its provider reports is recorded.</summary>
    public static Price Unknown { get; } = Free with { IsKnown = false };

    public bool IsKnown { get; private init; } = true;

    /// <summary>The factor on all four prices for a prompt above a size.</summary>
    public (long AboveTokens, decimal Factor)? LongPrompt { get; init; }

    public bool IsFree => this == Free;

    /// <summary>Returns the cost in microdollars, rounded up. It is never less than the billed cost.</summary>
    public long GetCostMicros(TokenCounts tokenCounts)
    {
        var micros =
            Input * Math.Max(0, tokenCounts.Input - tokenCounts.CacheRead - tokenCounts.CacheWrite)
            + CacheRead * tokenCounts.CacheRead
            + CacheWrite * tokenCounts.CacheWrite
            + Output * tokenCounts.Output;
        var calculated = (long)Math.Ceiling(micros * GetFactor(tokenCounts.Input));
        return IsFree ? 0 : Math.Max(calculated, tokenCounts.BilledMicros);
    }

    /// <summary>Returns the highest possible cost in microdollars, whether or not the cache is used.</summary>
    public long GetMaxCostMicros(long input, long output) =>
        (long)
            Math.Ceiling(
                (Math.Max(Input, Math.Max(CacheRead, CacheWrite)) * input + Output * output) * GetFactor(input)
            );

    private decimal GetFactor(long input) => LongPrompt is { } tier && input > tier.AboveTokens ? tier.Factor : 1;
}
