using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Assistant.Investigation;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(IReadOnlyDictionary<string, string>))]
[JsonSerializable(typeof(StoredSettingChange))]
internal sealed partial class ChangesJson : JsonSerializerContext;
