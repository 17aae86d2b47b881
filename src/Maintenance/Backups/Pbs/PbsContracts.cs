using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

public sealed record PbsServerList(IReadOnlyList<PbsServerView> Items);

/// <summary>
/// A Proxmox Backup Server. If <c>Error</c> is set, its datastores and jobs are unknown. <c>JobErrors</c> names the job
/// types that could not be listed. <c>Asleep</c> means that it is unreachable and marked as sometimes powered off.
/// </summary>
public sealed record PbsServerView(
    string Key,
    string Name,
    string Address,
    bool Simulated,
    string? Version,
    string? Error,
    DateTimeOffset? LastSeenAt,
    IReadOnlyList<PbsMissingPrivilege> MissingPrivileges,
    IReadOnlyList<PbsDatastoreView> Datastores,
    IReadOnlyList<PbsJobView> Jobs,
    IReadOnlyList<string> JobErrors,
    bool Asleep
) : IQuotingResult
{
    /// <summary>The server validates names, schedules and retention settings. Errors and reasons are free text.</summary>
    public bool QuotesUntrustedText() =>
        Error is not null
        || JobErrors.Count > 0
        || Datastores.Any(store => (store.Error ?? store.Paused) is not null)
        || Datastores.SelectMany(store => store.Namespaces).Any(ns => ns.Error is not null)
        || Jobs.Any(job => job.Reason is not null || job.LastResult is not (null or "OK"));
}

/// <summary>A privilege that the token lacks on an ACL path, and the feature that needs it.</summary>
public sealed record PbsMissingPrivilege(string Privilege, string Path, string NeededTo);

/// <summary>
/// A datastore. <c>EstimatedFullAt</c> is null if usage is not growing or its history is too short. With
/// <c>SizesAreS3Cache</c>, the backups are on S3 and the sizes are those of the local cache. <c>Paused</c> is set while
/// a user has unmounted the datastore or put it in maintenance, which is not a fault.
/// </summary>
public sealed record PbsDatastoreView(
    string Name,
    [Unit(UnitKind.Bytes)] long? TotalBytes,
    [Unit(UnitKind.Bytes)] long? UsedBytes,
    [Unit(UnitKind.Fraction)] double? UsedFraction,
    DateTimeOffset? EstimatedFullAt,
    [Unit(UnitKind.Ratio)] double? DeduplicationFactor,
    string? Error,
    IReadOnlyList<PbsNamespaceView> Namespaces,
    bool SizesAreS3Cache,
    string? Paused
);

/// <summary>
/// The snapshot counts of a namespace, which are null if <c>Error</c> is set. The root namespace has an empty name.
/// </summary>
public sealed record PbsNamespaceView(
    string Name,
    string? Error,
    [Unit(UnitKind.Count)] int? Groups,
    [Unit(UnitKind.Count)] int? Snapshots,
    [Unit(UnitKind.Count)] int? Verified,
    [Unit(UnitKind.Count)] int? FailedVerification,
    DateTimeOffset? LastBackupAt
);

public enum PbsJobType
{
    Verify,
    Prune,
    Sync,
    Gc,
}

public enum PbsJobStatus
{
    Ok,
    Warning,
    Failed,
    Overdue,
    Running,
    Pending,
    Disabled,
    Unknown,
    Paused,
    Skipped,
}

/// <summary>
/// A job. A garbage collection job has the ID of its datastore. <c>Details</c> is the retention of a prune job or the
/// direction of a sync job. <c>Reason</c> explains why a job is overdue, paused or skipped, or that it runs too long.
/// </summary>
public sealed record PbsJobView(
    PbsJobType Type,
    string Id,
    string Datastore,
    string Namespace,
    string? Schedule,
    string? Details,
    PbsJobStatus Status,
    string? LastResult,
    DateTimeOffset? LastRunAt,
    DateTimeOffset? NextRunAt,
    string? Reason
)
{
    /// <summary>The direction and the other side of a sync job, such as "pull from main on offsite".</summary>
    internal string? Peer { get; init; }
}

/// <summary>The newest matching snapshots, and the number of all matches.</summary>
public sealed record PbsSnapshotPage(IReadOnlyList<PbsSnapshotView> Items, int Total);

/// <summary>A finished snapshot of a group such as <c>vm/100</c>.</summary>
public sealed record PbsSnapshotView(
    string Group,
    DateTimeOffset Time,
    long SizeBytes,
    PbsVerification Verification,
    DateTimeOffset? VerifiedAt,
    bool Protected
);

/// <summary>The certificate that an address presents, and the commands that create a token on the server.</summary>
public sealed record PbsProbeResponse(
    string Address,
    string Fingerprint,
    string Subject,
    bool PubliclyTrusted,
    IReadOnlyList<string> SetupCommands
);

public sealed record PbsServerRequest
{
    /// <summary>Defaults to the host name.</summary>
    [MaxLength(60)]
    public string? Name { get; init; }

    [Required, MaxLength(300)]
    public required string Address { get; init; }

    /// <summary>Null validates the certificate against public CAs.</summary>
    [CertificateFingerprint]
    public string? Fingerprint
    {
        get;
        init => field = CertificateFingerprint.NormalizeOptional(value);
    }

    /// <summary>USER@REALM!TOKENID:SECRET. A change that keeps the address can omit it.</summary>
    [MaxLength(ApiToken.MaxTextLength)]
    public string? Token { get; init; }

    /// <summary>The server is powered off at times, so neither it nor its storages raise an alert for that.</summary>
    public bool MayBeOffline { get; init; }
}

/// <summary>A connection's settings without the secret, and the commands that grant its missing privileges.</summary>
public sealed record PbsServerSettings(
    string Name,
    string Address,
    string? Fingerprint,
    string? TokenId,
    bool MayBeOffline,
    IReadOnlyList<string> GrantCommands
);
