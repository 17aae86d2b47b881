using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>The cluster's own CA, by which Jarvis recognizes a renewed certificate.</summary>
internal static class ClusterAuthority
{
    /// <summary>Without the CA, the connection still works until the next renewal.</summary>
    public static async Task TryLearnAsync(ProxmoxClient client, string? node, CancellationToken cancellationToken)
    {
        try
        {
            if (node is not null)
            {
                await client.LearnAuthorityAsync(node, cancellationToken);
            }
        }
        catch (ProxmoxException)
        {
            // The certificate check reads it again.
        }
    }

    /// <summary>Returns the failure's message, with the next step if it is about a certificate that is not trusted.</summary>
    public static string? Describe(ProxmoxException? failure) =>
        failure is { Kind: ProxmoxFailure.Tls, PresentedFingerprint: not null }
            ? $"{failure.Message}, so Jarvis sends no token. "
                + "If you have replaced it, compare and trust it under Settings → Clusters, or in the configuration file that lists the cluster"
            : failure?.Message;
}
