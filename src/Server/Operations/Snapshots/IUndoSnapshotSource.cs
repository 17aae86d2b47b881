namespace Jarvis.Server.Operations.Snapshots;

/// <summary>Knows the snapshots that a user may still need to undo an update that is running, has failed or is not verified.</summary>
internal interface IUndoSnapshotSource
{
    /// <exception cref="System.Data.Common.DbException">The records cannot be read.</exception>
    Task<IReadOnlySet<(int Vmid, string Name)>> ListUndoSnapshotsAsync(
        string cluster,
        CancellationToken cancellationToken
    );
}
