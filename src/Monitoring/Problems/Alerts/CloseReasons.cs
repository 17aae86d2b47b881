using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Why an alert ends without a recovery. Each reason follows the name of the alert's target.</summary>
internal static class CloseReasons
{
    public const string Unmonitored = "No longer monitored";
    public const string Deleted = "The guest was deleted";
    public const string Duplicate = "Another alert reports this";
    public const string Superseded = "Another problem has replaced this one";
    public const string OffOnPurpose = "Now off on purpose";
    public const string Stopped = "Now stopped";
    public const string ThresholdChanged = "The threshold was changed";
    public const string Ignored = "The file system is now ignored";

    /// <summary>Returns the reason for an alert whose condition is gone, or null if its target has recovered.</summary>
    /// <param name="alert">The alert.</param>
    /// <param name="snapshot">The state of its cluster. Null for a device.</param>
    /// <param name="hasOtherCondition">Whether the same evaluation found something else wrong with the target.</param>
    public static string? Find(Alert alert, ClusterSnapshot? snapshot, bool hasOtherCondition)
    {
        if (snapshot?.View.Header.ObservedAt is null)
        {
            return null;
        }

        var target = alert.Resource;
        var guest = target.Vmid is { } vmid ? snapshot.Guest(vmid) : null;
        var node = target.NodeName is { } name ? snapshot.Node(name) : null;
        var storage = target.StorageId is { } id ? snapshot.Storage(id) : null;
        var isListed = (guest?.Missing ?? node?.Missing ?? storage?.Missing) is false;
        if (!isListed && target.Kind is ResourceKind.Guest or ResourceKind.Node or ResourceKind.Storage)
        {
            return hasOtherCondition ? Superseded : Unmonitored;
        }

        var isGuestDown = guest?.Status is GuestStatus.Stopped or GuestStatus.Paused or GuestStatus.Suspended;
        var reason = alert.Kind switch
        {
            AlertKinds.GuestCrashed or AlertKinds.GuestFlapping when isGuestDown => OffOnPurpose,
            AlertKinds.GuestPaused or AlertKinds.GuestDiskError or AlertKinds.GuestInternalError when isGuestDown =>
                guest!.Status is GuestStatus.Stopped ? Stopped : OffOnPurpose,
            AlertKinds.GuestCrashed
            or AlertKinds.GuestPaused
            or AlertKinds.GuestDiskError
            or AlertKinds.GuestInternalError when guest?.Status is GuestStatus.Unknown => Unmonitored,
            AlertKinds.NodeOffline or AlertKinds.NodeNotReporting when node?.Status is NodeStatus.Offline =>
                OffOnPurpose,
            AlertKinds.StorageOffline when storage?.Status is StorageStatus.Unavailable => OffOnPurpose,
            _ => null,
        };
        return reason is not null && hasOtherCondition ? Superseded : reason;
    }
}
