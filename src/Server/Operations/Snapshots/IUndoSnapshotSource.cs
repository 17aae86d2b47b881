namespace Jarvis.Server.Operations.Snapshots;

/// <summary>Knows the snapshots that a user may still need to undo an update that is running, has failed or is not verified.</summary>
internal interface IUndoSnapshotSource
{
    /// <summary>Records that a user has undone the update that has this snapshot, if there is one. Does not fail.</summary>
    Task RecordRollbackAsync(string cluster, int vmid, string snapshot);

    /// <summary>Records that the snapshot of an earlier update was deleted.</summary>
    /// <exception cref="System.Data.Common.DbException">The record cannot be changed.</exception>
    Task RecordDeletionAsync(string cluster, int vmid, string snapshot);

    /// <summary>
    /// Lists the snapshots of the guest's updates that are running or may have left it broken. A later update does not
    /// compare what was already broken, so it proves nothing about them.
    /// </summary>
    /// <exception cref="System.Data.Common.DbException">The records cannot be read.</exception>
    Task<IReadOnlySet<string>> ListUnresolvedSnapshotsAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    );

    /// <exception cref="System.Data.Common.DbException">The records cannot be read.</exception>
    Task<IReadOnlySet<(int Vmid, string Name)>> ListUndoSnapshotsAsync(
        string cluster,
        CancellationToken cancellationToken
    );
}
