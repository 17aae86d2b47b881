namespace Jarvis.Operations.Guests;

/// <summary>Keeps the history of guest updates in step with the rollbacks that users request.</summary>
internal interface IRollbackRecorder
{
    /// <summary>Records that a user has undone the update that has this snapshot, if there is one. Does not fail.</summary>
    Task RecordRollbackAsync(string cluster, int vmid, string snapshot);
}
