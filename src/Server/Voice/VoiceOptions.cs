using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>The API of a speech-to-text server.</summary>
public enum TranscriptionContract
{
    OpenAi,
    Transcribe,
}

/// <summary>The API of a text-to-speech server.</summary>
public enum SpeechContract
{
    OpenAi,
    Piper,
    Xtts,
    ElevenLabs,
}

/// <summary>Voice settings. By default, speech is recognized and synthesized by programs on this machine.</summary>
public sealed class VoiceOptions : IValidatableObject
{
    internal const string Section = "Voice";
    internal const string DefaultSpeechModel = "tts-1";
    internal const string DefaultSpeechVoice = "alloy";
    internal const string DefaultTranscriptionModel = "whisper-1";
    internal const int MaxUsdPerMinute = 100;
    internal const int MaxUsdPerMillion = 10_000;

    /// <summary>
    /// The folder that contains the voice activity model <c>silero_vad_v5.onnx</c>. If empty, <c>models</c> next to the
    /// program.
    /// </summary>
    public string ModelFolder { get; set; } = "";

    /// <summary>The flite voice: <c>slt</c>, <c>rms</c>, <c>awb</c> or <c>kal16</c>.</summary>
    [Pattern("^[a-z0-9_]{1,32}$", ErrorMessage = "a voice that flite -lv lists")]
    public string FliteVoice { get; set; } = "slt";

    /// <summary>
    /// A speech-to-text server to prefer over the embedded recognizer, such as <c>http://127.0.0.1:8000</c>. If empty,
    /// an administrator can add one under Settings → Speech servers.
    /// </summary>
    public Uri? TranscriptionUrl { get; set; }

    /// <summary>
    /// The speech-to-text API: <c>OpenAi</c> is <c>POST /v1/audio/transcriptions</c> or whisper.cpp's <c>POST
    /// /inference</c>; <c>Transcribe</c> is <c>POST /transcribe</c>.
    /// </summary>
    public TranscriptionContract TranscriptionContract { get; set; }

    /// <summary>The speech-to-text model.</summary>
    public string TranscriptionModel { get; set; } = DefaultTranscriptionModel;

    /// <summary>A file with the speech-to-text API key on one line, if the server needs a key.</summary>
    public string TranscriptionKeyFile { get; set; } = "";

    /// <summary>The price in US dollars per minute of audio. It counts towards the spending caps.</summary>
    [Range(0.0, MaxUsdPerMinute)]
    public decimal TranscriptionUsdPerMinute { get; set; }

    /// <summary>
    /// An openWakeWord server, such as <c>tcp://127.0.0.1:10400</c>. It checks audio from an always-on microphone for
    /// “hey Jarvis” when the embedded recognizer did not detect it. Empty for none.
    /// </summary>
    public Uri? WakeUrl { get; set; }

    /// <summary>
    /// A text-to-speech server to prefer over flite, such as <c>http://127.0.0.1:5000</c>. If empty, an administrator
    /// can add one under Settings → Speech servers.
    /// </summary>
    public Uri? SpeechUrl { get; set; }

    /// <summary>
    /// The text-to-speech API: OpenAI's <c>POST /v1/audio/speech</c>, Piper's HTTP server, xtts-api-server, or
    /// ElevenLabs.
    /// </summary>
    public SpeechContract SpeechContract { get; set; }

    /// <summary>The text-to-speech model, if the server has several.</summary>
    public string SpeechModel { get; set; } = DefaultSpeechModel;

    /// <summary>The voice name on the text-to-speech server.</summary>
    public string SpeechVoice { get; set; } = DefaultSpeechVoice;

    /// <summary>A file with the text-to-speech API key on one line, if the server needs a key.</summary>
    public string SpeechKeyFile { get; set; } = "";

    /// <summary>The price in US dollars per million characters. It counts towards the spending caps.</summary>
    [Range(0.0, MaxUsdPerMillion)]
    public decimal SpeechUsdPerMillion { get; set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (WakeUrl is { } wake && (!wake.IsAbsoluteUri || wake.Scheme != "tcp" || wake.Port < 1))
        {
            yield return new("it must be an address such as tcp://127.0.0.1:10400.", [nameof(WakeUrl)]);
        }

        foreach (
            var (url, key, prefix) in new[]
            {
                (TranscriptionUrl, TranscriptionKeyFile, "Transcription"),
                (SpeechUrl, SpeechKeyFile, "Speech"),
            }
        )
        {
            if (
                url is not null
                && (
                    !url.IsAbsoluteUri
                    || url.Scheme != Uri.UriSchemeHttp && url.Scheme != Uri.UriSchemeHttps
                    || url.UserInfo.Length > 0
                )
            )
            {
                yield return new(
                    "it must be an http or https address without a user name, such as http://127.0.0.1:8000.",
                    [$"{prefix}Url"]
                );
            }
            else if (url is not null && key.Length > 0 && !ApiKeySource.IsSecureAddress(url))
            {
                yield return new(
                    "an API key is sent to it, so it must be an https address or a local one.",
                    [$"{prefix}Url"]
                );
            }

            if (ApiKeySource.ValidateFile(key) is { } error)
            {
                yield return new(error, [$"{prefix}KeyFile"]);
            }
        }
    }
}
