namespace Jarvis.Integrations.Hosts;

/// <summary>Lists the known clusters and nodes, which is all that the SSH feature needs from the clusters.</summary>
internal interface INodeDirectory
{
    IReadOnlyList<(string Key, string Name)> GetClusters();

    IReadOnlyList<(string Cluster, string Node)> GetAll();

    /// <summary>Returns the IP address that Proxmox reports for a node, or null.</summary>
    string? FindAddress(string cluster, string node);
}
