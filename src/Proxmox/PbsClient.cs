using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

/// <summary>The job types of Proxmox Backup Server.</summary>
public enum PbsJobKind
{
    Verify,
    Prune,
    Sync,
    GarbageCollection,
}

/// <summary>
/// A client for one Proxmox Backup Server. Every call throws <see cref="ProxmoxException"/> on failure. Lists silently
/// omit what the token cannot see.
/// </summary>
public sealed class PbsClient : IDisposable
{
    private const long MaxResponseBytes = 256L << 20;
    private const int MaxErrorBytes = 300;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    /// <summary>The server reads the manifest of every snapshot that it lists.</summary>
    private static readonly TimeSpan SnapshotTimeout = TimeSpan.FromMinutes(2);
    private readonly Endpoint endpoint;
    private readonly string token;
    private readonly TimeProvider timeoutClock;

    /// <param name="address">The server, as <c>https://HOST:8007</c>.</param>
    /// <param name="fingerprint">The certificate to trust. Null validates the certificate against public CAs.</param>
    /// <param name="token">The API token, as <c>USER@REALM!NAME:SECRET</c>.</param>
    public PbsClient(Uri address, string? fingerprint, string token)
        : this(address, fingerprint, token, ProxmoxTransport.Default) { }

    /// <inheritdoc cref="PbsClient(Uri, string?, string)"/>
    public PbsClient(Uri address, string? fingerprint, string token, ProxmoxTransport transport)
    {
        var options = new ProxmoxOptions
        {
            Endpoints = [address],
            Fingerprints = fingerprint is null ? [] : [fingerprint],
            Credential = new ProxmoxCredential.Token(static () => ""),
            Transport = transport,
        };
        endpoint = new(address, new CertificateTrust(options), options);
        this.token = token;
        timeoutClock = transport.TimeoutClock;
    }

    public Task<PbsVersionRow> GetVersionAsync(CancellationToken cancellationToken) =>
        GetAsync<PbsVersionRow>("/version", cancellationToken);

    /// <summary>The token's privileges by ACL path. The value tells whether a privilege propagates.</summary>
    public Task<IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>> GetPermissionsAsync(
        CancellationToken cancellationToken
    ) =>
        GetAsync<IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>>(
            "/access/permissions",
            cancellationToken
        );

    /// <summary>Lists the datastores with their usage. Fails as a whole if one file system cannot be read.</summary>
    public Task<IReadOnlyList<PbsUsageRow>> GetDatastoresAsync(CancellationToken cancellationToken) =>
        GetAsync<IReadOnlyList<PbsUsageRow>>("/status/datastore-usage", cancellationToken);

    /// <summary>Lists the datastores with their maintenance mode, without opening them.</summary>
    public Task<IReadOnlyList<PbsDatastoreRow>> GetDatastoreListAsync(CancellationToken cancellationToken) =>
        GetAsync<IReadOnlyList<PbsDatastoreRow>>("/admin/datastore", cancellationToken);

    public Task<PbsDatastoreStatusRow> GetDatastoreStatusAsync(string store, CancellationToken cancellationToken) =>
        GetAsync<PbsDatastoreStatusRow>($"/admin/datastore/{Escape(store)}/status", cancellationToken);

    /// <summary>
    /// Lists a datastore's latest garbage collections, newest first. The token sees them only with Datastore.Modify, or
    /// with Sys.Audit on /system/tasks.
    /// </summary>
    public Task<IReadOnlyList<PbsTaskListRow>> GetGarbageCollectionTasksAsync(
        string store,
        CancellationToken cancellationToken
    ) =>
        GetAsync<IReadOnlyList<PbsTaskListRow>>(
            $"/nodes/localhost/tasks?typefilter=garbage_collection&store={Escape(store)}&limit=2",
            cancellationToken
        );

    /// <summary>Lists the namespaces at all depths, including the root namespace.</summary>
    public Task<IReadOnlyList<PbsNamespaceRow>> GetNamespacesAsync(string store, CancellationToken cancellationToken) =>
        GetAsync<IReadOnlyList<PbsNamespaceRow>>($"/admin/datastore/{Escape(store)}/namespace", cancellationToken);

