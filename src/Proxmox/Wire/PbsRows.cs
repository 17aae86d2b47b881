using System.Text.Json.Serialization;

namespace Jarvis.Proxmox.Wire;

// Responses of Proxmox Backup Server. Its keys are in kebab case, and times are Unix seconds.

/// <summary><c>GET /version</c>: the version is MAJOR.MINOR, and the release is the patch level.</summary>
public sealed record PbsVersionRow
{
    public required string Version { get; init; }
    public string? Release { get; init; }
}

/// <summary><c>GET /admin/datastore</c>, which reads only the configuration and so works while a disk has failed.</summary>
public sealed record PbsDatastoreRow
{
    public required string Store { get; init; }

    /// <summary>The maintenance mode, such as <c>offline</c> or <c>type=read-only,message="new%20disk"</c>.</summary>
    public string? Maintenance { get; init; }

    /// <summary>mounted, notmounted or nonremovable.</summary>
    public string? MountStatus { get; init; }

    /// <summary>filesystem or s3.</summary>
    public string? BackendType { get; init; }
}

/// <summary><c>GET /admin/datastore/{store}/status</c>. The sizes are 0 without a privilege on the whole datastore.</summary>
public sealed record PbsDatastoreStatusRow(long? Total, long? Used, long? Avail);

/// <summary>
/// <c>GET /status/datastore-usage</c>. Without a privilege on the whole datastore, the sizes are missing, or -1 in
/// version 2.
/// </summary>
public sealed record PbsUsageRow
{
    public required string Store { get; init; }
    public long? Total { get; init; }
    public long? Used { get; init; }
    public long? Avail { get; init; }

    /// <summary>Missing if the history is too short, zero if usage is flat, and in the past if it shrinks.</summary>
    public long? EstimatedFullDate { get; init; }
    public string? Error { get; init; }

    /// <summary>mounted, notmounted or nonremovable.</summary>
    public string? MountStatus { get; init; }
    public PbsGcStatus? GcStatus { get; init; }

    /// <summary>filesystem or s3. The sizes and the forecast of a datastore on S3 are those of its local cache.</summary>
    public string? BackendType { get; init; }

    /// <summary>The used share during the last month. Samples from before the datastore existed are null.</summary>
    public IReadOnlyList<double?>? History { get; init; }
    public long? HistoryStart { get; init; }

    /// <summary>The seconds between two samples of <see cref="History"/>.</summary>
    public long? HistoryDelta { get; init; }
}

/// <summary>The sizes before and after deduplication that the last garbage collection measured.</summary>
public sealed record PbsGcStatus(long? IndexDataBytes, long? DiskBytes);

/// <summary>A namespace path. The root namespace is empty.</summary>
public sealed record PbsNamespaceRow
{
    public required string Ns { get; init; }
}

/// <summary><c>GET /admin/datastore/{store}/snapshots</c>.</summary>
public sealed record PbsSnapshotRow
{
    /// <summary>vm, ct or host.</summary>
    public required string BackupType { get; init; }
    public required string BackupId { get; init; }
    public required long BackupTime { get; init; }

    /// <summary>Null if the manifest is unreadable, as it is while the backup runs.</summary>
    public long? Size { get; init; }
    public bool Protected { get; init; }
    public PbsVerificationRow? Verification { get; init; }

    /// <summary>The fingerprint of the key that the snapshot is encrypted or signed with.</summary>
    public string? Fingerprint { get; init; }
}

/// <summary>The state is ok or failed. The task ID holds the time of the verification.</summary>
public sealed record PbsVerificationRow(string? State, string? Upid);

/// <summary>A row of <c>GET /admin/verify</c>, <c>/admin/prune</c>, <c>/admin/sync</c> or <c>/admin/gc</c>.</summary>
public sealed record PbsJobRow
{
    /// <summary>Null for garbage collection, which has one job per datastore.</summary>
    public string? Id { get; init; }
    public required string Store { get; init; }
    public string? Ns { get; init; }
    public int? MaxDepth { get; init; }
    public string? Schedule { get; init; }

    /// <summary>The first scheduled time after the last run, which is in the past if the job is late.</summary>
    public long? NextRun { get; init; }
    public string? LastRunUpid { get; init; }

    /// <summary>The last successful garbage collection. Until there is one, the job reports no run at all.</summary>
    public string? Upid { get; init; }

    /// <summary>OK, WARNINGS: N, unknown or the error. Null while the job runs, and before its first run.</summary>
    public string? LastRunState { get; init; }
    public long? LastRunEndtime { get; init; }
    public bool Disable { get; init; }
    public long? KeepLast { get; init; }
    public long? KeepHourly { get; init; }
    public long? KeepDaily { get; init; }
    public long? KeepWeekly { get; init; }
    public long? KeepMonthly { get; init; }
    public long? KeepYearly { get; init; }

    /// <summary>Null for a sync job between two local datastores.</summary>
    public string? Remote { get; init; }
    public string? RemoteStore { get; init; }
    public string? RemoteNs { get; init; }
    public bool RemoveVanished { get; init; }

    /// <summary>pull or push. Null means pull.</summary>
    public string? SyncDirection { get; init; }
}

/// <summary>A row of <c>GET /nodes/{node}/tasks</c>. A running task has no status and no end time.</summary>
public sealed record PbsTaskListRow
{
    public required string Upid { get; init; }

    [JsonPropertyName("worker_id")]
    public string? WorkerId { get; init; }

    /// <summary>OK, WARNINGS: N, unknown or the error.</summary>
    public string? Status { get; init; }
    public long? Endtime { get; init; }
}

/// <summary>The status is running or stopped. A stopped task has an exit status.</summary>
public sealed record PbsTaskRow(string? Status, string? Exitstatus);
