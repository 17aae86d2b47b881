using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Jarvis.Proxmox;

/// <summary>
/// API client for one Proxmox cluster. All failures are reported as <see cref="ProxmoxException"/>. Reads are shared
/// between callers, cached for a few seconds, and fail over to other endpoints. A write that was sent is never retried.
/// </summary>
public sealed partial class ProxmoxClient : IDisposable
{
    private readonly ProxmoxOptions options;
    private readonly TimeProvider time;
    private readonly CertificateTrust trust;
    private readonly EndpointSet endpoints;
    private readonly RequestAuthenticator session;
    private readonly ResponseCache cache;
    private readonly GuestStatusQueue guestStatuses;
    private readonly CallLog log;
    private readonly StartedTasks startedTasks;
    private readonly ProxmoxJson json;
    private readonly CancellationTokenSource disposed;

    public ProxmoxClient(ProxmoxOptions options, TimeProvider time)
    {
        this.options = options;
        this.time = time;
        trust = new CertificateTrust(options);
        endpoints = new EndpointSet(options, trust, time);
        session = new RequestAuthenticator(options.Credential, time);
        cache = new ResponseCache(time);
        guestStatuses = new GuestStatusQueue(time);
        log = new CallLog(time, options.CallFinished);
        startedTasks = new StartedTasks();
        json = ProxmoxJson.Create();
        disposed = new CancellationTokenSource();
        sharedResponses = [];
        owner = this;
    }

    /// <summary>Statistics of the requests of the last minute.</summary>
    public CallStatistics Statistics => log.GetStatistics(endpoints.Describe());

    /// <summary>The fingerprints of the nodes' certificates, as reported by Proxmox.</summary>
    public IReadOnlyCollection<string> LearnedFingerprints => trust.Learned;

    /// <summary>The cluster's CA as PEM text, as reported by Proxmox. Null until <see cref="LearnAuthorityAsync"/> has read it.</summary>
    public string? LearnedCaPem => trust.LearnedAuthority;

    /// <summary>
    /// The DNS names of the last trusted certificate, if it was publicly valid. A publicly valid certificate for exactly these names
    /// is trusted as its renewal.
    /// </summary>
    public string? LearnedPublicNames => trust.PublicNames;

    /// <summary>The clock of the request timeouts; see <see cref="ProxmoxTransport.TimeoutClock"/>.</summary>
    public TimeProvider TimeoutClock => options.Transport.TimeoutClock;

    public void Dispose()
    {
        if (owner != this)
        {
            return;
        }

        disposed.Cancel();
        endpoints.Dispose();
        session.Dispose();
        disposed.Dispose();
    }

    /// <summary>Clears the response cache, for example after a command over SSH has changed the cluster.</summary>
    public void Forget()
    {
        cache.Clear();
        sharedResponses.Clear();
    }

    private async Task<T> ReadAsync<T>(ApiPath path, TimeSpan maxAge, CancellationToken cancellationToken)
    {
        ObjectDisposedException.ThrowIf(disposed.IsCancellationRequested, this);
        cancellationToken.ThrowIfCancellationRequested();
        if (policy is not null)
        {
            return (await ReadWithPolicyAsync<T>(policy, path, cancellationToken)).Data!;
        }

        var response = FindShared<Envelope<T>>(path) ?? cache.Find<Envelope<T>>(path.Value, maxAge);
        if (response is null)
        {
            await options.AdmitCall(cancellationToken);
            response = cache.GetAsync(path.Value, maxAge, options.StorageAge, () =>
                FetchWithFailoverAsync<T>(path, disposed.Token)
            );
        }

        return (await response.WaitAsync(cancellationToken)).Data!;
    }

    /// <summary>
    /// Reads without caching or request sharing. For responses that are large, rarely needed or must be current.
    /// A view follows its <see cref="ReadPolicy"/> instead.
    /// </summary>
    private async Task<T> ReadUncachedAsync<T>(ApiPath path, CancellationToken cancellationToken)
    {
        ObjectDisposedException.ThrowIf(disposed.IsCancellationRequested, this);
        var response = policy is null
            ? ShareAsync(path, token => FetchAsync<T>(path, token), cancellationToken)
            : ReadWithPolicyAsync<T>(policy, path, cancellationToken);
        return (await response).Data!;
    }

