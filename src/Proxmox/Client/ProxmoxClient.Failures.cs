using System.Text.Json;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    private const string TicketPath = "/access/ticket";
    private const string NodesPath = "/nodes";
    private const string NoTaskId = "Proxmox accepted the request but returned no task ID.";
    private const string UnknownOutcome = "It is unknown whether the request took effect";

    private static bool IsEndpointFailure(ProxmoxException failure) =>
        failure.Kind is ProxmoxFailure.Unreachable or ProxmoxFailure.Timeout or ProxmoxFailure.Tls;

    /// <summary>
    /// Whether a write that was sent and failed this way may still have taken effect. Status 595 means that it was
    /// never delivered.
    /// </summary>
    private static bool IsOutcomeUnknown(ProxmoxException failure) =>
        failure switch
        {
            { Kind: ProxmoxFailure.Unreachable } => failure.Status != 595,
            { Kind: ProxmoxFailure.Timeout or ProxmoxFailure.TooLarge } => true,
            { Kind: ProxmoxFailure.BadAnswer } => failure.Status is >= 200 and < 300,
            { Kind: ProxmoxFailure.ServerError } => failure.Status is 502 or 504,
            _ => false,
        };

    private static ProxmoxException ToOutcomeUnknown(ProxmoxException failure) =>
        failure.Wrap(
            ProxmoxFailure.OutcomeUnknown,
            $"{UnknownOutcome}: {failure.Message}",
            $"{UnknownOutcome}: {failure.Diagnostic}"
        );

    private ProxmoxException ApplyErrorDescription(ProxmoxException failure) =>
        options.DescribeError?.Invoke(failure) is { } message ? failure.Wrap(failure.Kind, message) : failure;

    /// <summary>Returns the most informative failure, with the messages of all failures joined.</summary>
    private static ProxmoxException CombineFailures(List<ProxmoxException> failures)
    {
        var primary = failures
            .OrderByDescending(failure => failure.Kind == ProxmoxFailure.Tls)
            .ThenByDescending(failure => failure.Status.HasValue)
            .First();
        // Status 595 concerns the target node, so once it is described, the other endpoints' failures add nothing.
        if (failures.Count == 1 || primary is { Status: 595, InnerException: ProxmoxException })
        {
            return primary;
        }

        var causes = failures.Select(failure => failure.Message.TrimEnd('.')).Distinct(StringComparer.Ordinal);
        return primary.Wrap(
            primary.Kind,
            $"{string.Join("; ", causes)}.",
            string.Join(" | ", failures.Select(failure => failure.Diagnostic))
        );
    }

    private RequestTimeoutSource CreateTimeout(
        TimeSpan timeout,
        TimeSpan remaining,
        params CancellationToken[] tokens
    ) => new(remaining < timeout ? remaining : timeout, TimeoutClock, tokens);

    private RequestTimeoutSource CreateTimeout(TimeSpan remaining, CancellationToken cancellationToken) =>
        CreateTimeout(options.Timeout, remaining, cancellationToken, disposed.Token);

    private TimeSpan ReadTimeout(ApiPath path) =>
        path.IsSlowRead ? options.SlowReadTimeout ?? options.Timeout * 3 : options.Timeout;

    /// <summary>
    /// Marks the endpoint as failed unless the cause may be another node to which the request was proxied.
    /// </summary>
    private void RecordFailure(Endpoint endpoint, ApiPath path, ProxmoxException failure)
    {
        if (
            failure.Kind == ProxmoxFailure.Tls
            || !path.IsNodePath
            || (failure.Kind == ProxmoxFailure.Unreachable && failure.Status is null)
        )
        {
            endpoints.MarkFailed(endpoint);
        }
    }

    /// <summary>
    /// After a TLS failure, reloads the nodes' fingerprints over a trusted endpoint in case a certificate was renewed.
    /// </summary>
    private async Task RefreshFingerprintsAsync(
        ApiPath path,
        List<ProxmoxException> failures,
        CancellationToken cancellationToken
    )
    {
        if (path.Template == NodesPath || failures.TrueForAll(failure => failure.Kind != ProxmoxFailure.Tls))
        {
            return;
        }

        try
        {
            await GetNodesAsync(TimeSpan.Zero, cancellationToken);
        }
        catch (ProxmoxException)
        {
            // The original request succeeded. The rejected endpoint stays untrusted until the next attempt.
        }
    }

    private ProxmoxException? TranslateException(
        RequestContext requestContext,
        int status,
        LimitedResponseStream? response,
        TimeSpan timeout,
        Exception failure
    ) =>
        failure switch
        {
            _ when disposed.IsCancellationRequested => null,
            ProxmoxException known => known,
            ResponseTooLargeException tooLarge => requestContext.CreateException(
                ProxmoxFailure.TooLarge,
                tooLarge.Message,
                tooLarge,
                status
            ),
            JsonException invalid => requestContext.CreateException(
                ProxmoxFailure.BadAnswer,
                $"the response is not a valid Proxmox API response ({invalid.Message})",
                invalid,
                status,
                null,
                response?.GetPrefix(),
                description: ProxmoxExceptionFactory.DescribeInvalidJson(requestContext.Path, response?.GetPrefix())
            ),
            InvalidDataException invalid => requestContext.CreateException(
                ProxmoxFailure.BadAnswer,
                $"the response cannot be decompressed ({invalid.Message})",
                invalid,
                status
            ),
            HttpRequestException
            {
                HttpRequestError: HttpRequestError.InvalidResponse or HttpRequestError.ConfigurationLimitExceeded
            } invalid => requestContext.CreateException(
                ProxmoxFailure.BadAnswer,
                $"the response is not valid HTTP ({invalid.Message})",
                invalid
            ),
            HttpRequestException connectionError => ProxmoxExceptionFactory.FromConnectionError(
                requestContext,
                connectionError,
                requestContext.Endpoint.RejectedFingerprint
            ),
            OperationCanceledException timedOut => requestContext.CreateException(
                ProxmoxFailure.Timeout,
                $"no complete response within {timeout.TotalSeconds:0.#} s",
                timedOut,
                status == 0 ? null : status
            ),
            IOException connectionError => requestContext.CreateException(
                ProxmoxFailure.Unreachable,
                $"the connection was lost after {response?.Bytes ?? 0} bytes of the response ({connectionError.Message})",
                connectionError,
                null,
                null,
                response?.GetPrefix()
            ),
            _ => null,
        };

    private async Task<JsonElement> LogInAsync(
        Endpoint endpoint,
        string user,
        string password,
        RequestTimeoutSource timeout,
        CancellationToken cancellationToken
    )
    {
        using var body = new TrackedFormContent(
            new Form().Add("username", user).Add("password", password).ToString(),
            true
        );
        var response = await SendAsync<JsonElement>(
            endpoint,
            HttpMethod.Post,
            ApiPath.Create(TicketPath),
            body,
            null,
            timeout,
            cancellationToken
        );
        return response.Data;
    }

    /// <summary>Sends a write that starts a task, and returns the task's ID.</summary>
    private async Task<Upid> StartTaskAsync(
        HttpMethod method,
        ApiPath path,
        Form form,
        CancellationToken cancellationToken
    ) =>
        await StartOptionalTaskAsync(method, path, form, cancellationToken)
        ?? throw new ProxmoxException(ProxmoxFailure.OutcomeUnknown, NoTaskId)
        {
            Diagnostic = $"{method} {path.Value}: {NoTaskId}",
            Method = method.Method,
            Path = path.Value,
        };

    /// <summary>
    /// Sends a write that may start a task. Returns null if there was nothing to do or the write completed
    /// synchronously.
    /// </summary>
    private async Task<Upid?> StartOptionalTaskAsync(
        HttpMethod method,
        ApiPath path,
        Form form,
        CancellationToken cancellationToken
    )
    {
        var data = await WriteAsync(method, path, form, cancellationToken);
        return data.ValueKind == JsonValueKind.String && Upid.TryParse(data.GetString(), out var upid) ? upid : null;
    }
}
