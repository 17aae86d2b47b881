using System.Text.Json.Serialization;

namespace Jarvis.Proxmox.Wire;

/// <summary>A row of <c>GET /storage</c>: a storage's configuration, without usage.</summary>
public sealed record StorageConfig
{
    public required string Storage { get; init; }

    public string? Type { get; init; }

    public string? Content { get; init; }

    public string? Path { get; init; }

    public string? Server { get; init; }

    /// <summary>Null means the default port of the storage type.</summary>
    public int? Port { get; init; }

    /// <summary>The pinned certificate of a Proxmox Backup Server.</summary>
    public string? Fingerprint { get; init; }

    public string? Datastore { get; init; }

    /// <summary>Null means the datastore's root namespace.</summary>
    public string? Namespace { get; init; }

    /// <summary>The fingerprint of a PBS storage's encryption key, or 1 if the key has none. Never the key itself.</summary>
    [JsonPropertyName("encryption-key")]
    public string? EncryptionKey { get; init; }

    public string? Export { get; init; }

    public string? Pool { get; init; }

    /// <summary>The volume group of an LVM or LVM-thin storage.</summary>
    public string? VgName { get; init; }

    public string? ThinPool { get; init; }

    /// <summary>Whether a thick LVM storage holds qcow2 volumes, which can have snapshots. From version 9.</summary>
    [JsonPropertyName("snapshot-as-volume-chain")]
    public bool? SnapshotAsVolumeChain { get; init; }

    /// <summary>The limit of protected backups per guest, or -1 for none. If it is null, the user's privileges decide.</summary>
    [JsonPropertyName("max-protected-backups")]
    public int? MaxProtectedBackups { get; init; }

    public bool? Shared { get; init; }

    public bool? Disable { get; init; }

    /// <summary>Separated by commas; null means all.</summary>
    public string? Nodes { get; init; }

    public string? Digest { get; init; }
}

/// <summary>
/// A row of <c>GET /nodes/{node}/storage</c>. An unreachable storage is inactive, with zero sizes and no used fraction.
/// </summary>
public sealed record LiveStorageStatus
{
    public string? Storage { get; init; }

    public string? Type { get; init; }

    public string? Content { get; init; }

    public bool? Active { get; init; }

    public bool? Enabled { get; init; }

    public bool? Shared { get; init; }

    public long? Total { get; init; }

    public long? Used { get; init; }

    public long? Avail { get; init; }

    [JsonPropertyName("used_fraction")]
    public double? UsedFraction { get; init; }
}

/// <summary>A row of <c>GET /nodes/{node}/storage/{storage}/content</c>.</summary>
public sealed record StorageVolume
{
    public required string VolId { get; init; }

    /// <summary>images, rootdir, iso, vztmpl, backup, snippets or import.</summary>
    public string? Content { get; init; }

    public string? Format { get; init; }

    public long? Size { get; init; }

    public long? Used { get; init; }

    /// <summary>Epoch seconds.</summary>
    public long? CTime { get; init; }

    public int? VmId { get; init; }

    /// <summary>The guest type of a backup: qemu or lxc.</summary>
    public string? SubType { get; init; }

    public string? Notes { get; init; }

    public bool? Protected { get; init; }

    public string? Parent { get; init; }

    public string? Encrypted { get; init; }

    public VolumeVerification? Verification { get; init; }
}

public sealed record VolumeVerification
{
    public string? State { get; init; }

    public string? Upid { get; init; }
}
