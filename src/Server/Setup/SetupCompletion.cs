using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Setup;

/// <summary>Exists once the setup wizard was finished or skipped.</summary>
internal sealed record SetupCompletion(DateTimeOffset FinishedAt, string FinishedBy)
{
    public static readonly DocumentKind<SetupCompletion> Kind = new("setup", SetupJson.Default.SetupCompletion);
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(SetupCompletion))]
internal sealed partial class SetupJson : JsonSerializerContext;
