namespace Jarvis.Integrations.Clusters;

/// <summary>The known addresses of running guests. <c>Pending</c> counts the guests that are still to be read.</summary>
public sealed record GuestAddressList(IReadOnlyList<GuestAddresses> Items, int Pending);

/// <summary>A guest's IP addresses, most likely LAN address first. <c>Reason</c> explains why they are unknown.</summary>
public sealed record GuestAddresses(int Vmid, IReadOnlyList<string> Addresses, string? Reason);

/// <summary>Data from inside a guest. Each reason explains why its list is unknown, and is otherwise null.</summary>
public sealed record GuestSystemInfo(
    IReadOnlyList<GuestInterfaceAddress> Addresses,
    string? AddressesReason,
    IReadOnlyList<GuestFileSystemUsage> FileSystems,
    string? FileSystemsReason
);

public sealed record GuestInterfaceAddress(string Interface, string Address, int? Prefix);

public sealed record GuestFileSystemUsage(string MountPoint, string? Type, long? UsedBytes, long? TotalBytes);

/// <summary>A guest's notes, and its other settings with Proxmox's keys, sorted by key. Secrets are masked.</summary>
public sealed record PendingGuestConfig(string? Notes, IReadOnlyList<PendingConfigEntry> Entries);

/// <summary>
/// A setting. <c>Value</c> is in effect now. <c>Pending</c> replaces it, or <c>PendingDelete</c> removes it, when the
/// guest next starts.
/// </summary>
public sealed record PendingConfigEntry(string Key, string? Value, string? Pending, bool PendingDelete);
