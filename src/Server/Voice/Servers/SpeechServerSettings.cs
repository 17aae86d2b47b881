using System.Text.Json;
using System.Text.Json.Serialization;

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
    Uri Address,
    SpeechApi Api,
    string Model,
    string Voice,
    decimal Price,
    string? Key
);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(SpeechServerSettings))]
internal sealed partial class SpeechServerJson : JsonSerializerContext;
