using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Decides which headers a provider gets. The SDKs add details of this machine and headers from environment variables, and require
/// a key even for servers that take none.
/// </summary>
internal sealed class ProviderHeaders(string key, ModelApi api, string? workspaceId, HttpMessageHandler inner)
    : DelegatingHandler(inner)
{
    /// <summary>What the SDKs are given instead of the key. It is never sent.</summary>
    public const string PlaceholderKey = "placeholder";

    private const string GoogleKey = "x-goog-api-key";
    private static readonly string[] Allowed = ["Accept", "anthropic-version"];

    /// <summary>A client for one key, or for none if it is empty. The connection stays the provider's.</summary>
    public static HttpClient CreateClient(
        HttpMessageHandler connection,
        string key,
        ModelApi api = ModelApi.ChatCompletions,
        string? workspaceId = null
    ) => new HttpClient(new ProviderHeaders(key, api, workspaceId, connection), disposeHandler: false).WithoutTimeout();

    /// <summary>Returns the key that a request was sent with, so that it can be removed from an error.</summary>
    public static string? GetKey(HttpRequestMessage request) =>
        request.Headers.TryGetValues(GoogleKey, out var keys) ? keys.First() : request.Headers.Authorization?.Parameter;

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var names = request.Headers.NonValidated.Select(header => header.Key);
        foreach (var name in names.Except(Allowed, StringComparer.OrdinalIgnoreCase).ToList())
        {
            request.Headers.Remove(name);
        }

        if (api is ModelApi.Gemini)
        {
            request.Headers.Add(GoogleKey, key);
        }
        else if (key.Length > 0)
        {
            request.Headers.Authorization = new("Bearer", key);
        }

        // Anthropic rejects an empty value.
        if (!string.IsNullOrEmpty(workspaceId))
        {
            request.Headers.Add("anthropic-workspace-id", workspaceId);
        }

        return base.SendAsync(request, cancellationToken);
    }
}
