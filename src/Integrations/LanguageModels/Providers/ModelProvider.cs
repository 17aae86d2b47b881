using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>A model at a hosted service or a local server. The router chooses between providers by their cards.</summary>
internal sealed class ModelProvider(
    ModelSettings settings,
    ApiKeySource key,
    PriceTable prices,
    IOptions<AgentOptions> limits,
    IHttpMessageHandlerFactory httpHandlers,
    TimeProvider time,
    OutboundTransport transport
) : IDisposable
{
    /// <summary>Costs about as much as the default daily spending cap at the prices of a large model.</summary>
    [Limit("Daily tokens of a hosted model that has neither a price nor a cap")]
    private const int UnpricedDailyTokens = 500_000;

    private readonly ProviderHttpHandler _connection = ProviderHttpHandler.Create(
        settings.Name,
        () => key.Location,
        httpHandlers
    );

    private readonly ParameterSupport _support = ParameterSupport.Create(settings.Preset, settings.Model);
    private OllamaServer? _ollama;

    public ModelSettings Settings => settings;

    /// <summary>The version of the stored settings. 0 for a model from the configuration.</summary>
    public long Version { get; set; }

    public bool HasKey => key.IsConfigured;

    public ProviderPreset Preset { get; } = settings.Preset;

    /// <summary>The unique display name.</summary>
    public string Name => settings.Name;

    /// <summary>The OpenTelemetry name (<c>gen_ai.provider.name</c>).</summary>
    public string Vendor =>
        Preset.Api switch
        {
            ModelApi.Messages => "anthropic",
            ModelApi.Gemini => "gcp.gemini",
            _ => "openai",
        };

    /// <summary>The base URL of the API.</summary>
    public Uri Address { get; } = settings.Address ?? throw new ArgumentException("No address.", nameof(settings));

    public ModelCard Card
    {
        get
        {
            // Ollama silently drops the oldest messages of a prompt that exceeds its context.
            var context = Math.Min(settings.ContextTokens, ReportedContextTokens ?? int.MaxValue);
            var output =
                context < settings.ContextTokens
                    ? Math.Min(settings.MaxOutputTokens, context / 4)
                    : settings.MaxOutputTokens;
            var price = GetPrice();
            // The configuration may give only one of the two prices.
            var isFullyPriced = price.IsFree || price is { Input: > 0, Output: > 0 };
            return new(settings.Model, context, output, price, settings.CallsTools)
            {
                Thinking = settings.Thinking,
                DailyTokens = settings.DailyTokens ?? (isFullyPriced ? null : UnpricedDailyTokens),
            };
        }
    }

    /// <summary>
    /// Why the provider cannot be used with its current settings and how to fix that, or null if it can be used.
    /// </summary>
    public string? UnavailableReason
    {
        get
        {
            if (key.ReadIfConfigured().Error is { } error)
            {
                return $"{Name} has no API key: {error}.";
            }

            var isRetired = Preset.FindModel(settings.Model)?.Status is KnownModelStatus.Retired;
            return isRetired && Address.Host == Preset.Address?.Host
                ? $"The provider has retired {settings.Model}. Choose one of "
                    + $"{string.Join(", ", Preset.CurrentModels.Select(model => model.Id))} in Settings → Models, or in the configuration."
                : null;
        }
    }

    /// <summary>Ollama's cloud-hosted models can only be recognized by their name suffix.</summary>
    public bool IsOnLocalNetwork =>
        ExternalAddress.IsPrivateHost(Address.Host)
        && !settings.Model.EndsWith("-cloud", StringComparison.OrdinalIgnoreCase)
        && !settings.Model.EndsWith(":cloud", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether another party runs the model. A paid model at a private address is behind a gateway.</summary>
    public bool IsHosted => Preset.IsHosted || !IsOnLocalNetwork || !GetPrice().IsFree;

    /// <summary>Whether the model may receive cluster data that no user has just asked it about.</summary>
    public bool AllowsBackground => settings.AllowBackground || !IsHosted;

    /// <summary>The identity under which users agree that a hosted model reads files. Null for a local model.</summary>
    public FileRecipient? FileRecipient => IsHosted ? FileRecipient.ForModel(Name, Address) : null;

    /// <summary>Whether names and addresses are replaced with aliases in requests.</summary>
    public bool HidesNames => settings.HideNames ?? !IsOnLocalNetwork;

    /// <summary>The context size that the server last reported for the model; null if it reported none.</summary>
    public int? ReportedContextTokens { get; set; }

    private OllamaServer Ollama => _ollama ??= new(settings, () => CreateHttp(_connection), transport.TimeoutClock);

    /// <summary>
    /// Creates a client that either returns a complete response or throws. It does not retry or track spending.
    /// </summary>
    public IChatClient CreateClient(ModelCard model)
    {
        IChatClient client = new TimeoutClient(CreateProtocolClient(model), Name, limits.Value, time);
        // Reasoning contains real names or aliases, so it does not outlast a change of that setting either.
        client = new ReasoningReplayClient(client, $"{Name}/{model.Id}/{Address}/{HidesNames}");
        client = new ToolCallBufferingChatClient(Name, model, client);
        if (Preset.Api is ModelApi.ChatCompletions)
        {
            client = new ThinkTagClient(client);
        }

        client = new ParameterFallbackClient(client, model, _support);
        client = new OllamaClient(client, Ollama, this);
        return new MissingModelClient(client, this, model.Id);
    }

    /// <summary>The models that the server offers to this key.</summary>
    /// <exception cref="ProviderException">The list cannot be read.</exception>
    public async Task<IReadOnlyList<AvailableModel>> ListModelsAsync(CancellationToken cancellationToken)
    {
        using var http = CreateHttp(_connection);
        var response = await ModelListing.ReadAsync(
            Name,
            token => RequestListAsync(http, token),
            ModelListing.Timeout,
            transport.TimeoutClock,
            cancellationToken
        );
        var listed = ModelListing.Parse(Name, response);
        var loaded = await Ollama.GetLoadedModelsAsync(cancellationToken) ?? [];
        List<AvailableModel> models =
        [
            .. listed
                .Select(model => loaded.FirstOrDefault(running => running.Id == model.Id) ?? model)
                .Select(model => Preset.FindModel(model.Id) is { } known ? model.WithPrice(known.Price) : model),
        ];
        RecordListing(models);
        return models;
    }

    /// <summary>Returns the server's entry for this model, or null. The chat works without a model list.</summary>
    public async Task<AvailableModel?> FindListingAsync(CancellationToken cancellationToken)
    {
        try
        {
            return RecordListing(await ListModelsAsync(cancellationToken));
        }
        catch (ProviderException)
        {
            return null;
        }
    }

    /// <summary>Returns the entry for this model, if any, and records its context size.</summary>
    public AvailableModel? RecordListing(IReadOnlyList<AvailableModel> models)
    {
        var listed = models.FirstOrDefault(model => model.Id == settings.Model)
            ?? models.FirstOrDefault(model => model.Matches(settings.Model));
        ReportedContextTokens = listed?.ContextTokens ?? ReportedContextTokens;
        return listed;
    }

    public void Dispose() => _connection.Dispose();

    private IChatClient CreateProtocolClient(ModelCard model) =>
        Preset.Api switch
        {
            ModelApi.Messages => new ClaudeMessagesClient(CreateStreamingHttp(), Address, model),
            ModelApi.Responses => new ResponsesApiClient(CreateStreamingHttp(), Address, model.Id),
            ModelApi.Gemini => new GeminiClient(CreateStreamingHttp(), Address, model.Id),
            _ => new ChatCompletionsClient(CreateStreamingHttp(ChunkNormalizer.Normalize), Address, model.Id)
            {
                RequestsCaching =
                    Preset.CachedOnRequest is { } prefix && model.Id.StartsWith(prefix, StringComparison.Ordinal),
            },
        };

    private Task<HttpResponseMessage> RequestListAsync(HttpClient http, CancellationToken cancellationToken) =>
        Preset.Api switch
        {
            ModelApi.Messages => ClaudeMessagesClient.ListModelsAsync(http, Address, cancellationToken),
            ModelApi.Gemini => http.GetAsync(
                new Uri(Address, $"/v1beta/models?pageSize={ModelListing.MaxModels}"),
                cancellationToken
            ),
            _ => http.GetAsync(ModelListing.Resolve(Address, "models"), cancellationToken),
        };

    private HttpClient CreateStreamingHttp(Func<string, string>? transform = null) =>
        CreateHttp(new EventStreamHandler(_connection, transform));

    private HttpClient CreateHttp(HttpMessageHandler handler)
    {
        var secret = key.ReadIfConfigured();
        return secret.Failed
            ? throw new ProviderException(Name, ProviderErrorKind.Key, $"{Name} has no API key: {secret.Error}.")
            : ProviderHeaders.CreateClient(handler, secret.Value, Preset.Api, settings.WorkspaceId);
    }

    private Price GetPrice()
    {
        var price = prices.Find(settings, Preset);
        if (price is { IsFree: false })
        {
            return price;
        }

        // A missing price makes only a local model free, and a price of 0 also a public one that has no key to bill.
        var isFree = price is null ? IsOnLocalNetwork && !Preset.IsHosted : IsOnLocalNetwork || !key.IsConfigured;
        return isFree && settings.DailyTokens is null ? Price.Free : Price.Unknown;
    }
}
