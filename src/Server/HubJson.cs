using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;
using Jarvis.Server.Voice;

namespace Jarvis.Server;

/// <summary>
/// The serializer context for all hub messages. The MessagePack protocol derives its format from the same contracts.
/// </summary>
[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web,
    UseStringEnumConverter = true,
    GenerationMode = JsonSourceGenerationMode.Metadata
)]
[JsonSerializable(typeof(ClusterEntry[]))]
[JsonSerializable(typeof(ClusterView))]
[JsonSerializable(typeof(GuestView[]))]
[JsonSerializable(typeof(ClusterDelta))]
[JsonSerializable(typeof(EventView))]
[JsonSerializable(typeof(MissedEvents))]
[JsonSerializable(typeof(ChatSendResult))]
[JsonSerializable(typeof(bool))]
[JsonSerializable(typeof(string))]
[JsonSerializable(typeof(long))]
[JsonSerializable(typeof(int?))]
[JsonSerializable(typeof(byte[]))]
[JsonSerializable(typeof(double))]
[JsonSerializable(typeof(VoiceState))]
[JsonSerializable(typeof(VoiceMode))]
[JsonSerializable(typeof(AudioFormat))]
internal sealed partial class HubJson : JsonSerializerContext
{
    /// <summary>Serializes enums as camelCase strings, like the rest of the API.</summary>
    public static JsonSerializerOptions Configure(JsonSerializerOptions options)
    {
        options.PropertyNamingPolicy = JsonNamingPolicy.CamelCase;
        options.Converters.Add(new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false));
        options.TypeInfoResolverChain.Insert(0, AgentJson.Default);
        options.TypeInfoResolverChain.Insert(0, Default);
        return options;
    }
}
