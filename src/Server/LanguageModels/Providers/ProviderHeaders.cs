using Jarvis.Server.Platform.Outbound;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>
/// Decides which headers a provider gets. The SDKs add details of this machine and headers from environment variables, and require
/// a key even for servers that take none.
/// </summary>
internal sealed class ProviderHeaders(string key, HttpMessageHandler inner) : DelegatingHandler(inner)
{
    /// <summary>What the SDKs are given instead of the key. It is never sent.</summary>
    public const string PlaceholderKey = "placeholder";

    private static readonly string[] Allowed = ["Accept", "anthropic-version"];

    /// <summary>A client for one key, or for none if it is empty. The connection stays the provider's.</summary>
    public static HttpClient CreateClient(HttpMessageHandler connection, string key) =>
        new HttpClient(new ProviderHeaders(key, connection), disposeHandler: false).WithoutTimeout();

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

        if (key.Length > 0)
        {
            request.Headers.Authorization = new("Bearer", key);
        }

        return base.SendAsync(request, cancellationToken);
    }
}
