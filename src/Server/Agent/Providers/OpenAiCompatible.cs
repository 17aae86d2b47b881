using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent.Providers;

/// <summary>A model behind OpenAI's chat API: llama.cpp, Ollama, vLLM, or a company's.</summary>
internal sealed class OpenAiCompatible(
    OpenAiCompatibleOptions options,
    KeySource key,
    PriceTable prices,
    AgentOptions limits,
    TimeProvider time
) : Provider, IDisposable
{
    private readonly Lazy<HttpClient> _http = new(() => ProviderHttp.NewClient(options.Name, () => key.Place, limits));

    private readonly Uri _endpoint = options.Endpoint
        ?? throw new ArgumentException("It has no endpoint.", nameof(options));

    public override string Name => options.Name;

    public override string Vendor => "openai";

    public override Uri Address => _endpoint;

    public override IReadOnlyList<ModelCard> Models =>
        [
            new(
                options.Model,
                options.ContextTokens,
                options.MaxOutputTokens,
                prices.Of(options.Model)
                    ?? new(
                        options.InputPerMillion,
                        options.OutputPerMillion,
                        options.InputPerMillion,
                        options.InputPerMillion
                    ),
                options.CallsTools
            ),
        ];

    public override string? Unready =>
        key.Expected && !key.TryRead(out _, out var mistake) ? $"{Name} has no key: {mistake}." : null;

    public override bool HidesNames => options.HideNames;

    public override IChatClient Open(ModelCard model)
    {
        if (!key.TryRead(out var secret, out var mistake) && key.Expected)
        {
            throw new ProviderException(Name, Trouble.Key, $"{Name} has no key: {mistake}.");
        }

        return new WholeTurn(
            Name,
            model,
            new TimeoutClient(
                new ChatCompletions(_http.Value, _endpoint, secret, model.Id, _endpoint.Host == "api.openai.com"),
                Name,
                limits,
                time
            )
        );
    }

    public void Dispose()
    {
        if (_http.IsValueCreated)
        {
            _http.Value.Dispose();
        }
    }
}
