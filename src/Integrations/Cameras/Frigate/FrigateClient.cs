using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.WebSockets;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Cameras;

/// <summary>A request to Frigate or its MQTT broker failed. The message can be shown to users.</summary>
internal sealed class NvrException(string reason, HttpStatusCode? status = null) : Exception(reason)
{
    public const string NotSetUpMessage =
        "No cameras are set up. An administrator can add Frigate under Settings → Cameras.";

    /// <summary>The HTTP status code, if there was a response.</summary>
    public HttpStatusCode? Status => status;
}

/// <summary>A filter for detections, which are returned newest first. Unset properties match everything.</summary>
internal sealed record DetectionQuery
{
    public string? Camera { get; init; }
    public string? Label { get; init; }
    public IReadOnlyList<string>? Names { get; init; }
    public DateTimeOffset? After { get; init; }
    public DateTimeOffset? Before { get; init; }
    public int Limit { get; init; } = 50;
}

/// <summary>A camera from Frigate's configuration.</summary>
/// <param name="Name">The camera's name in Frigate.</param>
/// <param name="Title">The display name.</param>
/// <param name="Enabled">Whether the camera is enabled in Frigate.</param>
/// <param name="Stream">The go2rtc stream name; null if the camera is not in go2rtc.</param>
internal sealed record NvrCamera(string Name, string Title, bool Enabled, string? Stream);

/// <summary>The relevant parts of Frigate's configuration.</summary>
/// <param name="Cameras">The configured cameras.</param>
/// <param name="FaceThreshold">The face recognition threshold. Versions before 0.16 do not report one.</param>
internal sealed record NvrConfiguration(IReadOnlyList<NvrCamera> Cameras, double FaceThreshold);

/// <summary>Client for the HTTP API of Frigate 0.13 to 0.17. Signs in when Frigate requires it.</summary>
internal sealed class FrigateClient : IDisposable
{
    private const int MaxResponseBytes = 16 * 1024 * 1024;
    private const double DefaultFaceThreshold = 0.9;
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(15);
    private readonly HttpClient _http;
    private readonly OutboundTransport _transport;
    private readonly PinnedCertificate _certificate;
    private readonly (string User, string Password)? _account;
    private readonly SemaphoreSlim _gate = new(1, 1);
    private int _signInCount;

    public FrigateClient(NvrSettings settings, string? password, OutboundTransport transport)
    {
        _transport = transport;
        _certificate = new(settings.Fingerprint);
        _account = settings.User is { } user ? (user, password ?? "") : null;
        // Not from IHttpClientFactory: a shared handler would carry one server's session cookie and pinned certificate
        // over to the next settings.
        _http = new HttpClient(
            transport.Configure(
                new SocketsHttpHandler
                {
                    ConnectTimeout = TimeSpan.FromSeconds(10),
                    PooledConnectionLifetime = TimeSpan.FromMinutes(5),
                    AllowAutoRedirect = false,
                    ActivityHeadersPropagator = null,
                    AutomaticDecompression = DecompressionMethods.All,
                    SslOptions =
                    {
                        RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
                            _certificate.Accepts(certificate, errors),
                    },
                }
            )
        )
        {
            BaseAddress = new($"{settings.Address.AbsoluteUri.TrimEnd('/')}/"),
            MaxResponseContentBufferSize = MaxResponseBytes,
        }.WithoutTimeout();
        // Frigate's API proxy would otherwise serve cached responses up to five seconds old.
        _http.DefaultRequestHeaders.Add("X-Cache-Bypass", "1");
    }

    private string Host => _http.BaseAddress!.Authority;

