namespace Jarvis.Server.Clusters.State;

/// <summary>A guest that a user deleted. <c>ReturnedAt</c> is set once it has been restored under the same VMID.</summary>
internal sealed record FormerGuest(int Vmid, DateTimeOffset DeletedAt, string? FinalBackup, DateTimeOffset? ReturnedAt);

/// <summary>
/// A cluster's deleted guests. Proxmox identifies backups by VMID, and gives a free VMID to the next new guest, which
/// would otherwise count as backed up and give its users access to the deleted guest's data.
/// </summary>
internal sealed class FormerGuests
{
    private volatile ILookup<int, FormerGuest> _byVmid = Array.Empty<FormerGuest>().ToLookup(guest => guest.Vmid);

    public void Replace(IEnumerable<FormerGuest> guests) =>
        _byVmid = guests.OrderBy(guest => guest.DeletedAt).ToLookup(guest => guest.Vmid);

    /// <summary>Whether a backup was taken of a deleted guest that does not have the VMID again.</summary>
    /// <param name="vmid">The backup's VMID.</param>
    /// <param name="startedAt">The start of the backup in Unix seconds, by the node's clock.</param>
    /// <param name="volume">Identifies a final backup even if the node's clock is ahead.</param>
    public bool OwnsBackup(int? vmid, long? startedAt, string? volume)
    {
        var guests = _byVmid[vmid ?? 0];
        var owner = guests.FirstOrDefault(guest => volume is not null && guest.FinalBackup == volume)
            ?? guests.FirstOrDefault(guest => startedAt <= guest.DeletedAt.ToUnixTimeSeconds());

        // A restored guest can have been deleted again.
        while (owner is { ReturnedAt: { } returnedAt, DeletedAt: var deletedAt })
        {
            owner = guests.FirstOrDefault(guest => guest.DeletedAt >= returnedAt && guest.DeletedAt > deletedAt);
        }

        return owner is not null;
    }
}