    private async Task<Envelope<T>> FetchAsync<T>(ApiPath path, CancellationToken cancellationToken)
    {
        if (policy is not null)
        {
            return await ReadWithPolicyAsync<T>(policy, path, cancellationToken);
        }

        await options.AdmitCall(cancellationToken);
        return await FetchWithFailoverAsync<T>(path, cancellationToken);
    }

    private async Task<Envelope<T>> FetchFromAsync<T>(
        Endpoint endpoint,
        ApiPath path,
        TimeSpan remaining,
        CancellationToken cancellationToken
    )
    {
        await AdmitAsync(path, cancellationToken);
        return await SendReadAsync<T>(endpoint, path, remaining, cancellationToken);
    }

    private async Task<Envelope<T>> FetchWithFailoverAsync<T>(ApiPath path, CancellationToken cancellationToken)
    {
        var started = TimeoutClock.GetTimestamp();
        var failures = new List<ProxmoxException>();
        var report = GuestConfigTraffic.FindReadGuest(path) is { } vmid
            ? options.GuestConfigs?.BeginRead(vmid, time)
            : null;
        foreach (var endpoint in endpoints.InFailoverOrder())
        {
            // A slow read gets no extra time for failover, because the storage is equally slow through every endpoint.
            var total = ReadTimeout(path) > options.Timeout * 2 ? ReadTimeout(path) : options.Timeout * 2;
            var remaining = total - TimeoutClock.GetElapsedTime(started);
            if (failures.Count > 0 && remaining <= TimeSpan.Zero)
            {
                break;
            }

            try
            {
                var envelope = await SendReadAsync<T>(endpoint, path, remaining, cancellationToken);
                // Do not switch to an endpoint just because it reaches a node that others cannot: both may be in an
                // isolated partition with a partial view of the cluster.
                if (failures.Count == 0 || !path.IsNodePath)
                {
                    endpoints.MarkSucceeded(endpoint);
                }

                if (report is not null && GuestConfigTraffic.ToConfig(envelope.Data) is { } config)
                {
                    report(config);
                }

                InvalidateAfterTasks(path, envelope.Data);
                await RefreshFingerprintsAsync(path, failures, cancellationToken);
                return envelope;
            }
            catch (ProxmoxException failure) when (IsEndpointFailure(failure))
            {
                RecordFailure(endpoint, path, failure);
                failures.Add(failure);
                // Every endpoint would pass the request to the same node, where it would block another API worker.
                if (path.IsGuestStatus && failure.Kind is ProxmoxFailure.Timeout)
                {
                    break;
                }
            }
        }

        throw CombineFailures(failures);
    }

    /// <summary>
    /// Reads from one endpoint. Retries once if a pooled connection was stale or the credential was renewed.
    /// </summary>
    private async Task<Envelope<T>> SendReadAsync<T>(
        Endpoint endpoint,
        ApiPath path,
        TimeSpan remaining,
        CancellationToken cancellationToken
    )
    {
        using var timeout = CreateTimeout(ReadTimeout(path), remaining, cancellationToken, disposed.Token);
        for (var isRetry = false; ; isRetry = true)
        {
            RequestCredentials? credentials = null;
            try
            {
                return await SendAsync<T>(
                    endpoint,
                    HttpMethod.Get,
                    path,
                    null,
                    used => credentials = used,
                    timeout,
                    cancellationToken
                );
            }
            catch (ProxmoxException failure) when (!isRetry && CanRetry(failure, credentials)) { }
        }
    }

    private bool CanRetry(ProxmoxException failure, RequestCredentials? credentials) =>
        failure switch
        {
            { Kind: ProxmoxFailure.Unauthorized } => credentials is not null && session.HandleUnauthorized(credentials),
            { Kind: ProxmoxFailure.Unreachable, Status: null, InnerException: HttpRequestException requestError } =>
                requestError.HttpRequestError
                    is not (
                        HttpRequestError.ConnectionError
                        or HttpRequestError.NameResolutionError
                        or HttpRequestError.SecureConnectionError
                    ),
            _ => false,
        };

