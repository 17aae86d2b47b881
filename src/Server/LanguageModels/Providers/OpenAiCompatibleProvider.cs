using Jarvis.Server.LanguageModels.Providers.Middleware;
using Jarvis.Server.LanguageModels.Registry;
using Jarvis.Server.LanguageModels.Spending;
using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Secrets;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>A model served through OpenAI's chat API, such as by llama.cpp, Ollama, vLLM or a hosted service.</summary>
internal sealed class OpenAiCompatibleProvider(
    OpenAiCompatibleOptions options,
    ApiKeySource key,
    PriceTable prices,
    AgentOptions limits,
    IHttpMessageHandlerFactory httpHandlers,
    TimeProvider time
) : ModelProvider, IDisposable
{
    private const int OllamaPort = 11434;

    /// <summary>Costs about as much as the default daily spending cap at the prices of a large model.</summary>
    [Limit("Daily tokens of a hosted model that has an API key, but neither a price nor a cap")]
    private const int UnpricedDailyTokens = 500_000;
    private static readonly TimeSpan OllamaTimeout = TimeSpan.FromSeconds(2);

    private readonly Lazy<ProviderHttpHandler> _http = new(() =>
        ProviderHttpHandler.Create(options.Name, () => key.Location, httpHandlers)
    );

    private readonly Uri _endpoint = options.Endpoint
        ?? throw new ArgumentException("The endpoint is missing.", nameof(options));

    // Current OpenAI models accept tools on this API only with thinking off, even if it was not asked for.
    private readonly ParameterSupport _support = new(
        new(ThinkingControl.ModelDefault, ThinkingControl.Disabled),
        new(
            ThinkingControl.DisabledAndTemplate,
            ThinkingControl.Disabled,
            ThinkingControl.Template,
            ThinkingControl.LowEffort,
            ThinkingControl.ModelDefault
        )
    )
    {
        UsesMaxCompletionTokens = options.Endpoint?.Host == "api.openai.com",
    };

    private volatile bool _mayBeOllama =
        options.Endpoint is { } endpoint
        && endpoint.AbsolutePath.TrimEnd('/').EndsWith("/v1", StringComparison.Ordinal)
        && (endpoint.Port == OllamaPort || endpoint.IsLoopback || ExternalAddress.IsPrivateHost(endpoint.Host));

    public override string Name => options.Name;

    public override string Vendor => "openai";

    public override Uri Address => _endpoint;

    public override IReadOnlyList<ModelCard> Models
    {
        get
        {
            var price = prices.Find(options.Model)
                ?? new(
                    options.InputPerMillion,
                    options.OutputPerMillion,
                    options.InputPerMillion,
                    options.InputPerMillion
                );

            // A public service that needs a key is not free just because no price was entered.
            var isUnpriced = price.IsFree && key.IsConfigured && !ExternalAddress.IsPrivateHost(_endpoint.Host);
            var dailyTokens = options.DailyTokens ?? (isUnpriced ? UnpricedDailyTokens : null);
            if (price.IsFree && dailyTokens is not null)
            {
                price = Price.Unknown;
            }

            // Ollama silently drops the oldest messages of a prompt that exceeds its context.
            var context = Math.Min(options.ContextTokens, ReportedContextTokens ?? int.MaxValue);
            var output =
                context < options.ContextTokens
                    ? Math.Min(options.MaxOutputTokens, context / 4)
                    : options.MaxOutputTokens;
            return
            [
                new(options.Model, context, output, price, options.CallsTools)
                {
                    Thinking = options.Thinking,
                    DailyTokens = dailyTokens,
                },
            ];
        }
    }

    public override string? UnavailableReason =>
        key.IsConfigured && !key.TryRead(out _, out var error) ? $"{Name} has no API key: {error}." : null;

    public override bool HasBackgroundConsent => options.AllowBackground;

    public override bool? HideNamesChoice => options.HideNames;

    public override IChatClient CreateClient(ModelCard model)
    {
        var http = ProviderHeaders.CreateClient(new ChunkNormalizer(_http.Value), ReadKey());
        IChatClient client = new ChatCompletionsClient(http, _endpoint, model.Id);
        client = new TimeoutClient(client, Name, limits, time);
        // Reasoning contains real names or aliases, so it does not outlast a change of that setting either.
        client = new ReasoningReplayClient(client, $"{Name}/{model.Id}/{_endpoint}/{HidesNames}");
        client = new ToolCallBufferingChatClient(Name, model, client);
        client = new ThinkTagClient(client);
        client = new ParameterFallbackClient(client, model, _support);
        client = new OllamaClient(client, NeedsLoadingAsync);
        return new MissingModelClient(client, this, model.Id);
    }

    public override async Task<IReadOnlyList<AvailableModel>> ListModelsAsync(CancellationToken cancellationToken)
    {
        var listed = await GetListAsync(
            ModelListing.Resolve(_endpoint, "models"),
            ModelListing.Timeout,
            cancellationToken
        );
        var loaded = await GetLoadedOllamaModelsAsync(cancellationToken) ?? [];
        List<AvailableModel> models =
        [
            .. listed.Select(model => loaded.FirstOrDefault(running => running.Id == model.Id) ?? model),
        ];
        RecordContextSize(models);
        return models;
    }

    public void Dispose()
    {
        if (_http.IsValueCreated)
        {
            _http.Value.Dispose();
        }
    }

    private string ReadKey() =>
        key.TryRead(out var secret, out var error) || !key.IsConfigured
            ? secret
            : throw new ProviderException(Name, ProviderErrorKind.Key, $"{Name} has no API key: {error}.");

    private async Task<bool> NeedsLoadingAsync(CancellationToken cancellationToken)
    {
        if (await GetLoadedOllamaModelsAsync(cancellationToken) is not { } loaded)
        {
            return false;
        }

        RecordContextSize(loaded);
        return !loaded.Any(model => model.Matches(options.Model));
    }

    private void RecordContextSize(IReadOnlyList<AvailableModel> models) =>
        ReportedContextTokens = models.FirstOrDefault(model => model.Matches(options.Model))?.ContextTokens
            ?? ReportedContextTokens;

    /// <summary>Null if the server is not Ollama or does not respond.</summary>
    private async Task<IReadOnlyList<AvailableModel>?> GetLoadedOllamaModelsAsync(CancellationToken cancellationToken)
    {
        if (!_mayBeOllama)
        {
            return null;
        }

        try
        {
            var address = new Uri(ModelListing.Resolve(_endpoint, ""), "../api/ps");
            return await GetListAsync(address, OllamaTimeout, cancellationToken);
        }
        catch (ProviderException e)
        {
            _mayBeOllama = e.IsTransient || e.Kind is ProviderErrorKind.Key;
            return null;
        }
    }

    private async Task<IReadOnlyList<AvailableModel>> GetListAsync(
        Uri address,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        using var http = ProviderHeaders.CreateClient(_http.Value, ReadKey());
        return await ModelListing.GetAsync(
            Name,
            token => http.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, token),
            timeout,
            TimeoutClock,
            cancellationToken
        );
    }
}
