using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Server.Investigation.Agent;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(InvestigationResult))]
[JsonSerializable(typeof(ReportReaders))]
internal sealed partial class InvestigationJson : JsonSerializerContext;
