namespace Jarvis.Proxmox.Wire;

/// <summary>The response of <c>GET /cluster/backup/{id}/included_volumes</c>.</summary>
public sealed record BackupJobContent
{
    public IReadOnlyList<BackupJobGuest>? Children { get; init; }
}

/// <summary>A guest of a backup job. A guest that no longer exists has no volumes.</summary>
public sealed record BackupJobGuest
{
    /// <summary>The VMID.</summary>
    public required int Id { get; init; }

    public IReadOnlyList<BackupJobVolume>? Children { get; init; }
}

public sealed record BackupJobVolume
{
    /// <summary>The VMID and the configuration key, such as <c>100:scsi1</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The volume ID or host path.</summary>
    public string? Name { get; init; }

    public bool? Included { get; init; }

    /// <summary>For an excluded volume: <c>backup=no</c>, <c>disabled</c>, <c>not a volume</c> or a remark.</summary>
    public string? Reason { get; init; }
}