    private async Task<JsonElement> WriteAsync(
        HttpMethod method,
        ApiPath path,
        Form form,
        CancellationToken cancellationToken
    ) => (await WriteWithFailoverAsync(method, path, form, cancellationToken)).Data;

    /// <summary>Sends a write and returns the response data and the endpoint that handled it.</summary>
    private async Task<(JsonElement Data, Endpoint Endpoint)> WriteWithFailoverAsync(
        HttpMethod method,
        ApiPath path,
        Form form,
        CancellationToken cancellationToken
    )
    {
        ObjectDisposedException.ThrowIf(disposed.IsCancellationRequested, this);
        await AdmitAsync(path, cancellationToken);
        var isQuery = method == HttpMethod.Delete;
        var target = isQuery ? path.WithQuery(form) : path;
        var started = TimeoutClock.GetTimestamp();
        var failures = new List<ProxmoxException>();
        InvalidateForWrite(path);
        try
        {
            foreach (var endpoint in endpoints.InFailoverOrder())
            {
                if (failures.Count > 0 && TimeoutClock.GetElapsedTime(started) > options.Timeout)
                {
                    break;
                }

                using var timeout = CreateTimeout(options.Timeout, cancellationToken);
                using var body = new TrackedFormContent(isQuery ? "" : form.ToString(), !isQuery);
                RequestCredentials? credentials = null;
                try
                {
                    var envelope = await SendAsync<JsonElement>(
                        endpoint,
                        method,
                        target,
                        body,
                        used => credentials = used,
                        timeout,
                        cancellationToken
                    );
                    endpoints.MarkSucceeded(endpoint);
                    startedTasks.Add(envelope.Data);
                    return (envelope.Data, endpoint);
                }
                catch (ProxmoxException failure) when (body.WasSent && IsOutcomeUnknown(failure))
                {
                    throw ToOutcomeUnknown(failure);
                }
                catch (ProxmoxException failure) when (!body.WasSent && IsEndpointFailure(failure))
                {
                    RecordFailure(endpoint, path, failure);
                    failures.Add(failure);
                }
                catch (ProxmoxException failure)
                    when (failure.Kind == ProxmoxFailure.Unauthorized && credentials is not null)
                {
                    session.HandleUnauthorized(credentials);
                    throw;
                }
                catch (OperationCanceledException cancelled) when (body.WasSent)
                {
                    throw ToOutcomeUnknown(
                        new RequestContext(method, target, endpoint, session.Redact).CreateException(
                            ProxmoxFailure.OutcomeUnknown,
                            "cancelled after the request was sent",
                            cancelled
                        )
                    );
                }
            }
        }
        finally
        {
            InvalidateForWrite(path);
            if (GuestConfigTraffic.FindWrittenGuest(path) is { } vmid)
            {
                options.GuestConfigs?.Invalidate(vmid);
            }
        }

        throw CombineFailures(failures);
    }

    private async Task<Envelope<T>> SendAsync<T>(
        Endpoint endpoint,
        HttpMethod method,
        ApiPath path,
        HttpContent? body,
        Action<RequestCredentials>? onAuthenticated,
        RequestTimeoutSource timeout,
        CancellationToken cancellationToken
    )
    {
        var requestContext = new RequestContext(method, path, endpoint, session.Redact);
        var isApiCall = path.Template != SchemaPath;
        var address = new Uri(endpoint.Address, isApiCall ? "/api2/json" + path.Value : path.Value);
        using var request = new HttpRequestMessage(method, address)
        {
            Version = System.Net.HttpVersion.Version11,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = body,
        };
        if (isApiCall && path.Template != TicketPath)
        {
            try
            {
                var credentials = await session.AuthenticateAsync(
                    request,
                    (user, password) => LogInAsync(endpoint, user, password, timeout, cancellationToken),
                    timeout.Token
                );
                onAuthenticated?.Invoke(credentials);
            }
            catch (OperationCanceledException timedOut)
                when (!cancellationToken.IsCancellationRequested && !disposed.IsCancellationRequested)
            {
                throw requestContext.CreateException(
                    ProxmoxFailure.Timeout,
                    "timed out waiting for a concurrent login",
                    timedOut
                );
            }
        }

        var connection = body switch
        {
            null => endpoint.Reads,
            // Like a terminal, an upload must not hold one of the few connections for API calls.
            UploadContent => endpoint.Terminals,
            _ => endpoint.Writes,
        };
        return await ExchangeAsync<T>(requestContext, request, connection, timeout, cancellationToken);
    }