    /// <summary>Lists the snapshots of one namespace, without its children. The root namespace is empty.</summary>
    public Task<IReadOnlyList<PbsSnapshotRow>> GetSnapshotsAsync(
        string store,
        string ns,
        CancellationToken cancellationToken
    ) =>
        SendAsync<IReadOnlyList<PbsSnapshotRow>>(
            HttpMethod.Get,
            $"/admin/datastore/{Escape(store)}/snapshots{(ns.Length == 0 ? "" : $"?ns={Escape(ns)}")}",
            SnapshotTimeout,
            cancellationToken
        );

    /// <summary>Lists the jobs of one kind. Garbage collection jobs require version 3.2.</summary>
    public async Task<IReadOnlyList<PbsJobRow>> GetJobsAsync(PbsJobKind kind, CancellationToken cancellationToken)
    {
        var path = GetJobsPath(kind);
        if (kind is PbsJobKind.Sync)
        {
            try
            {
                return await GetAsync<IReadOnlyList<PbsJobRow>>($"{path}?sync-direction=all", cancellationToken);
            }
            catch (ProxmoxException failure) when (failure.Kind is ProxmoxFailure.BadRequest)
            {
                // Versions without push jobs reject the parameter.
            }
        }

        return await GetAsync<IReadOnlyList<PbsJobRow>>(path, cancellationToken);
    }

    /// <summary>Starts a job and returns its task ID. For garbage collection, the job's ID is the datastore.</summary>
    public Task<string> StartJobAsync(PbsJobKind kind, string id, CancellationToken cancellationToken) =>
        SendAsync<string>(
            HttpMethod.Post,
            kind is PbsJobKind.GarbageCollection
                ? $"/admin/datastore/{Escape(id)}/gc"
                : $"{GetJobsPath(kind)}/{Escape(id)}/run",
            Timeout,
            cancellationToken
        );

    public Task<PbsTaskRow> GetTaskAsync(string upid, CancellationToken cancellationToken) =>
        GetAsync<PbsTaskRow>($"/nodes/localhost/tasks/{Escape(upid)}/status", cancellationToken);

    public void Dispose() => endpoint.Dispose();

    private static string Escape(string text) => Uri.EscapeDataString(text);

