namespace Jarvis.Proxmox;

/// <summary>Moves a VM's disk or a container's volume to another storage.</summary>
public sealed record MoveDiskRequest
{
    /// <summary>The configuration key, such as <c>scsi0</c> or <c>rootfs</c>.</summary>
    public required string Disk { get; init; }

    public required string Storage { get; init; }

    /// <summary>The image format of a VM's disk, such as qcow2. If null, the disk keeps its format where possible.</summary>
    public string? Format { get; init; }

    /// <summary>Whether to delete the source after the copy. Otherwise it stays as an unused disk.</summary>
    public bool DeleteSource { get; init; }

    /// <summary>The digest of the configuration that was read. Proxmox refuses the move if it has changed since.</summary>
    public string? Digest { get; init; }
}
