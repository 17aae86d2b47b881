using Jarvis.Safety;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Operations.Migration;

/// <summary>A guest that cannot migrate, and why.</summary>
internal sealed record UnmovableGuest(GuestView Guest, string Reason, CauseCode? Cause = null)
{
    /// <summary>Whether the guest could move if a node had more free memory.</summary>
    public bool LacksMemory { get; private init; }

    public static UnmovableGuest ForLackOfMemory(GuestView guest) =>
        new(guest, $"No node has enough free memory for {guest.DisplayName}.") { LacksMemory = true };
}
