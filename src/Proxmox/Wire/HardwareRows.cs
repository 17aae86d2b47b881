namespace Jarvis.Proxmox.Wire;

/// <summary>A CPU type that a VM can have, from <c>/nodes/{node}/capabilities/qemu/cpu</c>.</summary>
public sealed record CpuModel
{
    public required string Name { get; init; }

    public string? Vendor { get; init; }
}

/// <summary>A resource mapping, from <c>/cluster/mapping/usb</c> or <c>/cluster/mapping/pci</c>.</summary>
public sealed record DeviceMapping
{
    public required string Id { get; init; }

    public string? Description { get; init; }

    /// <summary>One property string per device. Its <c>node</c> names the node that has the device.</summary>
    public IReadOnlyList<string>? Map { get; init; }
}
