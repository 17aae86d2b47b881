using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Is called around each request with which a tool can change a guest's configuration.</summary>
internal interface IGuestEditObserver
{
    /// <summary>Runs before the request. The result is disposed once the request has ended, with any outcome.</summary>
    Task<IAsyncDisposable?> BeginAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        int vmid,
        Caller caller,
        CancellationToken cancellationToken
    );
}
