using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Connections;

namespace Jarvis.Server.Voice;

/// <summary>The API of a speech server. <c>Transcribe</c> is only for speech-to-text, and the last three only for text-to-speech.</summary>
public enum SpeechApi
{
    OpenAi,
    Transcribe,
    Piper,
    Xtts,
    ElevenLabs,
}

/// <summary>A speech server. The price is in US dollars per minute of audio, or per million characters.</summary>
internal sealed record SpeechServerSettings(
    string Name,
    Uri Address,
    SpeechApi Api,
    string Model,
    string Voice,
    decimal Price
)
{
    public const string SpeechToText = "speech-to-text";
    public const string TextToSpeech = "text-to-speech";
    public const string KeyName = "key";

    public static readonly ConnectionKind<SpeechServerSettings> Kind = new(
        new("speech-server", SpeechServerJson.Default.SpeechServerSettings) { Id = server => server.Name },
        "Settings → Speech servers"
    )
    {
        Secrets = server =>
            [SecretField.ForOrigin(KeyName, $"the API key of the {server.Name} server", server.Address)],
    };
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(SpeechServerSettings))]
internal sealed partial class SpeechServerJson : JsonSerializerContext;
