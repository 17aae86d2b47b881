using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Reads what only Ollama's own API reports. A server that does not have that API is not asked again.</summary>
internal sealed class OllamaServer(ModelSettings settings, Func<HttpClient> createClient, TimeProvider clock)
{
    private const int DefaultPort = 11434;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private volatile bool _mayBeOllama =
        !settings.Preset.IsHosted
        && settings.Address is { } address
        && address.AbsolutePath.TrimEnd('/').EndsWith("/v1", StringComparison.Ordinal)
        && (
            settings.Provider is "ollama" || address.Port == DefaultPort || ExternalAddress.IsPrivateHost(address.Host)
        );

    private volatile OllamaModel? _model;

    /// <summary>Null if the server is not Ollama or does not respond.</summary>
    public async Task<IReadOnlyList<AvailableModel>?> GetLoadedModelsAsync(CancellationToken cancellationToken)
    {
        try
        {
            return _mayBeOllama
                ? ModelListing.Parse(settings.Name, await SendAsync("ps", null, cancellationToken))
                : null;
        }
        catch (ProviderException e)
        {
            _mayBeOllama = e.IsTransient || e.Kind is ProviderErrorKind.Key;
            return null;
        }
    }

    /// <summary>Returns the model's settings, or Ollama's defaults if they cannot be read.</summary>
    public async Task<OllamaModel> GetModelAsync(CancellationToken cancellationToken)
    {
        try
        {
            return _model ??= OllamaModel.Parse(
                await SendAsync("show", new() { ["model"] = settings.Model }, cancellationToken)
            );
        }
        catch (ProviderException)
        {
            // The chat request reports the cause.
            return OllamaModel.Parse(default);
        }
    }

    private async Task<JsonElement> SendAsync(string path, JsonObject? body, CancellationToken cancellationToken)
    {
        using var http = createClient();
        var url = new Uri(ModelListing.Resolve(settings.Address!, ""), $"../api/{path}");
        return await ModelListing.ReadAsync(
            settings.Name,
            token => body is null ? http.GetAsync(url, token) : http.PostAsJsonAsync(url, body, token),
            Timeout,
            clock,
            cancellationToken
        );
    }
}