    public async Task<NvrConfiguration> GetConfigurationAsync(CancellationToken cancellationToken)
    {
        var config = await GetJsonObjectAsync("api/config", cancellationToken);
        if (!config.TryGetProperty("cameras", out var cameras) || cameras.ValueKind is not JsonValueKind.Object)
        {
            throw CreateNotFrigateError();
        }

        var faceThreshold =
            config.TryGetProperty("face_recognition", out var found) && found.ValueKind is JsonValueKind.Object
                ? JsonFields.GetNumber(found, "recognition_threshold")
                : null;
        var streams =
            config.TryGetProperty("go2rtc", out var go2rtc)
            && go2rtc.ValueKind is JsonValueKind.Object
            && go2rtc.TryGetProperty("streams", out var all)
            && all.ValueKind is JsonValueKind.Object
                ? all.EnumerateObject().Select(s => s.Name).ToHashSet(StringComparer.Ordinal)
                : [];
        return new(
            [
                .. from camera in cameras.EnumerateObject()
                where FrigateDetection.IsValidCameraName(camera.Name) && camera.Value.ValueKind is JsonValueKind.Object
                let disabled = camera.Value.TryGetProperty("enabled", out var enabled)
                    && enabled.ValueKind is JsonValueKind.False
                select new NvrCamera(
                    camera.Name,
                    FormatTitle(camera.Name, JsonFields.GetString(camera.Value, "friendly_name")),
                    !disabled,
                    FindStreamName(camera, streams)
                ),
            ],
            faceThreshold ?? DefaultFaceThreshold
        );
    }

    /// <summary>Returns each camera's frame rate and the Frigate version.</summary>
    public async Task<(IReadOnlyDictionary<string, double> Rates, string? Version)> GetStatsAsync(
        CancellationToken cancellationToken
    )
    {
        var stats = await GetJsonObjectAsync("api/stats", cancellationToken);
        if (JsonFields.GetField(stats, "cameras") is not { ValueKind: JsonValueKind.Object } cameras)
        {
            throw new NvrException($"{Host} returned no camera statistics.");
        }

        var version = JsonFields.GetString(JsonFields.GetField(stats, "service"), "version");
        return (
            cameras
                .EnumerateObject()
                .Where(c => c.Value.ValueKind is JsonValueKind.Object)
                .ToDictionary(c => c.Name, c => JsonFields.GetNumber(c.Value, "camera_fps") ?? 0),
            version is null ? null : PlainText.Shown(version, 40)
        );
    }

    public async Task<IReadOnlyList<FrigateDetection>> GetDetectionsAsync(
        DetectionQuery query,
        CancellationToken cancellationToken
    )
    {
        var path = $"api/events?include_thumbnails=0&limit={query.Limit.ToString(CultureInfo.InvariantCulture)}";
        if (query.Camera is { } camera)
        {
            path += $"&cameras={Uri.EscapeDataString(camera)}";
        }

        if (query.Label is { } label)
        {
            path += $"&labels={Uri.EscapeDataString(label)}";
        }

        if (query.Names is { Count: > 0 } names)
        {
            path += $"&sub_labels={Uri.EscapeDataString(string.Join(',', names))}";
        }

        if (query.After is { } after)
        {
            path += $"&after={ToUnixSeconds(after)}";
        }

        if (query.Before is { } before)
        {
            path += $"&before={ToUnixSeconds(before)}";
        }

        var rows = await GetJsonAsync(path, cancellationToken);
        return rows.ValueKind is JsonValueKind.Array
            ? [.. rows.EnumerateArray().Select(FrigateDetection.Parse).OfType<FrigateDetection>()]
            : throw new NvrException($"{Host} did not return a list of detections.");
    }

    /// <summary>
    /// Returns the known faces and the number of training images for each. Before Frigate 0.16, falls back to all
    /// sub-labels. The same fallback applies to a viewer account, because from 0.17 only admins may list the faces.
    /// </summary>
    public async Task<IReadOnlyList<(string Name, int? ImageCount)>> GetFacesAsync(CancellationToken cancellationToken)
    {
        try
        {
            var faces = await GetJsonObjectAsync("api/faces", cancellationToken);
            // "train" holds images that have not been assigned to a person yet.
            return
            [
                .. faces
                    .EnumerateObject()
                    .Where(f => f.Name != "train" && f.Value.ValueKind is JsonValueKind.Array)
                    .Select(f => (PlainText.Shown(f.Name, 64), (int?)f.Value.GetArrayLength())),
            ];
        }
        catch (NvrException e) when (e.Status is HttpStatusCode.NotFound or HttpStatusCode.Forbidden)
        {
            var names = await GetJsonAsync("api/sub_labels?split_joined=1", cancellationToken);
            return names.ValueKind is JsonValueKind.Array
                ?
                [
                    .. names
                        .EnumerateArray()
                        .Select(FrigateDetection.ParseSubLabel)
                        .OfType<string>()
                        .Select(n => (n, (int?)null)),
                ]
                : [];
        }
    }

