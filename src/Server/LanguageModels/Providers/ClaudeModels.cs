using Jarvis.Server.LanguageModels.Providers.Middleware;

namespace Jarvis.Server.LanguageModels.Providers;

internal enum ClaudeModelStatus
{
    /// <summary>Offered in Settings.</summary>
    Current,

    /// <summary>Still served, but not offered.</summary>
    Legacy,

    Retired,
}

/// <summary>A Claude model with its published price and the strongest way to turn its thinking off.</summary>
internal sealed record ClaudeModel(string Id, Price Price, ThinkingControl ThinkingOff, ClaudeModelStatus Status);

/// <summary>What Anthropic's API does not report: prices, as published in December 2026.</summary>
internal static class ClaudeModels
{
    /// <summary>The newest Sonnet that can answer without thinking first, which voice needs.</summary>
    public const string Default = "claude-sonnet-5-5";

    public const decimal CacheReadFactor = 0.1m;
    public const decimal CacheWriteFactor = 1.25m;

    private static readonly Price Opus = CreatePrice(4, 20) with { CacheRead = 0.2m };
    private static readonly Price Haiku = CreatePrice(0.1m, 0.5m) with { LongPrompt = (100_000, 5m) };

    private static readonly IReadOnlyList<ClaudeModel> All =
    [
        new(Default, CreatePrice(2, 10), ThinkingControl.BetweenTools, ClaudeModelStatus.Current),
        new("claude-sonnet-5-6", CreatePrice(2, 10), ThinkingControl.LowEffort, ClaudeModelStatus.Current),
        new("claude-opus-5-6", Opus, ThinkingControl.LowEffort, ClaudeModelStatus.Current),
        new("claude-haiku-5-5", Haiku, ThinkingControl.Disabled, ClaudeModelStatus.Current),
        new("claude-opus-5-5", Opus, ThinkingControl.LowEffort, ClaudeModelStatus.Legacy),
        new("claude-opus-5", CreatePrice(5, 25), ThinkingControl.Disabled, ClaudeModelStatus.Legacy),
        new("claude-sonnet-5", CreatePrice(2, 10), ThinkingControl.Disabled, ClaudeModelStatus.Legacy),
        new("claude-sonnet-4-6", CreatePrice(3, 15), ThinkingControl.Disabled, ClaudeModelStatus.Legacy),
        new("claude-opus-4-5", CreatePrice(5, 25), ThinkingControl.Disabled, ClaudeModelStatus.Legacy),
        new("claude-haiku-4-5", CreatePrice(1, 5), ThinkingControl.Disabled, ClaudeModelStatus.Legacy),
        // A gateway at another address may still serve these.
        new("claude-sonnet-4-5", CreatePrice(3, 15), ThinkingControl.Disabled, ClaudeModelStatus.Retired),
        new("claude-sonnet-4-0", CreatePrice(3, 15), ThinkingControl.Disabled, ClaudeModelStatus.Retired),
        new("claude-opus-4-1", CreatePrice(15, 75), ThinkingControl.Disabled, ClaudeModelStatus.Retired),
    ];

    /// <summary>The default comes first.</summary>
    public static IEnumerable<ClaudeModel> Current => All.Where(model => model.Status is ClaudeModelStatus.Current);

    public static string CurrentIds => string.Join(", ", Current.Select(model => model.Id));

    /// <summary>Finds a model by its alias or its dated id.</summary>
    public static ClaudeModel? Find(string id) =>
        All.FirstOrDefault(model => id == model.Id || id.StartsWith($"{model.Id}-20", StringComparison.Ordinal));

    public static Price CreatePrice(decimal input, decimal output) =>
        new(input, output, input * CacheReadFactor, input * CacheWriteFactor);
}
