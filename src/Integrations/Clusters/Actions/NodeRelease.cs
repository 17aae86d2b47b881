using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>The Proxmox VE release of a node. Nodes of one cluster differ during an upgrade.</summary>
internal static class NodeRelease
{
    /// <summary>Returns the major and minor version, or null if the node reports them in an unknown format.</summary>
    /// <exception cref="ProxmoxException">The node did not respond.</exception>
    public static async Task<Version?> GetAsync(ProxmoxClient client, string node, CancellationToken cancellationToken)
    {
        var text = (await client.GetNodeVersionAsync(node, cancellationToken)).Version ?? "";
        return Version.TryParse(string.Join('.', text.Split('.', '-').Take(2)), out var release) ? release : null;
    }
}
