using System.Collections.ObjectModel;

namespace Jarvis.Maintenance.Backups;

public enum PbsVerification
{
    None,
    Ok,
    Failed,
}

/// <summary>A finished backup snapshot.</summary>
/// <param name="Time">When the backup started.</param>
/// <param name="SizeBytes">The size before deduplication.</param>
/// <param name="Verification">The result of the latest verification.</param>
/// <param name="VerifiedAt">When the latest verification started, whatever its result.</param>
/// <param name="Protected">Whether pruning skips the snapshot.</param>
internal readonly record struct PbsSnapshot(
    DateTimeOffset Time,
    long SizeBytes,
    PbsVerification Verification,
    DateTimeOffset? VerifiedAt,
    bool Protected
)
{
    /// <summary>The fingerprint of the key that the snapshot is encrypted or signed with, or null.</summary>
    public string? KeyFingerprint { get; init; }
}

/// <summary>A backup group, such as <c>vm/100</c>. The type is <c>vm</c>, <c>ct</c> or <c>host</c>.</summary>
internal readonly record struct PbsGroupId(string Type, string Id);

/// <summary>The snapshots of one namespace, without those of its child namespaces.</summary>
/// <param name="Name">The full path, such as <c>site/lab</c>. Empty for the root namespace.</param>
/// <param name="Error">Why the snapshots are unknown. If set, empty groups do not mean that there are no backups.</param>
/// <param name="Groups">The snapshots of each group, newest first.</param>
internal sealed record PbsNamespaceState(
    string Name,
    string? Error,
    IReadOnlyDictionary<PbsGroupId, IReadOnlyList<PbsSnapshot>> Groups
)
{
    public static PbsNamespaceState Unknown(string name, string error) =>
        new(name, error, new Dictionary<PbsGroupId, IReadOnlyList<PbsSnapshot>>());

    public IReadOnlyList<PbsSnapshot> GetSnapshots(string type, string id) =>
        Groups.GetValueOrDefault(new(type, id), []);
}

/// <summary>A datastore. Its sizes are null if the server does not report them to the token.</summary>
internal sealed record PbsDatastoreState(string Name)
{
    public long? TotalBytes { get; init; }
    public long? UsedBytes { get; init; }
    public long? AvailableBytes { get; init; }

    /// <summary>The server's forecast. Null if usage is not growing or the history is too short.</summary>
    public DateTimeOffset? EstimatedFullAt { get; init; }

    public double? DeduplicationFactor { get; init; }

    /// <summary>Whether the backups are on S3, so that the sizes are those of the local cache.</summary>
    public bool IsCache { get; init; }

    /// <summary>Why the datastore or its namespaces cannot be listed, as a sentence that names the datastore.</summary>
    public string? Error { get; init; }

    /// <summary>The server's own error, if the datastore is faulty. Null if a user took the datastore away.</summary>
    public string? Fault { get; init; }

    public PbsMaintenance? Maintenance { get; init; }

    /// <summary>When the datastore was first seen mounted and out of maintenance again.</summary>
    public DateTimeOffset? ResumedAt { get; init; }

    /// <summary>The start of the usage history, if the datastore is newer than the month that the history covers.</summary>
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>Whether the error is only that a removable datastore is not mounted.</summary>
    public bool IsUnmounted { get; init; }

    public IReadOnlyList<PbsNamespaceState> Namespaces { get; init; } = [];

    /// <summary>Whether a user unmounted the datastore or put it in maintenance, so that it accepts no backups.</summary>
    public bool IsPaused => IsUnmounted || Maintenance is not null;

    /// <summary>Whether a user unmounted the datastore or took it offline, so that it cannot be read either.</summary>
    public bool IsClosed => IsUnmounted || Maintenance is { AllowsReads: false };

    /// <summary>Completes "The datastore is …" while it is paused.</summary>
    public string? PauseReason => IsUnmounted ? "not mounted" : Maintenance?.Describe();

    /// <summary>The used share, from 0 to 1, of the space that backups can use.</summary>
    public double? UsedFraction =>
        UsedBytes + AvailableBytes is > 0 and var usable ? (double?)UsedBytes / usable : null;
}

