using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Automation.BulkActions;

/// <summary>The rules of the tools that change hundreds of guests, and skip those that would make the gate refuse the call.</summary>
internal static class BulkChangeRules
{
    [Limit("Guests whose old snapshots or purposes one call changes")]
    public const int MaxGuests = 500;

    /// <summary>The token needs its privilege on at least one guest, and a refusal names each guest that was checked.</summary>
    public const int MaxCheckedForPrivileges = 20;

    private const int MaxReasons = 10;

    /// <summary>Returns null if the guest can be changed now.</summary>
    public static PlanWarning? FindSkip(LiveCluster cluster, GuestView guest, IProtectionReader protections)
    {
        if (protections.IsProtected(cluster, guest))
        {
            return Skip(guest, "It is protected.");
        }

        return guest.Lock is { } name
            ? Skip(guest, $"It is locked ({name}).", CauseCode.GuestLocked)
            : FindOfflineSkip(cluster, guest);
    }

    public static PlanWarning? FindOfflineSkip(LiveCluster cluster, GuestView guest) =>
        cluster.Current.Node(guest.Node) is { Status: NodeStatus.Offline }
            ? Skip(guest, $"Node {guest.Node} is offline.")
            : null;

    public static PlanWarning Skip(GuestView guest, string reason, CauseCode? cause = null) =>
        PlanWarning.Skip(guest.Vmid, guest.DisplayName, reason, cause);

    public static WrongStateException CreateRefusal(string summary, IEnumerable<PlanWarning> skips) =>
        new(string.Join(' ', skips.Take(MaxReasons).Select(skip => skip.Text).Prepend(summary)));

    /// <summary>The last guest's turn can come long after the approval.</summary>
    /// <exception cref="WrongStateException">The guest has been protected, or the requester has lost access.</exception>
    public static Task RequireAllowedAsync(ToolRun run, GuestHandle handle, CancellationToken cancellationToken) =>
        run.RequireAllowedAsync(
            [new Target(handle.Cluster.Key, Kind.Guest, PlanText.FormatNumber(handle.Vmid))],
            cancellationToken
        );
}
