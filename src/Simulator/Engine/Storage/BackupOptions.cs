namespace Jarvis.Simulator.Engine;

internal sealed record BackupOptions
{
    public required string Storage { get; init; }

    /// <summary>snapshot, suspend or stop.</summary>
    public string Mode { get; init; } = "snapshot";

    /// <summary>zstd, gzip, lzo or 0.</summary>
    public string Compress { get; init; } = "zstd";
    public string? Notes { get; init; }
    public bool Protected { get; init; }

    /// <summary>Whether the user has Datastore.Allocate on the storage.</summary>
    public bool MayManageStorage { get; init; } = true;
    public string? Prune { get; init; }

    /// <summary>Whether old backups are pruned afterwards. Without pruning, a backup beyond the retention limit fails.</summary>
    public bool Remove { get; init; } = true;
    public string? JobId { get; init; }
}