    private static string GetJobsPath(PbsJobKind kind) =>
        kind switch
        {
            PbsJobKind.Verify => "/admin/verify",
            PbsJobKind.Prune => "/admin/prune",
            PbsJobKind.Sync => "/admin/sync",
            PbsJobKind.GarbageCollection => "/admin/gc",
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    private Task<T> GetAsync<T>(string path, CancellationToken cancellationToken)
        where T : class => SendAsync<T>(HttpMethod.Get, path, Timeout, cancellationToken);

    private async Task<T> SendAsync<T>(
        HttpMethod method,
        string path,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var isWrite = method != HttpMethod.Get;
        using var timeoutSource = new RequestTimeoutSource(timeout, timeoutClock, cancellationToken);
        using var request = new HttpRequestMessage(method, new Uri(endpoint.Address, $"/api2/json{path}"));
        request.Headers.TryAddWithoutValidation("Authorization", $"PBSAPIToken={token}");
        try
        {
            var invoker = isWrite ? endpoint.Writes : endpoint.Reads;
            using var response = await invoker.SendAsync(request, timeoutSource.Token);
            endpoint.MarkSucceeded();
            await using var body = await response.Content.ReadAsStreamAsync(timeoutSource.Token);
            if (!response.IsSuccessStatusCode)
            {
                throw await ReadErrorAsync(response.StatusCode, body, isWrite, timeoutSource.Token);
            }

            await using var limited = new LimitedResponseStream(body, MaxResponseBytes);
            var typeInfo = (JsonTypeInfo<Envelope<T>>)PbsJson.Default.GetTypeInfo(typeof(Envelope<T>))!;
            return (await ResponseJson.DeserializeAsync(limited, typeInfo, timeoutSource.Token))?.Data
                ?? throw new JsonException("The response has no data.");
        }
        catch (Exception exception)
            when (exception is HttpRequestException or IOException or JsonException or InvalidDataException
                || exception is ObjectDisposedException
                || (exception is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            throw Translate(exception, isWrite);
        }
    }

    private async Task<ProxmoxException> ReadErrorAsync(
        HttpStatusCode status,
        Stream body,
        bool isWrite,
        CancellationToken cancellationToken
    )
    {
        // Reads past the limit, so that a secret which a proxy echoes is removed before the text is cut.
        var buffer = new byte[MaxErrorBytes + token.Length];
        var length = await body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken);
        var reason = Encoding.UTF8.GetString(buffer, 0, length);
        if (token[(token.LastIndexOf(':') + 1)..] is { Length: > 0 } secret)
        {
            reason = reason.Replace(secret, new string('*', secret.Length), StringComparison.Ordinal);
        }

        reason = reason[..Math.Min(reason.Length, MaxErrorBytes)].ReplaceLineEndings(" ").Trim();
        if (reason.StartsWith('<'))
        {
            // The server's own errors are plain text.
            reason = "a proxy returned an error page";
        }

        var kind = status switch
        {
            HttpStatusCode.BadRequest => ProxmoxFailure.BadRequest,
            HttpStatusCode.Unauthorized => ProxmoxFailure.Unauthorized,
            HttpStatusCode.Forbidden => ProxmoxFailure.Forbidden,
            HttpStatusCode.NotFound or HttpStatusCode.NotImplemented => ProxmoxFailure.NotSupported,
            HttpStatusCode.BadGateway or HttpStatusCode.GatewayTimeout when isWrite => ProxmoxFailure.OutcomeUnknown,
            HttpStatusCode.BadGateway or HttpStatusCode.GatewayTimeout => ProxmoxFailure.Unreachable,
            // A proxy without a server behind it. Cloudflare has its own codes for that.
            HttpStatusCode.ServiceUnavailable => ProxmoxFailure.Unreachable,
            _ when (int)status is 521 or 522 or 523 or 530 => ProxmoxFailure.Unreachable,
            >= HttpStatusCode.InternalServerError => ProxmoxFailure.ServerError,
            _ => ProxmoxFailure.BadAnswer,
        };
        return new(kind, $"{(reason.Length == 0 ? "no error message" : reason)} (HTTP {(int)status})")
        {
            Endpoint = endpoint.Address,
            Status = (int)status,
            Reason = reason,
        };
    }

    private ProxmoxException Translate(Exception exception, bool isWrite)
    {
        var error = (exception as HttpRequestException)?.HttpRequestError;
        var rejected = error is HttpRequestError.SecureConnectionError ? endpoint.RejectedFingerprint : null;
        var wasNotSent =
            exception is ObjectDisposedException
            || error
                is HttpRequestError.NameResolutionError
                    or HttpRequestError.ConnectionError
                    or HttpRequestError.SecureConnectionError;
        var (kind, message) = exception switch
        {
            _ when rejected is not null => (ProxmoxFailure.Tls, $"the certificate {rejected} is not trusted"),
            ResponseTooLargeException => (ProxmoxFailure.TooLarge, "the response is larger than 256 MiB"),
            JsonException or InvalidDataException => (
                ProxmoxFailure.BadAnswer,
                "the response is not from the Proxmox Backup Server API"
            ),
            OperationCanceledException => (ProxmoxFailure.Timeout, "the request timed out"),
            ObjectDisposedException => (ProxmoxFailure.Unreachable, "the connection was closed"),
            _ => (ProxmoxFailure.Unreachable, exception.GetBaseException().Message.TrimEnd('.')),
        };
        return new(isWrite && !wasNotSent ? ProxmoxFailure.OutcomeUnknown : kind, message, exception)
        {
            Endpoint = endpoint.Address,
            PresentedFingerprint = rejected,
        };
    }
}
