using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds the guests that a stored record refers to. A later guest with the same VMID is never one of them.</summary>
/// <param name="Cluster">The record's cluster. Null for a device, and for a cluster that was removed.</param>
/// <param name="RecordedAt">When the record was created.</param>
internal readonly record struct GuestResolver(LiveCluster? Cluster, DateTimeOffset RecordedAt)
{
    /// <summary>An open record can be rewritten for later guests, so its time does not tell which earlier guest it means.</summary>
    public bool IsRecordOpen { get; init; }

    /// <summary>Returns the guest as it is now, or null if it has been deleted.</summary>
    public GuestView? Find(int? vmid) => vmid is { } id && !IsReplaced(id) ? Cluster?.Unfiltered.Guest(id) : null;

    /// <summary>Whether the VMID has passed to another guest since the record was created.</summary>
    public bool IsReplaced(int? vmid) => Cluster?.Ledger.IsEarlierRecord(vmid, RecordedAt) is true;

    /// <summary>Returns the current value, the last name of a deleted guest, or null if neither is known.</summary>
    public string? Read(int? vmid, GuestProperty property)
    {
        var guest = Find(vmid);
        if (property is GuestProperty.Node)
        {
            return guest?.Node;
        }

        // A guest that Proxmox lists without a name has its VMID instead.
        var name = guest is not null && guest.Name != guest.Ref.Id ? guest.Name : FindLastName(vmid);
        return property is GuestProperty.DisplayName && name is not null
            ? ResourceRef.FormatGuest(name, vmid!.Value)
            : name;
    }

    /// <summary>Returns the current name of a record's target. Another name, such as that of a replication job, stays.</summary>
    public string RenderName(string target, string name) =>
        ResourceRef.Parse(target).Vmid is { } vmid && IsGuestName(name, vmid)
            ? Read(vmid, GuestProperty.DisplayName) ?? name
            : name;

    public static bool IsGuestName(string name, int vmid) =>
        name.EndsWith(ResourceRef.FormatGuest("", vmid), StringComparison.Ordinal);

    private string? FindLastName(int? vmid)
    {
        var recordedAt = RecordedAt;
        var record = Cluster?.Ledger.Find(vmid);
        // Until its successor is settled, the last tenure can already be that of the new guest.
        return IsRecordOpen || record is null || record.Cleanup is not GuestCleanup.None
            ? null
            : record.Tenures.FindLast(tenure => !(recordedAt < tenure.RecordsSince))?.Name;
    }
}
