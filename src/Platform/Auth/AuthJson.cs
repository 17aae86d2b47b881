using System.Text.Json;
using System.Text.Json.Serialization;

namespace Jarvis.Platform.Auth;

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(StoredSignInPolicy))]
[JsonSerializable(typeof(SecondFactorPolicy))]
internal sealed partial class AuthJson : JsonSerializerContext;
