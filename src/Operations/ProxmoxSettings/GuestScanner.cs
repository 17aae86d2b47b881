using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Finds the guests that use a shared object. A guest that cannot be read never counts as not using it.</summary>
internal static class GuestScanner
{
    private const int MaxParallelReads = 8;

    /// <exception cref="WrongStateException">A guest cannot be read.</exception>
    public static async Task<List<GuestView>> FindAsync(
        SettingEdit edit,
        Func<GuestView, CancellationToken, Task<bool>> uses,
        CancellationToken cancellationToken
    )
    {
        ConcurrentBag<GuestView> found = [];
        await Parallel.ForEachAsync(
            edit.Cluster.Unfiltered.View.Guests.Where(guest => !guest.Missing),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = cancellationToken },
            async (guest, token) =>
            {
                try
                {
                    if (await uses(guest, token))
                    {
                        found.Add(guest);
                    }
                }
                catch (ProxmoxException e)
                {
                    throw edit.Refuse($"it is unknown whether {guest.DisplayName} uses it. {e.Message}");
                }
            }
        );
        return [.. found.OrderBy(guest => guest.Vmid)];
    }

    /// <summary>Searches the configurations. For a guest of an offline node, that is the one that was last read.</summary>
    public static Task<List<GuestView>> FindByConfigAsync(
        SettingEdit edit,
        Func<GuestView, GuestConfig, bool> uses,
        CancellationToken cancellationToken
    ) =>
        FindAsync(
            edit,
            async (guest, token) =>
            {
                var isOffline = edit.Cluster.Unfiltered.Node(guest.Node) is { Status: NodeStatus.Offline };
                var config = isOffline ? edit.Cluster.Configs.FindLast(guest.Vmid) : null;
                var type = guest.GetApiType();
                return uses(
                    guest,
                    config ?? await edit.Client.GetGuestConfigNowAsync(guest.Node, type, guest.Vmid, token)
                );
            },
            cancellationToken
        );
}
