using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.HealthChecks;
using Jarvis.Server.Monitoring.Incidents;

namespace Jarvis.Server.Monitoring;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(Alert))]
[JsonSerializable(typeof(Incident))]
[JsonSerializable(typeof(MonitorSettings))]
[JsonSerializable(typeof(Recommendation))]
[JsonSerializable(typeof(HealthScanReport))]
internal sealed partial class MonitoringJson : JsonSerializerContext;
