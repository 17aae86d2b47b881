using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Backups.Jobs;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>The backup state of every guest, worst first, and the sources that could not be read.</summary>
public sealed record BackupCoverage(
    IReadOnlyList<GuestBackupCoverage> Items,
    IReadOnlyList<UnavailableBackupSource> Unavailable
);

/// <summary>A storage that could not be read. <c>Storage</c> is null if the whole cluster could not be read.</summary>
public sealed record UnavailableBackupSource(string Cluster, string? Storage, string Reason);

/// <summary>The backup state of one guest.</summary>
public sealed record GuestBackupCoverage
{
    public required string Cluster { get; init; }
    public required int Vmid { get; init; }
    public required string Name { get; init; }
    public required string Node { get; init; }
    public required GuestType Type { get; init; }
    public required BackupCoverageState State { get; init; }

    /// <summary>Explains the state. Null if the state is <c>ok</c>.</summary>
    public required string? Reason { get; init; }

    /// <summary>The time of the newest backup that has not failed verification.</summary>
    public required DateTimeOffset? LastBackupAt { get; init; }

    /// <summary>The start of the latest successful verification. Only Proxmox Backup Server verifies backups.</summary>
    public required DateTimeOffset? LastVerifiedAt { get; init; }

    /// <summary>The end of the latest restore test that passed.</summary>
    public required DateTimeOffset? LastRestoreTestAt { get; init; }

    /// <summary>The number of backups on readable storages that have not failed verification.</summary>
    public required int Copies { get; init; }

    /// <summary>The size of the last backup.</summary>
    public required long? SizeBytes { get; init; }

    /// <summary>The storage that holds the last backup.</summary>
    public required string? Storage { get; init; }

    /// <summary>The result of the last attempt. Null if no attempt is known.</summary>
    public required BackupResult? LastResult { get; init; }

    /// <summary>The task ID (UPID) of a failed or running attempt.</summary>
    public required string? LastTask { get; init; }

    /// <summary>The gaps in the guest's backups, such as a missing job or an excluded disk.</summary>
    public required IReadOnlyList<BackupCause> Causes { get; init; }

    public required BackupCalendar Calendar { get; init; }
}

/// <summary>Ordered from worst to best.</summary>
public enum BackupCoverageState
{
    None,
    Failed,
    Damaged,
    Overdue,
    Unknown,
    Ok,
    Ignored,
}

public enum BackupResult
{
    Ok,
    Failed,
    Running,
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(BackupCoverage))]
[JsonSerializable(typeof(BackupJobList))]
internal sealed partial class BackupsJson : JsonSerializerContext;