    /// <summary>Downloads an image.</summary>
    public async Task<byte[]> GetImageAsync(string path, CancellationToken cancellationToken)
    {
        using var response = await GetAsync(path, null, HttpCompletionOption.ResponseContentRead, cancellationToken);
        return response.Content.Headers.ContentType?.MediaType?.StartsWith("image/", StringComparison.Ordinal) is true
            ? await response.Content.ReadAsByteArrayAsync(cancellationToken)
            : throw new NvrException($"{Host} did not return an image.");
    }

    /// <summary>Opens a WebSocket to a service behind Frigate's proxy.</summary>
    public async Task<WebSocket> ConnectAsync(string path, CancellationToken cancellationToken)
    {
        var observedSignInCount = Volatile.Read(ref _signInCount);
        try
        {
            return await OpenWebSocketAsync(path, cancellationToken);
        }
        catch (NvrException e) when (e.Status is HttpStatusCode.Unauthorized && _account is not null)
        {
            await SignInAsync(observedSignInCount, cancellationToken);
            return await OpenWebSocketAsync(path, cancellationToken);
        }
    }

    /// <summary>Starts a request for large or endless content. The response body is streamed.</summary>
    public Task<HttpResponseMessage> OpenAsync(
        string path,
        RangeHeaderValue? range,
        CancellationToken cancellationToken
    ) => GetAsync(path, range, HttpCompletionOption.ResponseHeadersRead, cancellationToken);

    /// <summary>The semaphore stays, because a request that waits for a disposed one never ends, even if it is cancelled.</summary>
    public void Dispose() => _http.Dispose();

    private async Task<JsonElement> GetJsonObjectAsync(string path, CancellationToken cancellationToken) =>
        await GetJsonAsync(path, cancellationToken) is { ValueKind: JsonValueKind.Object } found
            ? found
            : throw CreateNotFrigateError();

    private async Task<JsonElement> GetJsonAsync(string path, CancellationToken cancellationToken)
    {
        using var response = await GetAsync(path, null, HttpCompletionOption.ResponseContentRead, cancellationToken);
        try
        {
            return JsonElement.Parse(await response.Content.ReadAsByteArrayAsync(cancellationToken));
        }
        catch (JsonException)
        {
            throw CreateNotFrigateError();
        }
    }

    private async Task<HttpResponseMessage> GetAsync(
        string path,
        RangeHeaderValue? range,
        HttpCompletionOption completion,
        CancellationToken cancellationToken
    )
    {
        var observedSignInCount = Volatile.Read(ref _signInCount);
        var response = await SendAsync(Request(), completion, cancellationToken);
        if (response.StatusCode is HttpStatusCode.Unauthorized && _account is not null)
        {
            response.Dispose();
            await SignInAsync(observedSignInCount, cancellationToken);
            response = await SendAsync(Request(), completion, cancellationToken);
        }

        if (response.IsSuccessStatusCode)
        {
            return response;
        }

        using (response)
        {
            throw CreateStatusError(response.StatusCode);
        }

        HttpRequestMessage Request()
        {
            var request = new HttpRequestMessage(HttpMethod.Get, path);
            request.Headers.Range = range;
            return request;
        }
    }

    private async Task<WebSocket> OpenWebSocketAsync(string path, CancellationToken cancellationToken)
    {
        var socket = new ClientWebSocket
        {
            Options =
            {
                KeepAliveInterval = RequestTimeout,
                KeepAliveTimeout = RequestTimeout,
                CollectHttpResponseDetails = true,
            },
        };
        using var timeout = _transport.StartTimeout(RequestTimeout, cancellationToken);
        try
        {
            // Sharing the HTTP client applies its certificate check and session cookie.
            await socket.ConnectAsync(
                new UriBuilder(new Uri(_http.BaseAddress!, path))
                {
                    Scheme = _http.BaseAddress!.Scheme is "https" ? "wss" : "ws",
                }.Uri,
                _http,
                timeout.Token
            );
            return socket;
        }
        catch (WebSocketException e)
        {
            if (e.InnerException is HttpRequestException httpError)
            {
                throw CreateConnectionError(httpError);
            }

            throw socket.HttpStatusCode is not 0 and var status
                ? CreateStatusError(status)
                : new NvrException($"{Host} cannot be reached: {e.Message}");
        }
        finally
        {
            if (socket.State is not WebSocketState.Open)
            {
                socket.Dispose();
            }
        }
    }

