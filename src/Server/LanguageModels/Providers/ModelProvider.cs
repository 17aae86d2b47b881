using Jarvis.Server.LanguageModels.Registry;
using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Outbound;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>
/// Base class for a hosted service or local server that serves models. The router chooses between providers by their
/// models' capabilities.
/// </summary>
internal abstract class ModelProvider
{
    /// <summary>Times the request for the list of models; see <see cref="OutboundTransport.TimeoutClock"/>.</summary>
    public TimeProvider TimeoutClock { get; init; } = TimeProvider.System;

    /// <summary>The unique display name.</summary>
    public abstract string Name { get; }

    /// <summary>The OpenTelemetry name (<c>gen_ai.provider.name</c>).</summary>
    public abstract string Vendor { get; }

    /// <summary>The base URL of the API.</summary>
    public abstract Uri Address { get; }

    public abstract IReadOnlyList<ModelCard> Models { get; }

    /// <summary>
    /// Why the provider cannot be used with its current settings and how to fix that, or null if it can be used.
    /// </summary>
    public abstract string? UnavailableReason { get; }

    /// <summary>Ollama's cloud-hosted models can only be recognized by their name suffix.</summary>
    public bool IsOnLocalNetwork =>
        ExternalAddress.IsPrivateHost(Address.Host)
        && !Models.Any(m =>
            m.Id.EndsWith("-cloud", StringComparison.OrdinalIgnoreCase)
            || m.Id.EndsWith(":cloud", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Whether another party runs the model. A paid model at a private address is behind a gateway.</summary>
    public virtual bool IsHosted => !IsOnLocalNetwork || Models.Any(model => !model.Price.IsFree);

    /// <summary>Whether an administrator has allowed background work, which only a hosted model needs.</summary>
    public abstract bool HasBackgroundConsent { get; }

    /// <summary>Whether the model may receive cluster data that no user has just asked it about.</summary>
    public bool AllowsBackground => HasBackgroundConsent || !IsHosted;

    /// <summary>An administrator's choice for <see cref="HidesNames"/>, or null to decide by the address.</summary>
    public abstract bool? HideNamesChoice { get; }

    /// <summary>Whether names and addresses are replaced with aliases in requests.</summary>
    public bool HidesNames => HideNamesChoice ?? !IsOnLocalNetwork;

    /// <summary>
    /// Creates a client that either returns a complete response or throws. It does not retry or track spending.
    /// </summary>
    public abstract IChatClient CreateClient(ModelCard model);

    /// <summary>The context size that the server last reported for the model; null if it reported none.</summary>
    public int? ReportedContextTokens { get; set; }

    /// <summary>The models that the server offers to this key.</summary>
    /// <exception cref="ProviderException">The list cannot be read.</exception>
    public abstract Task<IReadOnlyList<AvailableModel>> ListModelsAsync(CancellationToken cancellationToken);
}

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
internal sealed record TokenCounts(long Input, long CacheRead, long CacheWrite, long Output);

/// <summary>Prices in US dollars per million tokens, which equals microdollars per token.</summary>
internal sealed record Price(decimal Input, decimal Output, decimal CacheRead, decimal CacheWrite)
{
    public static Price Free { get; } = new(0, 0, 0, 0);

    /// <summary>A paid model that is limited by a token cap instead. Its calls are recorded without a cost.</summary>
    public static Price Unknown { get; } = Free with { IsKnown = false };

    public bool IsKnown { get; private init; } = true;

    /// <summary>The factor on all four prices for a prompt above a size.</summary>
    public (long AboveTokens, decimal Factor)? LongPrompt { get; init; }

    public bool IsFree => this == Free;

    /// <summary>Returns the cost in microdollars, rounded up.</summary>
    public long GetCostMicros(TokenCounts tokenCounts)
    {
        var micros =
            Input * Math.Max(0, tokenCounts.Input - tokenCounts.CacheRead - tokenCounts.CacheWrite)
            + CacheRead * tokenCounts.CacheRead
            + CacheWrite * tokenCounts.CacheWrite
            + Output * tokenCounts.Output;
        return (long)Math.Ceiling(micros * GetFactor(tokenCounts.Input));
    }

    /// <summary>Returns the highest possible cost in microdollars, whether or not the cache is used.</summary>
    public long GetMaxCostMicros(long input, long output) =>
        (long)
            Math.Ceiling(
                (Math.Max(Input, Math.Max(CacheRead, CacheWrite)) * input + Output * output) * GetFactor(input)
            );

    private decimal GetFactor(long input) => LongPrompt is { } tier && input > tier.AboveTokens ? tier.Factor : 1;
}
