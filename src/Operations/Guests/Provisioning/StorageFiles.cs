using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Checks the destination of a download or an upload.</summary>
internal static class StorageFiles
{
    /// <summary>Returns the volume ID that the file will have.</summary>
    /// <exception cref="WrongStateException">The storage cannot take the file, or already has it.</exception>
    public static async Task<string> RequireNewAsync(
        (LiveCluster Cluster, ProxmoxClient Client) connection,
        NodeName node,
        StorageId storage,
        (string Content, string Name, string Argument) file,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, client) = connection;
        if (liveCluster.Current.Node(node.Value) is not { Status: NodeStatus.Online })
        {
            throw new WrongStateException($"Node {node} is not online.", "node") { Cause = CauseCode.NodeOffline };
        }

        NodeStorages.GetRequired(liveCluster, node.Value, storage, file.Content);
        var volume = $"{storage}:{file.Content}/{file.Name}";
        var existing = await client.GetStorageContentNowAsync(
            node.Value,
            storage.Value,
            file.Content,
            cancellationToken
        );
        return existing.Any(v => v.VolId == volume)
            ? throw new WrongStateException(
                $"{storage} on {node} already has {file.Name}. Choose another name, or delete that file first.",
                file.Argument
            )
            : volume;
    }
}
