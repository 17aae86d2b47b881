namespace Jarvis.Monitoring.Problems;

/// <summary>The facts of a guest that crashed or keeps crashing.</summary>
/// <param name="ProofOfCrash">What distinguishes the crash from a shutdown inside the guest, if anything does.</param>
/// <param name="StartsOnBoot">Whether the guest starts with its node. Null if that could not be read.</param>
/// <param name="InterruptedBy">The operation after which the guest did not restart.</param>
internal sealed record GuestStopFacts(string? ProofOfCrash, bool? StartsOnBoot, string? InterruptedBy)
{
    /// <summary>Whether the interruption was a boot of the guest's node.</summary>
    public bool IsAfterNodeBoot { get; init; }
}

/// <summary>The facts of a guest that is paused or halted. <c>State</c> is QEMU's run state.</summary>
internal sealed record GuestHaltFacts(string? State);

/// <summary>The facts of a node that is down or does not report.</summary>
internal sealed record NodeStatusFacts(bool HasStaleStatistics);
