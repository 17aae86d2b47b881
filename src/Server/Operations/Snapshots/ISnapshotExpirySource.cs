namespace Jarvis.Server.Operations.Snapshots;

/// <summary>Reports whether a schedule deletes old safety snapshots.</summary>
internal interface ISnapshotExpirySource
{
    /// <summary>Returns the age in days after which a snapshot created now expires, or null if it never does.</summary>
    Task<int?> GetExpiryDaysAsync(string cluster, CancellationToken cancellationToken);
}
