namespace Jarvis.Proxmox;

public enum NodeServiceAction
{
    Start,
    Stop,
    Restart,
    Reload,
}

/// <summary>Options of a backup. Proxmox's defaults apply to null properties.</summary>
public sealed record BackupRequest
{
    public string? Storage { get; init; }

    /// <summary>snapshot, suspend or stop.</summary>
    public string? Mode { get; init; }

    /// <summary>zstd, gzip, lzo or 0.</summary>
    public string? Compress { get; init; }

    /// <summary>The notes template. Proxmox replaces variables such as <c>{{guestname}}</c>.</summary>
    public string? Notes { get; init; }

    public bool? Protected { get; init; }

    /// <summary>Whether to prune older backups according to the storage's retention settings.</summary>
    public bool? Prune { get; init; } = false;
}

public sealed record MigrationRequest
{
    public required string Target { get; init; }

    /// <summary>Live-migrates a running VM, or migrates a running container in restart mode.</summary>
    public bool Online { get; init; }

    public bool WithLocalDisks { get; init; }

    public string? TargetStorage { get; init; }
}

public sealed record CloneRequest
{
    public required int NewId { get; init; }

    public string? Name { get; init; }

    public string? Target { get; init; }

    /// <summary>
    /// Whether to create a full clone. If null, Proxmox creates a linked clone of a template and a full clone of other
    /// guests.
    /// </summary>
    public bool? Full { get; init; }

    public string? Storage { get; init; }

    public string? Pool { get; init; }

    /// <summary>The image format of a VM's full clone, such as qcow2. If null, each disk keeps its format.</summary>
    public string? Format { get; init; }

    public string? Snapshot { get; init; }

    public string? Description { get; init; }
}

/// <summary>Changes to a guest's configuration. Null properties are left unchanged.</summary>
public sealed record GuestConfigChange
{
    public int? Cores { get; init; }

    /// <summary>The number of CPU sockets. VMs only.</summary>
    public int? Sockets { get; init; }

    public int? MemoryMib { get; init; }

    /// <summary>Containers only.</summary>
    public int? SwapMib { get; init; }

    /// <summary>The minimum memory for ballooning. VMs only.</summary>
    public int? BalloonMib { get; init; }

    public string? Name { get; init; }

    /// <summary>Separated by semicolons.</summary>
    public string? Tags { get; init; }

    public string? Description { get; init; }

    public bool? OnBoot { get; init; }

    /// <summary>Further settings, by their Proxmox key.</summary>
    public IReadOnlyDictionary<string, string> Other { get; init; } = new Dictionary<string, string>();

    /// <summary>The configuration keys to remove, so that their defaults apply.</summary>
    public IReadOnlyList<string> Delete { get; init; } = [];

    /// <summary>
    /// The digest of the configuration that was read. Proxmox rejects the change if the configuration has changed
    /// since.
    /// </summary>
    public string? Digest { get; init; }
}
