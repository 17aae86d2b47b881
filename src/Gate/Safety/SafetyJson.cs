using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Jarvis.Safety;

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true)]
[JsonSerializable(typeof(JsonNode))]
[JsonSerializable(typeof(JsonObject))]
[JsonSerializable(typeof(ShownPlan))]
[JsonSerializable(typeof(ApprovalBasis))]
[JsonSerializable(typeof(Caller))]
[JsonSerializable(typeof(AccessScope))]
[JsonSerializable(typeof(List<Target>))]
[JsonSerializable(typeof(List<NamedTarget>))]
[JsonSerializable(typeof(List<TargetRule>))]
[JsonSerializable(typeof(List<UntrustedSource>))]
[JsonSerializable(typeof(Policy))]
[JsonSerializable(typeof(RunCheckpoint))]
[JsonSerializable(typeof(RunSummary))]
[JsonSerializable(typeof(StoredJob))]
[JsonSerializable(typeof(StoredUndo))]
[JsonSerializable(typeof(Verification))]
internal sealed partial class SafetyJson : JsonSerializerContext;
