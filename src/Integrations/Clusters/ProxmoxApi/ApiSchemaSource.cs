using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Downloads a cluster's API schema on first use, and holds it until it is idle or a node's version changes.</summary>
internal sealed class ApiSchemaSource(ClusterClients clients, TimeProvider clock)
{
    [Limit("Time for which an unused Proxmox API schema stays in memory")]
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(30);

    private readonly ConditionalWeakTable<LiveCluster, Download> _downloads = [];
    private readonly Lock _lock = new();

    /// <exception cref="ReadFailedException">The node serves no schema, or cannot be reached.</exception>
    public Task<ApiSchema> GetAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var versions = string.Join(' ', cluster.Unfiltered.View.Nodes.Select(node => node.Version));
        lock (_lock)
        {
            if (
                !_downloads.TryGetValue(cluster, out var download)
                || download.Versions != versions
                || download.Schema.IsFaulted
            )
            {
                download?.Expiry.Dispose();
                var expiry = clock.CreateTimer(
                    _ => _downloads.Remove(cluster),
                    null,
                    Timeout.InfiniteTimeSpan,
                    Timeout.InfiniteTimeSpan
                );
                download = new(versions, DownloadAsync(cluster), expiry);
                _downloads.AddOrUpdate(cluster, download);
            }

            download.Expiry.Change(IdleTimeout, Timeout.InfiniteTimeSpan);
            return download.Schema.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Continues for other callers if the first one cancels. The client has its own timeout.</summary>
    private async Task<ApiSchema> DownloadAsync(LiveCluster cluster)
    {
        var failed = $"Cannot read the API schema of {cluster.Entry.Name}";
        if (cluster.Entry.Paused || clients.Find(cluster) is not { } connection)
        {
            throw new ReadFailedException($"{failed}: the cluster is paused or not connected.");
        }

        var missing =
            $"{failed}: the node does not serve /pve-docs/api-viewer/apidoc.js. "
            + "Check that the package pve-docs is installed, and that no reverse proxy blocks this path.";
        try
        {
            return ApiSchema.Parse(await connection.Client.GetApiSchemaAsync(CancellationToken.None))
                ?? throw new ReadFailedException(missing);
        }
        catch (ProxmoxException failure)
        {
            var hasAnswered =
                failure.Kind
                is not (
                    ProxmoxFailure.Unreachable
                    or ProxmoxFailure.Timeout
                    or ProxmoxFailure.Tls
                    or ProxmoxFailure.TooLarge
                );
            throw new ReadFailedException(hasAnswered ? missing : $"{failed}: {failure.Message}");
        }
        catch (Exception exception) when (exception is ObjectDisposedException or OperationCanceledException)
        {
            throw new ReadFailedException($"{failed}: the cluster was removed or is reconnecting. Try again.");
        }
    }

    private sealed record Download(string Versions, Task<ApiSchema> Schema, ITimer Expiry);
}
