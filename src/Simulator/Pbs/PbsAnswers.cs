using System.Text.Json.Serialization;

namespace Jarvis.Simulator.Pbs;

// The response bodies. Property names are written in kebab case, and null values are omitted.

internal sealed record PingAnswer(bool Pong);

internal sealed record VersionAnswer(string Version, string Release, string Repoid);

internal sealed record UsageAnswer(string Store, string MountStatus, string BackendType)
{
    public long? Total { get; init; }
    public long? Used { get; init; }
    public long? Avail { get; init; }
    public long? EstimatedFullDate { get; init; }
    public string? Error { get; init; }
    public GcStatusAnswer? GcStatus { get; init; }
}

internal sealed record DatastoreAnswer(string Store, string MountStatus, string BackendType, string? Maintenance);

internal sealed record DatastoreStatusAnswer(long Total, long Used, long Avail);

internal sealed record TaskListAnswer(string Upid, long Starttime, long? Endtime, string? Status)
{
    [JsonPropertyName("worker_type")]
    public required string WorkerType { get; init; }

    [JsonPropertyName("worker_id")]
    public required string WorkerId { get; init; }
}

internal record GcStatusAnswer
{
    public string? Upid { get; init; }
    public long IndexFileCount { get; init; }
    public long IndexDataBytes { get; init; }
    public long DiskBytes { get; init; }
    public long DiskChunks { get; init; }
    public long RemovedBytes { get; init; }
    public long RemovedChunks { get; init; }
    public long PendingBytes { get; init; }
    public long PendingChunks { get; init; }
    public long RemovedBad { get; init; }
    public long StillBad { get; init; }
}

internal sealed record GcJobAnswer(string Store) : GcStatusAnswer
{
    public string? Schedule { get; init; }
    public long? NextRun { get; init; }
    public string? LastRunState { get; init; }
    public long? LastRunEndtime { get; init; }
}

internal sealed record NamespaceAnswer(string Ns);

internal sealed record SnapshotAnswer(string BackupType, string BackupId, long BackupTime, bool Protected)
{
    public required IReadOnlyList<FileAnswer> Files { get; init; }
    public long? Size { get; init; }
    public string? Owner { get; init; }
    public string? Comment { get; init; }
    public VerificationAnswer? Verification { get; init; }
}

internal sealed record FileAnswer(string Filename, long Size, string CryptMode);

internal sealed record VerificationAnswer(string State, string Upid);

internal sealed record JobAnswer(string Id, string Store)
{
    public string? Schedule { get; init; }
    public long? NextRun { get; init; }
    public string? LastRunUpid { get; init; }
    public string? LastRunState { get; init; }
    public long? LastRunEndtime { get; init; }

    // Verify jobs only.
    public bool? IgnoreVerified { get; init; }

    // Prune jobs only.
    public int? KeepLast { get; init; }
    public int? KeepDaily { get; init; }
    public int? KeepWeekly { get; init; }

    // Sync jobs only.
    public string? Remote { get; init; }
    public string? RemoteStore { get; init; }
    public string? SyncDirection { get; init; }
    public bool? RemoveVanished { get; init; }
}

internal sealed record TaskAnswer(string Upid, string Node, int Pid, int Pstart, long Starttime, string Type)
{
    public required string Status { get; init; }
    public required string User { get; init; }
    public string? Tokenid { get; init; }
    public string? Id { get; init; }
    public string? Exitstatus { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.KebabCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PingAnswer))]
[JsonSerializable(typeof(VersionAnswer))]
[JsonSerializable(typeof(List<UsageAnswer>))]
[JsonSerializable(typeof(List<GcJobAnswer>))]
[JsonSerializable(typeof(List<NamespaceAnswer>))]
[JsonSerializable(typeof(List<SnapshotAnswer>))]
[JsonSerializable(typeof(List<JobAnswer>))]
[JsonSerializable(typeof(List<DatastoreAnswer>))]
[JsonSerializable(typeof(DatastoreStatusAnswer))]
[JsonSerializable(typeof(List<TaskListAnswer>))]
[JsonSerializable(typeof(TaskAnswer))]
[JsonSerializable(typeof(Dictionary<string, Dictionary<string, bool>>))]
[JsonSerializable(typeof(string))]
internal sealed partial class PbsAnswerJson : JsonSerializerContext;
