namespace Jarvis.Server.Operations.Snapshots;

/// <summary>Knows the snapshots that a user may still need to undo an update that is running, has failed or is not verified.</summary>
internal interface IUndoSnapshotSource
{
    /// <summary>Records that a user has undone the update that has this snapshot, if there is one. Does not fail.</summary>
    Task RecordRollbackAsync(string cluster, int vmid, string snapshot);

    /// <exception cref="System.Data.Common.DbException">The records cannot be read.</exception>
    Task<IReadOnlySet<(int Vmid, string Name)>> ListUndoSnapshotsAsync(
        string cluster,
        CancellationToken cancellationToken
    );
}
