using System.Collections.Concurrent;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>Limits the concurrent requests of users to one cluster.</summary>
internal sealed class ReadQueues
{
    /// <summary>Further requests queue, so that a burst of page loads cannot take every connection from the poller.</summary>
    public const int MaxUserRequests = ParallelReads.Max;

    /// <summary>A storage that hangs blocks one of a node's few API workers with each listing.</summary>
    public const int MaxRequestsPerStorage = 4;

    private readonly ConcurrentDictionary<string, SemaphoreSlim> _queues = new(StringComparer.Ordinal);

    /// <summary>Each storage has a queue of its own, so that one that hangs blocks no other request.</summary>
    public SemaphoreSlim Select(ProxmoxRequest request) =>
        request.ReadsStorage
            ? _queues.GetOrAdd(request.Path, _ => new(MaxRequestsPerStorage))
            : _queues.GetOrAdd("", _ => new(MaxUserRequests));
}
