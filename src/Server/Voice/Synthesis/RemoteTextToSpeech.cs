using System.Net;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Voice;

/// <summary>Text-to-speech by an HTTP server.</summary>
internal sealed class RemoteTextToSpeech(
    IHttpClientFactory httpClients,
    VoiceOptions options,
    SpendLedger? spendLedger = null,
    ILogger? log = null,
    ApiKeySource? key = null
) : ITextToSpeech, ISpeechServer
{
    private readonly SpeechServerClient _server = new(
        httpClients,
        options.SpeechUrl!,
        key ?? ApiKeySource.FromFile(options.SpeechKeyFile),
        options.SpeechModel,
        spendLedger,
        log
    );

    public string Name => $"{options.SpeechUrl!.Authority} {options.SpeechVoice} {options.SpeechModel}";

    public bool IsWorking => _server.IsWorking;

    public string? LastError => _server.LastError;

    public async IAsyncEnumerable<PcmAudio> SynthesizeAsync(
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var isElevenLabs = options.SpeechContract is SpeechContract.ElevenLabs;
        var forms = options.SpeechContract switch
        {
            SpeechContract.Piper => CreatePiperRequests(text),
            SpeechContract.Xtts => CreateXttsRequests(text),
            SpeechContract.ElevenLabs => [CreateElevenLabsRequest(text)],
            _ => [CreateOpenAiRequest(text, speed)],
        };
        yield return await _server.PostAsync<PcmAudio>(
            forms,
            isElevenLabs ? "xi-api-key" : "Authorization",
            text.Length * options.SpeechUsdPerMillion,
            isElevenLabs ? ParsePcm : ParseWav,
            cancellationToken
        );
    }

    public async Task<IntegrationTestResult> TestAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        var audio = await SynthesizeAsync("Hello.", 1, cancellationToken).SingleAsync(cancellationToken);
        var elapsed = time.GetElapsedTime(startedAt);
        var summary = FormattableString.Invariant(
            $"Returned {audio.Length.TotalSeconds:0.0} seconds of audio in {elapsed.TotalMilliseconds:0} ms."
        );
        var limit = FailoverSpeechSynthesizer.HedgeDelay;
        return elapsed > limit
            ? new($"{summary} After {(int)limit.TotalMilliseconds} ms, a local voice can take over.", true)
            : new(summary);
    }

    // The content type is ignored: Piper labels its WAV files text/html.
    private PcmAudio ParseWav(SpeechResponse response) =>
        response.Body.AsSpan().StartsWith("RIFF"u8)
            ? PcmAudio.FromWav(response.Body)
            : throw new InvalidDataException($"{options.SpeechUrl!.Authority} did not return a WAV file.");

    // Raw samples have no header and can start with any byte, so only the content type can identify an error page.
    private PcmAudio ParsePcm(SpeechResponse response) =>
        response is { Body.Length: > 0, MediaType: not ("text/html" or "application/json") }
        && response.Body.Length % 2 == 0
            ? new(MemoryMarshal.Cast<byte, short>(response.Body).ToArray(), PcmAudio.OutputRate)
            : throw new InvalidDataException($"{options.SpeechUrl!.Authority} did not return 16-bit audio.");

    /// <summary>
    /// Piper 1.5 and later, 1.2 and earlier, and the versions between. Plain text goes before JSON because 1.2 would
    /// read the JSON aloud, whereas 1.3 and 1.4 reject plain text.
    /// </summary>
    private static SpeechRequest[] CreatePiperRequests(string text) =>
        [
            SpeechRequest.Json("synthesize", new() { ["text"] = text }),
            new("", () => new StringContent(text, Encoding.UTF8, "text/plain"))
            {
                RejectedWith = HttpStatusCode.InternalServerError,
            },
            SpeechRequest.Json("", new() { ["text"] = text }),
        ];

    /// <summary>A custom wrapper around XTTS, and xtts-api-server.</summary>
    private SpeechRequest[] CreateXttsRequests(string text)
    {
        return [Create("synthesize", "voice"), Create("tts_to_audio/", "speaker_wav")];

        SpeechRequest Create(string path, string voiceField) =>
            SpeechRequest.Json(
                path,
                new()
                {
                    ["text"] = text,
                    ["language"] = "en",
                    [voiceField] = options.SpeechVoice,
                }
            );
    }

    private SpeechRequest CreateElevenLabsRequest(string text)
    {
        var body = new JsonObject { ["text"] = text };
        // The default is an OpenAI model. Without a model id, ElevenLabs uses its own default.
        if (options.SpeechModel is not (VoiceOptions.DefaultSpeechModel or ""))
        {
            body["model_id"] = options.SpeechModel;
        }

        var voice = Uri.EscapeDataString(options.SpeechVoice);
        return SpeechRequest.Json($"v1/text-to-speech/{voice}?output_format=pcm_{PcmAudio.OutputRate}", body);
    }

    private SpeechRequest CreateOpenAiRequest(string text, double speed)
    {
        var body = new JsonObject
        {
            ["model"] = options.SpeechModel,
            ["input"] = text,
            ["voice"] = options.SpeechVoice,
            ["response_format"] = "wav",
        };
        if (speed is not 1)
        {
            body["speed"] = speed;
        }

        return SpeechRequest.Json("v1/audio/speech", body);
    }
}
