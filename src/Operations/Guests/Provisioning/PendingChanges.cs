using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Operations.Guests;

/// <summary>Reads which settings wait for the next start of a guest.</summary>
internal static class PendingChanges
{
    public static bool IsPending(PendingValue row) => row.Pending is not null || row.Delete is > 0;

    /// <summary>Returns every setting, whether it has a pending change or not.</summary>
    public static Task<IReadOnlyList<PendingValue>> GetRowsAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    ) => handle.Client.GetPendingNowAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);

    public static async Task<IReadOnlyList<string>> GetKeysAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    ) => [.. (await GetRowsAsync(handle, cancellationToken)).Where(IsPending).Select(row => row.Key)];

    /// <summary>Returns null if the read fails: after a change, that must not be reported as a failed change.</summary>
    public static async Task<IReadOnlyList<string>?> ReadKeysAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await GetKeysAsync(handle, cancellationToken);
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }
}
