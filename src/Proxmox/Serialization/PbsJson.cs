using System.Text.Json.Serialization;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.KebabCaseLower,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(Envelope<PbsVersionRow>))]
[JsonSerializable(typeof(Envelope<PbsTaskRow>))]
[JsonSerializable(typeof(Envelope<IReadOnlyDictionary<string, IReadOnlyDictionary<string, bool>>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<PbsUsageRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<PbsNamespaceRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<PbsSnapshotRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<PbsJobRow>>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<PbsDatastoreRow>>))]
[JsonSerializable(typeof(Envelope<PbsDatastoreStatusRow>))]
[JsonSerializable(typeof(Envelope<IReadOnlyList<PbsTaskListRow>>))]
[JsonSerializable(typeof(Envelope<string>))]
internal sealed partial class PbsJson : JsonSerializerContext;
