using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

internal sealed record Envelope<T>
{
    [JsonRequired]
    public T? Data { get; init; }

    /// <summary>The total number of rows of a paged response.</summary>
    public long? Total { get; init; }
}

/// <summary>The additional wrapper around guest agent responses.</summary>
internal sealed record AgentResponse<T>
{
    public required T Result { get; init; }
}

[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(AgentResponse<AgentTrim>))]
[JsonSerializable(typeof(Envelope<AgentResponse<GuestOs>>))]
[JsonSerializable(typeof(Envelope<AgentResponse<IReadOnlyList<GuestFileSystem>>>))]
[JsonSerializable(typeof(Envelope<AgentResponse<IReadOnlyList<GuestInterface>>>))]
[JsonSerializable(typeof(Envelope<AgentExecution>))]
[JsonSerializable(typeof(Envelope<AptRepositories>))]
[JsonSerializable(typeof(Envelope<CephOsdTree>))]
[JsonSerializable(typeof(Envelope<CephStatus>))]
[JsonSerializable(typeof(Envelope<CephStopCheck>))]
[JsonSerializable(typeof(Envelope<LiveGuestStatus>))]
[JsonSerializable(typeof(Envelope<IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyDictionary<string, JsonElement>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<AclRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ApplianceTemplate>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<AptPackage>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<BackupFileRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<BackupJob>>))]
[JsonSerializable(typeof(Envelope<BackupJobContent>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<CephPool>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<CertificateInfo>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ClusterLogRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ClusterResource>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ClusterStatusRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ClusterTask>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<CpuModel>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<DeviceMapping>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<DiskRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<GuestInterface>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<LiveGuestStatus>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<HaGroup>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<HaResource>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<HaRule>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<HaStatusRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<NetworkInterface>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<NodeRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<PendingValue>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<PoolRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<RealmRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ReplicationJob>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<RoleRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<RrdPoint>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ServiceRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<Snapshot>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<StorageConfig>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<LiveStorageStatus>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<StorageVolume>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<TaskLogLine>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ThinPool>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<TokenRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<UncoveredGuest>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<UserRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<ZfsPool>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<string>>))]
[JsonSerializable(typeof(Envelope<JoinInfo>))]
[JsonSerializable(typeof(Envelope<JsonElement>))]
[JsonSerializable(typeof(Envelope<MigrationCheck>))]
[JsonSerializable(typeof(Envelope<NodeConfig>))]
[JsonSerializable(typeof(Envelope<LiveNodeStatus>))]
[JsonSerializable(typeof(Envelope<NodeDns>))]
[JsonSerializable(typeof(Envelope<NodeTime>))]
[JsonSerializable(typeof(Envelope<PoolRow>))]
[JsonSerializable(typeof(Envelope<QDeviceStatus>))]
[JsonSerializable(typeof(Envelope<ServiceRow>))]
[JsonSerializable(typeof(Envelope<SmartHealth>))]
[JsonSerializable(typeof(Envelope<LiveStorageStatus>))]
[JsonSerializable(typeof(Envelope<Subscription>))]
[JsonSerializable(typeof(Envelope<LiveTaskStatus>))]
[JsonSerializable(typeof(Envelope<VersionInfo>))]
[JsonSerializable(typeof(Envelope<ZfsPoolDetail>))]
[JsonSerializable(typeof(Envelope<int>))]
[JsonSerializable(typeof(TerminalTicket))]
[JsonSerializable(typeof(IReadOnlyList<GuestInterface>))]
internal sealed partial class ProxmoxJson : JsonSerializerContext
{
    /// <summary>Creates a context with its own string pool.</summary>
    public static ProxmoxJson Create() =>
        new(
            new JsonSerializerOptions
            {
                PropertyNamingPolicy = new LowerCaseNamingPolicy(),
                RespectNullableAnnotations = true,
                Converters =
                {
                    new LenientNullableConverter<bool>(LenientScalars.ReadBoolean),
                    new LenientConverter<bool>(LenientScalars.ReadBoolean),
                    new LenientNullableConverter<int>(LenientScalars.ReadInt32),
                    new LenientConverter<int>(LenientScalars.ReadInt32),
                    new LenientNullableConverter<long>(LenientScalars.ReadInt64),
                    new LenientConverter<long>(LenientScalars.ReadInt64),
                    new LenientNullableConverter<double>(LenientScalars.ReadDouble),
                    new LenientConverter<double>(LenientScalars.ReadDouble),
                    new LenientStringConverter(),
                },
            }
        );

    private sealed class LowerCaseNamingPolicy : JsonNamingPolicy
    {
        public override string ConvertName(string name) =>
            string.Create(name.Length, name, (span, text) => text.AsSpan().ToLowerInvariant(span));
    }
}
