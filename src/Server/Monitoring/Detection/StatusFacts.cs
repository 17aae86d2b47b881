using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>The facts of a guest that crashed or keeps crashing.</summary>
/// <param name="ProofOfCrash">What distinguishes the crash from a shutdown inside the guest, if anything does.</param>
/// <param name="StartsOnBoot">Whether the guest starts with its node. Null if that could not be read.</param>
/// <param name="InterruptedBy">The operation after which the guest did not restart.</param>
internal sealed record GuestStopFacts(string? ProofOfCrash, bool? StartsOnBoot, string? InterruptedBy)
    : IAlertFacts<GuestStopFacts>
{
    /// <summary>Whether the interruption was a boot of the guest's node. Missing in data formats 1 to 3.</summary>
    public bool? IsAfterNodeBoot { get; init; }

    public static GuestStopFacts FromLegacyEvidence(IReadOnlyList<Evidence> evidence) =>
        new(
            AlertFacts.FindLegacyValue(evidence, "proof of a crash"),
            AlertFacts.FindLegacyValue(evidence, "starts with its node") switch
            {
                "yes" => true,
                "no" => false,
                _ => null,
            },
            AlertFacts.FindLegacyValue(evidence, "interrupted by")
        );
}

/// <summary>The facts of a guest that is paused or halted. <c>State</c> is QEMU's run state.</summary>
internal sealed record GuestHaltFacts(string? State) : IAlertFacts<GuestHaltFacts>
{
    public static GuestHaltFacts FromLegacyEvidence(IReadOnlyList<Evidence> evidence) =>
        new(AlertFacts.FindLegacyValue(evidence, "state"));
}

/// <summary>The facts of a node that is down or does not report.</summary>
internal sealed record NodeStatusFacts(bool HasStaleStatistics) : IAlertFacts<NodeStatusFacts>
{
    public static NodeStatusFacts FromLegacyEvidence(IReadOnlyList<Evidence> evidence) =>
        new(AlertFacts.FindLegacyValue(evidence, "last statistics") is not null);
}
