using Jarvis.Proxmox;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Backups.Jobs;

/// <summary>Tells whether a job's retention could delete earlier backups of guests.</summary>
internal static class BackupHistory
{
    /// <summary>A newer backup can be the first one of a new guest, from an earlier step of the same request.</summary>
    private static readonly TimeSpan MinAge = TimeSpan.FromHours(6);

    /// <summary>Also true if the storage is unknown or cannot be read.</summary>
    public static async Task<bool> MayExistAsync(
        ProxmoxClient client,
        string? storage,
        IEnumerable<GuestView> guests,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        if (storage is null)
        {
            return true;
        }

        try
        {
            foreach (var guest in guests)
            {
                var backups = await client.GetGuestBackupsNowAsync(guest.Node, storage, guest.Vmid, cancellationToken);
                if (backups.Any(backup => (backup.CTime ?? 0) < (now - MinAge).ToUnixTimeSeconds()))
                {
                    return true;
                }
            }

            return false;
        }
        catch (ProxmoxException)
        {
            return true;
        }
    }
}
