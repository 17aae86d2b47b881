using System.ComponentModel.DataAnnotations;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Assistant settings: spending caps, and timeouts and retries for model providers.</summary>
public sealed class AgentOptions
{
    internal const string Section = "Agent";

    /// <summary>Daily spending cap for models in US dollars (UTC day). 0 allows only free models.</summary>
    [Range(0.0, 10_000.0)]
    public decimal DailyUsd { get; set; } = 2;

    /// <summary>Monthly spending cap for models in US dollars (UTC month).</summary>
    [Range(0.0, 100_000.0)]
    public decimal MonthlyUsd { get; set; } = 30;

    /// <summary>Cost in US dollars after which a model no longer continues one request on its own.</summary>
    [Range(0.0, 10_000.0)]
    public decimal RequestUsd { get; set; } = 1;

    /// <summary>Cost in US dollars per UTC day after which the reports of standing requests use no paid model.</summary>
    [Range(0.0, 10_000.0)]
    public decimal StandingRequestsDailyUsd { get; set; } = 0.5m;

    /// <summary>Answers requests that the built-in assistant matches exactly without calling a model.</summary>
    public bool FastPath { get; set; } = true;

    /// <summary>Connection timeout for a provider in seconds.</summary>
    [Range(1, 120)]
    public int ConnectSeconds { get; set; } = 10;

    /// <summary>Timeout for the first token in seconds. A model on a CPU processes a long prompt slowly.</summary>
    [Range(1, 1_800)]
    public int FirstTokenSeconds { get; set; } = 120;

    /// <summary>Seconds added to <c>FirstTokenSeconds</c> when Ollama has to load the model first.</summary>
    [Range(0, 1_800)]
    public int ModelLoadSeconds { get; set; } = 300;

    /// <summary>Timeout between two tokens in seconds.</summary>
    [Range(1, 600)]
    public int BetweenTokensSeconds { get; set; } = 60;

    /// <summary>Maximum attempts for a request that is rejected before it produces any output.</summary>
    [Range(1, 10)]
    public int Attempts { get; set; } = 3;

    /// <summary>Maximum delay before a retry in seconds. A provider that asks for a longer delay is skipped.</summary>
    [Range(1, 300)]
    public int LongestRetryWaitSeconds { get; set; } = 20;
}

/// <summary>
/// A model's price from a given date, in US dollars per million tokens. Overrides the built-in price. If a model has
/// several entries, the most recent one in effect applies.
/// </summary>
public sealed class PriceOptions
{
    internal const string Section = "Agent:Prices:*";

    /// <summary>The model id, as sent to the provider.</summary>
    [Required(ErrorMessage = "{0} must be a model id.")]
    public string Model { get; set; } = "";

    /// <summary>The first day (UTC) on which this price applies. If empty, it always applies.</summary>
    public DateOnly? From { get; set; }

    /// <summary>Price of input tokens.</summary>
    [Range(0.0, 10_000.0)]
    public decimal InputPerMillion { get; set; }

    /// <summary>Price of output tokens, including thinking.</summary>
    [Range(0.0, 10_000.0)]
    public decimal OutputPerMillion { get; set; }

    /// <summary>
    /// Price of input tokens read from the provider's cache. Default: 0.1 times <c>InputPerMillion</c> for Claude,
    /// otherwise the same.
    /// </summary>
    [Range(0.0, 10_000.0)]
    public decimal? CacheReadPerMillion { get; set; }

    /// <summary>
    /// Price of input tokens written to the provider's cache. Default: 1.25 times <c>InputPerMillion</c> for Claude,
    /// OpenAI and OpenRouter, otherwise the same.
    /// </summary>
    [Range(0.0, 10_000.0)]
    public decimal? CacheWritePerMillion { get; set; }
}
