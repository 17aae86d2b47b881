using System.Net;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

/// <summary>Home Assistant is unreachable or rejected a request. The message can be shown to users.</summary>
internal sealed class HomeException(string message) : Exception(message)
{
    public const string NotSetUpMessage =
        "Home Assistant is not set up. An administrator can connect it under Settings → Home.";

    /// <summary>
    /// Authentication failed. An immediate retry is pointless and may get this server's IP address banned.
    /// </summary>
    public bool IsAuthFailure { get; init; }

    /// <summary>The command may have run anyway: it was sent, and no response rejected it.</summary>
    public bool MayHaveRun { get; init; }
}

/// <summary>The name, version and temperature unit that Home Assistant reports.</summary>
internal sealed record HomeAssistantConfig(string Name, string Version, string Unit);

/// <summary>
/// Client for the Home Assistant REST API. Verifies certificates, does not follow redirects and limits the response
/// size.
/// </summary>
internal sealed class HomeAssistantClient(IHttpClientFactory httpClients) : IDisposable
{
    public const string TokenRejectedMessage =
        "Home Assistant rejected the token. Create a new long-lived access token in Home Assistant "
        + "(your profile → Security) and enter it here.";
    private const int MaxResponseBytes = 1024 * 1024;
    private const int MaxErrorLength = 300;

    private readonly HttpClient _http = httpClients.CreateClient(nameof(HomeAssistantClient));

    /// <summary>Registers the named HTTP client that this class uses.</summary>
    public static void AddHttpClient(IServiceCollection services) =>
        services
            .AddNamedHttpClient(nameof(HomeAssistantClient), _ => new()
                {
                    ConnectTimeout = TimeSpan.FromSeconds(5),
                    PooledConnectionLifetime = TimeSpan.FromMinutes(5),
                    AllowAutoRedirect = false,
                    UseCookies = false,
                    ActivityHeadersPropagator = null,
                })
            .LimitResponses(TimeSpan.FromSeconds(15), MaxResponseBytes);

    /// <exception cref="HomeException">The server is unreachable or is not Home Assistant.</exception>
    public async Task<HomeAssistantConfig> GetConfigAsync(HomeAccess access, CancellationToken cancellationToken)
    {
        var config = await GetJsonAsync(access, "config", cancellationToken);
        return
            config.ValueKind is JsonValueKind.Object
            && config.TryGetProperty("version", out var version)
            && config.TryGetProperty("location_name", out var name)
            ? new(
                PlainText.Shown(name.ToString(), 60),
                PlainText.Shown(version.ToString(), 30),
                config.TryGetProperty("unit_system", out var units) && units.TryGetProperty("temperature", out var unit)
                    ? unit.ToString()
                    : "°C"
            )
            : throw new HomeException($"The server at {access.Address.Authority} is not Home Assistant.");
    }

    /// <summary>Returns an entity with all its attributes.</summary>
    /// <exception cref="HomeException">The entity does not exist, or Home Assistant is unreachable.</exception>
    public Task<JsonElement> GetStateAsync(HomeAccess access, string entity, CancellationToken cancellationToken) =>
        GetJsonAsync(access, $"states/{Uri.EscapeDataString(entity)}", cancellationToken);

    public void Dispose() => _http.Dispose();

    private async Task<JsonElement> GetJsonAsync(HomeAccess access, string path, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(access.Address, $"/api/{path}"));
        request.Headers.Authorization = new("Bearer", access.Token);
        try
        {
            using var response = await _http.SendAsync(request, cancellationToken);
            var text = Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(cancellationToken));
            if (response.StatusCode is HttpStatusCode.Unauthorized)
            {
                throw new HomeException(TokenRejectedMessage) { IsAuthFailure = true };
            }

            if (response.StatusCode is HttpStatusCode.Forbidden)
            {
                throw new HomeException(
                    "Home Assistant denied access. It may have banned this server's IP address after failed "
                        + "sign-ins (see its ip_bans.yaml)."
                )
                {
                    IsAuthFailure = true,
                };
            }

            if (response.IsSuccessStatusCode)
            {
                return JsonElement.Parse(text);
            }

            var detail = PlainText.Shown(new SecretRedactor([access.Token]).Redact(text.Trim()), MaxErrorLength);
            throw new HomeException(
                $"Home Assistant rejected the request for {path}: HTTP {(int)response.StatusCode} {detail}".TrimEnd()
            );
        }
        catch (JsonException)
        {
            throw new HomeException($"The server at {access.Address.Authority} is not Home Assistant.");
        }
        catch (HttpRequestException e)
        {
            throw new HomeException(
                e.HttpRequestError switch
                {
                    HttpRequestError.SecureConnectionError =>
                        $"The certificate of {access.Address.Authority} is not trusted. "
                            + $"If your own CA issued it, install the CA certificate on this machine.",
                    HttpRequestError.NameResolutionError => $"Cannot resolve the host name {access.Address.Host}.",
                    HttpRequestError.ConfigurationLimitExceeded =>
                        $"The response from {access.Address.Authority} exceeds the limit of {MaxResponseBytes / 1024} KiB.",
                    _ => $"{access.Address.Authority} cannot be reached: {PlainText.Shown(e.Message, MaxErrorLength)}",
                }
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HomeException($"{access.Address.Authority} did not respond in time.");
        }
    }
}
