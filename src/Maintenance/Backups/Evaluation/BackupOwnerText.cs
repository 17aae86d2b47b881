using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Backups;

/// <summary>Explains why backups with a guest's VMID do not count for it.</summary>
internal static class BackupOwnerText
{
    /// <summary>Returns null unless the backups may still turn out to be the guest's.</summary>
    public static string? DescribeOpenQuestion(BackupInventory inventory, GuestView guest)
    {
        var record = inventory.Ledger.Find(guest.Vmid);
        var isOpen = record is not null && (record.IsInDoubt || record.Last.Succession is Succession.Unchecked);
        return isOpen && inventory.GetEarlierBackups(guest).Any(file => file.IsRestorable)
            ? $"The backups with the ID of {guest.DisplayName} may be of an earlier guest. They have not been checked yet."
            : null;
    }

    /// <summary>Returns a sentence with a leading space, or an empty text if there are no such backups.</summary>
    public static string DescribeEarlierBackups(BackupInventory inventory, GuestView guest) =>
        inventory.GetEarlierBackups(guest).Any()
            ? $" {BackupOwner.DescribeEarlierBackups(inventory.Ledger, guest.Vmid)}"
            : "";
}
