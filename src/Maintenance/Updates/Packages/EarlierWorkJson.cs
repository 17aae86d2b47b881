using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Operations.Nodes;

namespace Jarvis.Maintenance.Updates;

/// <summary>The records in <see cref="EarlierWork.Progress"/>.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(MaintenanceProgress))]
[JsonSerializable(typeof(UpgradeReport))]
internal sealed partial class EarlierWorkJson : JsonSerializerContext;
