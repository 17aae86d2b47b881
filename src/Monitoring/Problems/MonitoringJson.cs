using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Monitoring.Problems;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(Alert))]
[JsonSerializable(typeof(Incident))]
[JsonSerializable(typeof(ProblemRecord))]
[JsonSerializable(typeof(MonitorSettings))]
[JsonSerializable(typeof(Recommendation))]
[JsonSerializable(typeof(HealthScanReport))]
internal sealed partial class MonitoringJson : JsonSerializerContext;
