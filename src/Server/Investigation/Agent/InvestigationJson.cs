using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Server.Investigation.Agent;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(InvestigationResult))]
internal sealed partial class InvestigationJson : JsonSerializerContext;
