using Jarvis.Proxmox;
using Jarvis.Server.Clusters.Actions;

namespace Jarvis.Server.Operations.Provisioning;

/// <summary>Reads which settings wait for the next start of a guest. Null means that they could not be read.</summary>
internal static class PendingChanges
{
    // The change has been applied, so a failed read must not be reported as a failed change.
    public static async Task<IReadOnlyList<string>?> ReadKeysAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var pending = await handle.Client.GetPendingAsync(
                handle.Guest.Node,
                handle.Type,
                handle.Vmid,
                cancellationToken
            );
            return [.. pending.Where(p => p.Pending is not null || p.Delete is > 0).Select(p => p.Key)];
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }
}
