using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Operations.Nodes;

namespace Jarvis.Server.Operations.Packages;

/// <summary>The records in <see cref="EarlierWork.Progress"/>.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(MaintenanceProgress))]
[JsonSerializable(typeof(UpgradeReport))]
internal sealed partial class EarlierWorkJson : JsonSerializerContext;
