using Jarvis.Server.LanguageModels.Providers.Middleware;
using Jarvis.Server.LanguageModels.Registry;
using Jarvis.Server.LanguageModels.Spending;
using Jarvis.Server.Platform.Secrets;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>Claude, through Anthropic's Messages API.</summary>
internal sealed class ClaudeProvider(
    ClaudeOptions options,
    ApiKeySource key,
    PriceTable prices,
    AgentOptions limits,
    IHttpMessageHandlerFactory httpHandlers,
    TimeProvider time
) : ModelProvider, IDisposable
{
    private static readonly ThinkingControl[] ThinkingOff =
    [
        ThinkingControl.Disabled,
        ThinkingControl.BetweenTools,
        ThinkingControl.LowEffort,
        ThinkingControl.ModelDefault,
    ];

    private readonly Lazy<ProviderHttpHandler> _http = new(() =>
        ProviderHttpHandler.Create("Claude", () => key.Location, httpHandlers)
    );

    private readonly ParameterSupport _support = new(
        new(ThinkingControl.ModelDefault),
        new(ThinkingOff)
        {
            Accepted = ClaudeModels.Find(options.Model) is { } known
                ? Array.IndexOf(ThinkingOff, known.ThinkingOff)
                : 0,
        }
    );

    public override string Name => "Claude";

    public override string Vendor => "anthropic";

    public override Uri Address => options.BaseUrl;

    public override IReadOnlyList<ModelCard> Models =>
        FindPrice() is { } price
            ?
            [
                new(options.Model, options.ContextTokens, options.MaxOutputTokens, price, CallsTools: true)
                {
                    Thinking = options.Thinking,
                    DailyTokens = options.DailyTokens,
                },
            ]
            : [];

    public override string? UnavailableReason
    {
        get
        {
            if (!key.TryRead(out _, out var error))
            {
                return $"Claude has no API key: {error}.";
            }

            if (
                Address.Host == "api.anthropic.com"
                && ClaudeModels.Find(options.Model)?.Status is ClaudeModelStatus.Retired
            )
            {
                return $"Anthropic has retired {options.Model}. Choose one of {ClaudeModels.CurrentIds} in Settings, "
                    + $"Models, or in Agent:Claude:Model.";
            }

            return Models.Count == 0
                ? $"Claude was skipped: the price of {options.Model} is not known. "
                    + $"Set it in Agent:Prices, or set a token cap in Agent:Claude:DailyTokens."
                : null;
        }
    }

    public override bool IsHosted => true;

    public override bool HasBackgroundConsent => options.AllowBackground;

    public override bool? HideNamesChoice => options.HideNames;

    public override IChatClient CreateClient(ModelCard model)
    {
        IChatClient client = new ClaudeMessagesClient(
            ProviderHeaders.CreateClient(_http.Value, ReadKey()),
            Address,
            model
        );
        client = new TimeoutClient(client, Name, limits, time);
        client = new ReasoningReplayClient(client, $"{Name}/{model.Id}");
        client = new ToolCallBufferingChatClient(Name, model, client);
        client = new ParameterFallbackClient(client, model, _support);
        return new MissingModelClient(client, this, model.Id);
    }

    public override async Task<IReadOnlyList<AvailableModel>> ListModelsAsync(CancellationToken cancellationToken)
    {
        using var http = ProviderHeaders.CreateClient(_http.Value, ReadKey());
        var listed = await ModelListing.GetAsync(
            Name,
            token => ClaudeMessagesClient.ListModelsAsync(http, Address, token),
            ModelListing.Timeout,
            TimeoutClock,
            cancellationToken
        );
        ReportedContextTokens = listed.FirstOrDefault(model => model.Matches(options.Model))?.ContextTokens;
        return [.. listed.Select(WithPrice)];
    }

    public void Dispose()
    {
        if (_http.IsValueCreated)
        {
            _http.Value.Dispose();
        }
    }

    private string ReadKey() =>
        key.TryRead(out var secret, out var error)
            ? secret
            : throw new ProviderException(Name, ProviderErrorKind.Key, $"Claude has no API key: {error}.");

    private static AvailableModel WithPrice(AvailableModel model)
    {
        var price = ClaudeModels.Find(model.Id)?.Price;
        return model with { InputPerMillion = price?.Input, OutputPerMillion = price?.Output };
    }

    private Price? FindPrice()
    {
        var entered = options is { InputPerMillion: { } input, OutputPerMillion: { } output }
            ? ClaudeModels.CreatePrice(input, output)
            : null;
        var price = prices.Find(options.Model, ClaudeModels.CacheReadFactor, ClaudeModels.CacheWriteFactor)
            ?? entered
            ?? ClaudeModels.Find(options.Model)?.Price;
        return options.DailyTokens is not null && price is null or { IsFree: true } ? Price.Unknown : price;
    }
}
