namespace Jarvis.Operations.Guests;

/// <summary>A guest was rolled back to a snapshot. <c>TakenAt</c> is null if Proxmox reports no time for the snapshot.</summary>
internal sealed record GuestRollback(string Cluster, int Vmid, string Snapshot, DateTimeOffset? TakenAt)
{
    /// <summary>A backup was restored over the guest, and <see cref="Snapshot"/> is its volume ID.</summary>
    public bool IsRestore { get; init; }

    /// <summary>Set for a rollback that is noticed later, and cannot have reverted what happened since.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>Whether the snapshot lacks what happened at this time. Proxmox rounds its time down to the second.</summary>
    public bool Reverts(DateTimeOffset at) => at >= TakenAt?.AddSeconds(1) && !(at >= StartedAt?.AddSeconds(1));
}

/// <summary>Keeps a history of changes inside guests in step with the rollbacks that users request.</summary>
internal interface IRollbackRecorder
{
    /// <summary>Records which changes the rollback has reverted. Does not fail.</summary>
    Task RecordRollbackAsync(GuestRollback rollback);
}