/// <summary>A list that failed although the server responds.</summary>
/// <param name="Path">What the list belongs to: <c>datastore/NAME</c>, or a job type such as <c>verify</c>.</param>
/// <param name="Content">What is unknown, such as "verify jobs".</param>
/// <param name="Reason">The server's error.</param>
/// <param name="IsRepeated">Whether the list also failed in the previous refresh.</param>
internal sealed record PbsListFailure(string Path, string Content, string Reason, bool IsRepeated);

/// <summary>The immutable result of one refresh of a Proxmox Backup Server.</summary>
/// <param name="Key">The connection's key.</param>
/// <param name="Name">The connection's display name.</param>
/// <param name="Address">The scheme, host and port.</param>
/// <param name="Fingerprint">The pinned certificate, or null if a public CA signed it.</param>
internal sealed record PbsServerState(string Key, string Name, Uri Address, string? Fingerprint)
{
    public const int DefaultPort = 8007;

    [Limit("Time for jobs and storages to catch up after a backup server returns")]
    public static readonly TimeSpan ResumeGracePeriod = TimeSpan.FromMinutes(10);

    /// <summary>Why the refresh failed. If set, the state has no datastores and no jobs.</summary>
    public string? Error { get; init; }

    /// <summary>The error without its advice, or null if it has no advice.</summary>
    public string? ErrorCause { get; init; }

    /// <summary>Whether the error is that the server did not respond.</summary>
    public bool IsUnreachable { get; init; }

    /// <summary>Whether a user marked the server as sometimes powered off.</summary>
    public bool MayBeOffline { get; init; }

    /// <summary>Whether the server is unreachable, and a user said to expect that.</summary>
    public bool IsAsleep => IsUnreachable && MayBeOffline;

    /// <summary>When the server first responded again after a failed refresh.</summary>
    public DateTimeOffset? ResumedAt { get; init; }

    /// <summary>Whether the previous refresh had the same outcome: both succeeded or both failed.</summary>
    public bool IsRepeated { get; init; }

    /// <summary>When the refresh started. The default value until the first refresh has finished.</summary>
    public DateTimeOffset CheckedAt { get; init; }

    /// <summary>The latest successful refresh since Jarvis started.</summary>
    public DateTimeOffset? LastSeenAt { get; init; }

    public string? Version { get; init; }

    public IReadOnlyList<PbsDatastoreState> Datastores { get; init; } = [];

    public IReadOnlyList<PbsJobView> Jobs { get; init; } = [];

    /// <summary>Why the jobs of a type could not be listed.</summary>
    public IReadOnlyDictionary<PbsJobType, string> JobErrors { get; init; } =
        ReadOnlyDictionary<PbsJobType, string>.Empty;

    public IReadOnlyList<PbsListFailure> ListFailures { get; init; } = [];

    public IReadOnlyList<PbsMissingPrivilege> MissingPrivileges { get; init; } = [];

    /// <summary>
    /// Whether a Proxmox VE storage with these settings points at this server. Pinned certificates decide, because one
    /// server can have several addresses, and sites reuse addresses.
    /// </summary>
    public bool Matches(string? server, int? port, string? fingerprint) =>
        Fingerprint is not null && fingerprint is not null
            ? Fingerprint.Equals(fingerprint, StringComparison.OrdinalIgnoreCase)
            : string.Equals(Address.IdnHost, server?.Trim('[', ']'), StringComparison.OrdinalIgnoreCase)
                && Address.Port == (port ?? DefaultPort);

    public PbsDatastoreState? FindDatastore(string? name) => Datastores.FirstOrDefault(store => store.Name == name);

    /// <summary>Whether the server or the datastore came back so recently that jobs and storages may still lag.</summary>
    public bool HasJustResumed(string datastore) =>
        CheckedAt - ResumedAt < ResumeGracePeriod
        || CheckedAt - FindDatastore(datastore)?.ResumedAt < ResumeGracePeriod;

    /// <summary>Never returns null: a namespace that is unreachable or not listed has an error.</summary>
    public PbsNamespaceState GetNamespace(string datastore, string? name)
    {
        name ??= "";
        var store = FindDatastore(datastore);
        var subject = name.Length == 0 ? $"datastore {datastore}" : $"namespace {name} of datastore {datastore}";
        return store?.Namespaces.FirstOrDefault(n => n.Name == name)
            ?? PbsNamespaceState.Unknown(
                name,
                Error
                    ?? store?.Error
                    ?? $"{Name} does not list {subject}. It does not exist, or the API token lacks Datastore.Audit."
            );
    }
}
