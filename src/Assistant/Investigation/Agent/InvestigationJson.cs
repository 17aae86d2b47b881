using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Assistant.Investigation;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(InvestigationResult))]
[JsonSerializable(typeof(ReportReaders))]
internal sealed partial class InvestigationJson : JsonSerializerContext;
