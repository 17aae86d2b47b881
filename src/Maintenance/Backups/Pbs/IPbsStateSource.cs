namespace Jarvis.Maintenance.Backups;

/// <summary>The latest state of every connected Proxmox Backup Server. It is not filtered by the caller's scope.</summary>
internal interface IPbsStateSource
{
    /// <summary>Returns the cached states. Waits only for a server that has not been queried yet.</summary>
    Task<IReadOnlyList<PbsServerState>> GetAllAsync(CancellationToken cancellationToken);
}
