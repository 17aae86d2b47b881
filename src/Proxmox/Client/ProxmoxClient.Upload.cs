using System.Text.Json;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    private static readonly TimeSpan UploadIdleTimeout = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Streams a file to <c>/var/tmp</c> on the node, or on another one if it is not reachable, and returns the task that checks it and copies
    /// it to the storage. Times out only after two minutes without progress. An exception of the source is rethrown.
    /// </summary>
    /// <remarks>
    /// Needs Datastore.AllocateTemplate, which Proxmox checks only after the transfer. An existing file is overwritten.
    /// The multipart body needs a length, quoted names and the file last. Proxmox closes the connection after 5 s of
    /// silence, also while its response is pending.
    /// </remarks>
    /// <exception cref="InvalidDataException">The source is shorter or longer than declared.</exception>
    public async Task<Upid> UploadAsync(
        string node,
        string storage,
        UploadRequest request,
        CancellationToken cancellationToken
    )
    {
        ObjectDisposedException.ThrowIf(disposed.IsCancellationRequested, this);
        var fields = request.FileName + request.Content + request.Checksum + request.ChecksumAlgorithm;
        if (!fields.All(character => char.IsAsciiLetterOrDigit(character) || character is '.' or '-' or '_'))
        {
            throw new ArgumentException(
                "The file name and the checksum can have only letters, digits, dots, dashes and underscores.",
                nameof(request)
            );
        }

        var path = ApiPath.Create("/nodes/{node}/storage/{storage}/upload", node, storage);
        var failures = new List<ProxmoxException>();
        foreach (var endpoint in await GetUploadEndpointsAsync(node, cancellationToken))
        {
            using var timeout = new RequestTimeoutSource(
                UploadIdleTimeout,
                TimeoutClock,
                cancellationToken,
                disposed.Token
            );
            using var body = new UploadContent(request, TimeoutClock, () => timeout.Restart());
            var context = new RequestContext(HttpMethod.Post, path, endpoint, session.Redact);
            try
            {
                var response = await SendAsync<JsonElement>(
                    endpoint,
                    HttpMethod.Post,
                    path,
                    body,
                    null,
                    timeout,
                    cancellationToken
                );
                startedTasks.Add(response.Data);
                return Upid.TryParse(response.Data.ToString(), out var upid)
                    ? upid
                    : throw context.CreateException(ProxmoxFailure.OutcomeUnknown, "the response has no task ID");
            }
            catch (Exception) when (body.SourceFailure is not null)
            {
                body.SourceFailure.Throw();
            }
            catch (ProxmoxException failure) when (body.WasCompleted && IsOutcomeUnknown(failure))
            {
                throw ToOutcomeUnknown(failure);
            }
            catch (ProxmoxException failure) when (!body.WasStarted && IsEndpointFailure(failure))
            {
                RecordFailure(endpoint, path, failure);
                failures.Add(failure);
            }
            catch (OperationCanceledException cancelled) when (body.WasCompleted)
            {
                throw ToOutcomeUnknown(
                    context.CreateException(
                        ProxmoxFailure.OutcomeUnknown,
                        "cancelled after the file was sent",
                        cancelled
                    )
                );
            }
            finally
            {
                Forget();
            }
        }

        throw CombineFailures(failures);
    }

    /// <summary>
    /// Prefers the node's own endpoint. Another node would copy the file a second time, and discards it if its two SSH
    /// logins take more than 5 s.
    /// </summary>
    private async Task<IEnumerable<Endpoint>> GetUploadEndpointsAsync(string node, CancellationToken cancellationToken)
    {
        var rows = await GetClusterStatusAsync(cancellationToken);
        var address = rows.FirstOrDefault(row => row.Type == "node" && row.Name == node)?.Ip;
        var now = time.GetUtcNow();
        return endpoints
            .InFailoverOrder()
            .OrderByDescending(endpoint => endpoint.Address.DnsSafeHost == address && endpoint.CooldownEnd <= now);
    }
}
