using System.Runtime.CompilerServices;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    /// <summary>Long enough for the node to boot the temporary VM that reads a disk image.</summary>
    private static readonly TimeSpan DownloadIdleTimeout = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Lists a directory in a Proxmox Backup Server backup. Fails with status 503 while the node is still opening a
    /// disk image; repeat the call then.
    /// </summary>
    /// <remarks>Needs Datastore.AllocateSpace and VM.Backup, or Datastore.Allocate. Paths are Base64-encoded.</remarks>
    /// <param name="node">A node that has the storage.</param>
    /// <param name="storage">The storage ID.</param>
    /// <param name="volume">The backup's volume ID.</param>
    /// <param name="path">A <see cref="BackupFileRow.Filepath"/>, or <c>/</c> for the backup's archives.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public Task<IReadOnlyList<BackupFileRow>> ListBackupFilesAsync(
        string node,
        string storage,
        string volume,
        string path,
        CancellationToken cancellationToken
    ) =>
        ReadUncachedAsync<IReadOnlyList<BackupFileRow>>(
            ApiPath
                .Create("/nodes/{node}/storage/{storage}/file-restore/list", node, storage)
                .WithQuery(new Form().Add("volume", volume).Add("filepath", path)),
            cancellationToken
        );

    /// <summary>
    /// Streams a file, or a directory as a ZIP archive, from a Proxmox Backup Server backup, without failover. Proxmox
    /// sends no length and ends the stream without an error if the extraction fails, so compare the result with the
    /// listed size. Each chunk is valid until the next one is requested.
    /// </summary>
    /// <param name="node">A node that has the storage.</param>
    /// <param name="storage">The storage ID.</param>
    /// <param name="volume">The backup's volume ID.</param>
    /// <param name="path">A <see cref="BackupFileRow.Filepath"/>.</param>
    /// <param name="cancellationToken">Cancels the download.</param>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> DownloadBackupFileAsync(
        string node,
        string storage,
        string volume,
        string path,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        ObjectDisposedException.ThrowIf(disposed.IsCancellationRequested, this);
        var apiPath = ApiPath
            .Create("/nodes/{node}/storage/{storage}/file-restore/download", node, storage)
            .WithQuery(new Form().Add("volume", volume).Add("filepath", path));
        var context = new RequestContext(HttpMethod.Get, apiPath, endpoints.InFailoverOrder()[0], session.Redact);
        using var request = new HttpRequestMessage(
            HttpMethod.Get,
            new Uri(context.Endpoint.Address, "/api2/json" + apiPath.Value)
        );
        using var response = await RunDownloadStepAsync(
            context,
            timeout => StartDownloadAsync(context, request, timeout, cancellationToken),
            cancellationToken
        );
        await using var content = await response.Content.ReadAsStreamAsync(cancellationToken);
        var buffer = new byte[128 * 1024];
        while (true)
        {
            var count = await RunDownloadStepAsync(
                context,
                timeout => content.ReadAsync(buffer.AsMemory(), timeout.Token).AsTask(),
                cancellationToken
            );
            if (count == 0)
            {
                yield break;
            }

            yield return buffer.AsMemory(0, count);
        }
    }

    private async Task<HttpResponseMessage> StartDownloadAsync(
        RequestContext context,
        HttpRequestMessage request,
        RequestTimeoutSource timeout,
        CancellationToken cancellationToken
    )
    {
        await session.AuthenticateAsync(
            request,
            (user, password) => LogInAsync(context.Endpoint, user, password, timeout, cancellationToken),
            timeout.Token
        );
        var response = await context.Endpoint.Reads.SendAsync(request, timeout.Token);
        if (response.IsSuccessStatusCode)
        {
            return response;
        }

        using (response)
        {
            await using var body = new LimitedResponseStream(
                await response.Content.ReadAsStreamAsync(timeout.Token),
                options.MaxAnswerBytes
            );
            throw ApplyErrorDescription(
                ProxmoxExceptionFactory.FromStatus(
                    context,
                    (int)response.StatusCode,
                    response.ReasonPhrase,
                    await ReadErrorBodyAsync(body, timeout.Token)
                )
            );
        }
    }

    /// <summary>Gives each step its own timeout, so that neither a large file nor a slow consumer times out.</summary>
    private async Task<T> RunDownloadStepAsync<T>(
        RequestContext context,
        Func<RequestTimeoutSource, Task<T>> step,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new RequestTimeoutSource(
            DownloadIdleTimeout,
            TimeoutClock,
            cancellationToken,
            disposed.Token
        );
        try
        {
            return await step(timeout);
        }
        catch (IOException lost) when (!cancellationToken.IsCancellationRequested)
        {
            throw context.CreateException(
                ProxmoxFailure.Unreachable,
                $"the connection was lost ({lost.Message})",
                lost
            );
        }
        catch (Exception failure)
            when (!cancellationToken.IsCancellationRequested
                && TranslateException(context, 0, null, timeout.Duration, failure) is { } known
            )
        {
            throw known;
        }
    }
}