    private async Task<Envelope<T>> ExchangeAsync<T>(
        RequestContext requestContext,
        HttpRequestMessage request,
        HttpMessageInvoker connection,
        RequestTimeoutSource timeout,
        CancellationToken cancellationToken
    )
    {
        var timeoutToken = timeout.Token;
        var started = Stopwatch.GetTimestamp();
        var status = 0;
        LimitedResponseStream? body = null;
        ProxmoxFailure? failureKind = ProxmoxFailure.Unreachable;
        try
        {
            using var response = await connection.SendAsync(request, timeoutToken);
            status = (int)response.StatusCode;
            body = new LimitedResponseStream(
                await response.Content.ReadAsStreamAsync(timeoutToken),
                requestContext.Path.Template == SchemaPath ? MaxSchemaBytes : options.MaxAnswerBytes
            );
            var result = response.IsSuccessStatusCode
                ? await ParseAsync<T>(requestContext, status, response.ReasonPhrase, body, timeoutToken)
                : throw ApplyErrorDescription(
                    ProxmoxExceptionFactory.FromStatus(
                        requestContext,
                        status,
                        response.ReasonPhrase,
                        await ReadErrorBodyAsync(body, timeoutToken)
                    )
                );
            failureKind = null;
            return result;
        }
        catch (Exception failure)
            when (!cancellationToken.IsCancellationRequested
                && TranslateException(requestContext, status, body, timeout.Duration, failure) is { } known
            )
        {
            failureKind = known.Kind;
            throw known;
        }
        finally
        {
            if (body is not null)
            {
                await body.DisposeAsync();
            }

            if (!cancellationToken.IsCancellationRequested)
            {
                log.Add(
                    new FinishedCall(
                        requestContext.Method.Method,
                        requestContext.Path.Template,
                        requestContext.Endpoint.Address,
                        status,
                        Stopwatch.GetElapsedTime(started),
                        body?.Bytes ?? 0,
                        failureKind
                    )
                );
            }
        }
    }

    private async Task<Envelope<T>> ParseAsync<T>(
        RequestContext requestContext,
        int status,
        string? reason,
        LimitedResponseStream body,
        CancellationToken timeoutToken
    )
    {
        var typeInfo = (JsonTypeInfo<Envelope<T>>)json.GetTypeInfo(typeof(Envelope<T>))!;
        var envelope =
            requestContext.Path.Template == SchemaPath
                ? await ParseSchemaAsync(body, timeoutToken) as Envelope<T>
                : await ResponseJson.DeserializeAsync(body, typeInfo, timeoutToken);
        var isComplete =
            envelope is { Data: not null }
            && (envelope.Data is not IReadOnlyList<object?> rows || !rows.Contains(null));
        return isComplete
            ? envelope!
            : throw requestContext.CreateException(
                ProxmoxFailure.BadAnswer,
                "the response contains no data or has null rows",
                null,
                status,
                reason,
                body.GetPrefix()
            );
    }

    private static T Deserialize<T>(JsonElement data, JsonTypeInfo<T> typeInfo, HttpMethod method, ApiPath path)
    {
        try
        {
            return data.Deserialize(typeInfo) ?? throw new JsonException("null");
        }
        catch (JsonException invalid)
        {
            var message = $"{ProxmoxExceptionFactory.DescribeInvalidJson(path, null)}.";
            throw new ProxmoxException(ProxmoxFailure.BadAnswer, message, invalid)
            {
                Diagnostic =
                    $"{method} {path.Value}: the response is not a valid Proxmox API response ({invalid.Message}).",
                Method = method.Method,
                Path = path.Value,
            };
        }
    }

    private static async Task<string> ReadErrorBodyAsync(LimitedResponseStream body, CancellationToken timeoutToken)
    {
        using var reader = new StreamReader(body, leaveOpen: true);
        var text = new char[16 * 1024];
        return new string(text, 0, await reader.ReadBlockAsync(text, timeoutToken));
    }
}
