using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Backups;

[JsonConverter(typeof(CamelCaseEnumConverter<RestoreDrillResult>))]
public enum RestoreDrillResult
{
    Running,
    Passed,

    /// <summary>The backup did not restore, or the restored guest did not come up.</summary>
    Failed,

    /// <summary>The restore test proves nothing about the backup, for example because the storage filled up.</summary>
    Inconclusive,
    Interrupted,
}

[JsonConverter(typeof(CamelCaseEnumConverter<RestoreDrillCleanup>))]
public enum RestoreDrillCleanup
{
    /// <summary>The temporary guest may exist.</summary>
    Pending,
    Removed,

    /// <summary>A guest has the temporary VMID, but Jarvis cannot prove that it is the restore test's.</summary>
    Skipped,
}

/// <summary>A restore test. <c>Vmid</c> and <c>Name</c> are those of the guest whose backup was tested.</summary>
public sealed record RestoreDrill(
    string Id,
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    GuestType Type,
    string Volume,
    DateTimeOffset? BackupAt,
    string Node,
    string Storage,
    [Unit(UnitKind.GuestId)] int TemporaryVmid,
    DateTimeOffset StartedAt,
    DateTimeOffset? FinishedAt,
    [Unit(UnitKind.Seconds)] double? RestoreSeconds,
    [Unit(UnitKind.Seconds)] double? BootSeconds,
    RestoreDrillResult Result,
    string Message,
    RestoreDrillCleanup Cleanup,
    string? CleanupMessage
);

/// <summary>Restore tests, newest first.</summary>
public sealed record RestoreDrillList(IReadOnlyList<RestoreDrill> Items);
