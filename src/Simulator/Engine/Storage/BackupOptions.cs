namespace Jarvis.Simulator.Engine.Storage;

internal sealed record BackupOptions
{
    public required string Storage { get; init; }

    /// <summary>snapshot, suspend or stop.</summary>
    public string Mode { get; init; } = "snapshot";

    /// <summary>zstd, gzip, lzo or 0.</summary>
    public string Compress { get; init; } = "zstd";
    public string? Notes { get; init; }
    public bool Protected { get; init; }

    /// <summary>The limit of protected backups per guest, for a user who may not manage the storage.</summary>
    public int? MaxProtected { get; init; }
    public string? Prune { get; init; }

    /// <summary>Whether old backups are pruned afterwards. Without pruning, a backup beyond the retention limit fails.</summary>
    public bool Remove { get; init; } = true;
    public string? JobId { get; init; }
}
