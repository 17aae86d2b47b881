using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Server.Cli;

/// <summary>Reads clusters for the checks of <c>jarvis doctor</c>.</summary>
internal sealed class DoctorClusterReader(ProxmoxTransport transport)
{
    public static DoctorClusterReader Default { get; } = new(ProxmoxTransport.Default);

    public Task<IReadOnlyList<ClusterDiagnostic>> DiagnoseAsync(
        ClusterOptions cluster,
        CancellationToken cancellationToken
    ) => ClusterDiagnostics.RunAsync(cluster, transport, cancellationToken);

    /// <summary>Returns null if the cluster cannot be read.</summary>
    public Task<ClusterInventory?> ReadInventoryAsync(ClusterOptions cluster, CancellationToken cancellationToken) =>
        ClusterInventory.ReadAsync(cluster, transport, cancellationToken);
}
