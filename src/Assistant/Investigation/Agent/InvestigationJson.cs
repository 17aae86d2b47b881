using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Assistant.Investigation;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(InvestigationResult))]
[JsonSerializable(typeof(StoredInvestigation))]
internal sealed partial class InvestigationJson : JsonSerializerContext;
