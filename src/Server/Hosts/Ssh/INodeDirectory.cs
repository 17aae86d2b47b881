namespace Jarvis.Server.Hosts.Ssh;

/// <summary>Lists the known nodes, which is all that the SSH feature needs from the clusters.</summary>
internal interface INodeDirectory
{
    IReadOnlyList<(string Cluster, string Node)> GetAll();
}