    private NvrException CreateStatusError(HttpStatusCode status) =>
        new(
            status switch
            {
                HttpStatusCode.Unauthorized when _account is null =>
                    $"{Host} requires a user name and password. Frigate's internal port 5000 needs none.",
                HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => $"{Host} denied access to this account.",
                HttpStatusCode.NotFound => $"{Host} could not find the requested item. It may have been deleted.",
                >= HttpStatusCode.MultipleChoices and < HttpStatusCode.BadRequest =>
                    $"{Host} redirects to another address. Redirects are not followed, so enter the target address.",
                _ => $"{Host} rejected the request (HTTP {(int)status}).",
            },
            status
        );

    private NvrException CreateConnectionError(HttpRequestException e) =>
        new(
            e.HttpRequestError switch
            {
                HttpRequestError.SecureConnectionError when _certificate.RejectedFingerprint is { } fingerprint =>
                    $"The certificate of {Host} is not trusted. If it is Frigate's certificate, enter its fingerprint: {fingerprint}",
                HttpRequestError.SecureConnectionError =>
                    $"The TLS handshake with {Host} failed. Check the port and Frigate's TLS settings.",
                HttpRequestError.NameResolutionError => $"Cannot resolve the host name of {Host}.",
                HttpRequestError.ConfigurationLimitExceeded =>
                    $"The response from {Host} exceeds the limit of {MaxResponseBytes >> 20} MiB.",
                _ => $"{Host} cannot be reached: {e.Message}",
            }
        );

    /// <summary>Signs in, unless a concurrent request has just done so.</summary>
    private async Task SignInAsync(int observedSignInCount, CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (observedSignInCount != _signInCount)
            {
                return;
            }

            var (user, password) = _account!.Value;
            // The response sets a session cookie, which the handler stores.
            using var request = new HttpRequestMessage(HttpMethod.Post, "api/login")
            {
                Content = JsonContent.Create(
                    new FrigateLoginRequest(user, password),
                    CamerasJson.Default.FrigateLoginRequest
                ),
            };
            using var response = await SendAsync(request, HttpCompletionOption.ResponseContentRead, cancellationToken);
            if (!response.IsSuccessStatusCode)
            {
                throw new NvrException(
                    $"{Host} rejected the user name or password (HTTP {(int)response.StatusCode}).",
                    response.StatusCode
                );
            }

            _signInCount++;
        }
        finally
        {
            _gate.Release();
        }
    }

    private async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        HttpCompletionOption completion,
        CancellationToken cancellationToken
    )
    {
        using var timeout = _transport.StartTimeout(RequestTimeout, cancellationToken);
        try
        {
            return await _http.SendAsync(request, completion, timeout.Token);
        }
        catch (HttpRequestException e)
        {
            throw CreateConnectionError(e);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new NvrException($"{Host} did not respond in time.");
        }
        catch (ObjectDisposedException)
        {
            throw new NvrException("The camera settings changed. Try again.");
        }
    }

    /// <summary>
    /// A camera's live view can use streams that are not named after the camera. Versions before 0.15 support only one
    /// such stream.
    /// </summary>
    private static string? FindStreamName(JsonProperty camera, HashSet<string> streams)
    {
        var live = JsonFields.GetField(camera.Value, "live");
        var candidates = JsonFields.GetField(live, "streams") is { ValueKind: JsonValueKind.Object } liveStreams
            ? liveStreams.EnumerateObject().Select(s => JsonFields.GetString(liveStreams, s.Name))
            : [JsonFields.GetString(live, "stream_name")];
        return candidates.Append(camera.Name).FirstOrDefault(n => n is not null && streams.Contains(n));
    }

    private NvrException CreateNotFrigateError() =>
        new($"{Host} responded, but does not appear to be Frigate. Check the address.");

    internal static string FormatTitle(string name, string? friendly)
    {
        var words = PlainText.Shown(
            friendly is { Length: > 0 } ? friendly : name.Replace('_', ' ').Replace('-', ' ').Trim(),
            64
        );
        return words.Length == 0 ? name : DisplayFormat.Capitalize(words);
    }

    private static string ToUnixSeconds(DateTimeOffset at) =>
        (at.ToUnixTimeMilliseconds() / 1000.0).ToString("F3", CultureInfo.InvariantCulture);
}

/// <summary>The request body of Frigate's login endpoint.</summary>
internal sealed record FrigateLoginRequest(string User, string Password);
