using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Voice;

/// <summary>Speech-to-text by an HTTP server, such as Whisper.</summary>
internal sealed class RemoteTranscriber(
    IHttpClientFactory httpClients,
    VoiceOptions options,
    SpendLedger? spendLedger = null,
    ILogger? log = null,
    ApiKeySource? key = null
) : ISpeechServer
{
    private const int MaxTextLength = 2_000;
    private const string TestSentence = "How is the cluster?";

    /// <summary>whisper.cpp's transcript of silence.</summary>
    private const string BlankAudio = "[BLANK_AUDIO]";
    private readonly SpeechServerClient _server = new(
        httpClients,
        options.TranscriptionUrl!,
        key ?? ApiKeySource.FromFile(options.TranscriptionKeyFile),
        options.TranscriptionModel,
        spendLedger,
        log
    );

    public string Name => $"{options.TranscriptionUrl!.Authority} {options.TranscriptionModel}";

    public bool IsWorking => _server.IsWorking;

    public string? LastError => _server.LastError;

    private bool IsOpenAi => options.TranscriptionContract is TranscriptionContract.OpenAi;

    /// <exception cref="HttpRequestException">The server cannot be reached, or refuses.</exception>
    /// <exception cref="InvalidDataException">The response is not a transcript.</exception>
    public Task<RecognitionResult> TranscribeAsync(PcmAudio speech, CancellationToken cancellationToken)
    {
        var wav = speech.ToWav();
        // whisper.cpp takes OpenAI's form at /inference.
        string[] paths = IsOpenAi ? ["v1/audio/transcriptions", "inference"] : ["transcribe"];
        return _server.PostAsync(
            [.. paths.Select(path => new SpeechRequest(path, () => CreateForm(wav)))],
            "Authorization",
            (decimal)speech.Length.TotalMinutes * options.TranscriptionUsdPerMinute * 1_000_000,
            Parse,
            cancellationToken
        );
    }

    public async Task<IntegrationTestResult> TestAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        var spoken = await SpeakTestSentenceAsync(cancellationToken);
        var audio = spoken ?? new(new short[PcmAudio.MicrophoneRate], PcmAudio.MicrophoneRate);
        var startedAt = time.GetTimestamp();
        var text = (await TranscribeAsync(audio, cancellationToken)).Text;
        var milliseconds = (long)time.GetElapsedTime(startedAt).TotalMilliseconds;
        if (spoken is null)
        {
            return new($"Accepted one second of silence in {milliseconds} ms.");
        }

        return text.Length == 0
            ? new("The server responded, but recognized no words in the test sentence. Check the model.", true)
            : new($"Transcribed the test sentence as “{PlainText.Shown(text, 100)}” in {milliseconds} ms.");
    }

    /// <summary>Returns null if espeak-ng is not installed.</summary>
    private static async Task<PcmAudio?> SpeakTestSentenceAsync(CancellationToken cancellationToken)
    {
        try
        {
            var audio = await new EspeakTextToSpeech("en-us")
                .SynthesizeAsync(TestSentence, 1, cancellationToken)
                .SingleAsync(cancellationToken);
            return audio.Resample(PcmAudio.MicrophoneRate);
        }
        catch (VoiceUnavailableException)
        {
            return null;
        }
    }

    private MultipartFormDataContent CreateForm(byte[] wav)
    {
        var file = new ByteArrayContent(wav);
        file.Headers.ContentType = new("audio/wav");
        var form = new MultipartFormDataContent
        {
            { file, IsOpenAi ? "file" : "audio", "speech.wav" },
            { new StringContent("en"), "language" },
        };
        if (IsOpenAi)
        {
            form.Add(new StringContent(options.TranscriptionModel), "model");
            form.Add(new StringContent("json"), "response_format");
        }

        return form;
    }

    private RecognitionResult Parse(SpeechResponse response)
    {
        string? text;
        try
        {
            using var json = JsonDocument.Parse(response.Body);
            text = json.RootElement.GetProperty(IsOpenAi ? "text" : "transcript").GetString();
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new InvalidDataException("The speech-to-text server did not return a transcript.", e);
        }

        if (text is not { Length: <= MaxTextLength })
        {
            throw new InvalidDataException(
                $"The speech-to-text server returned no text, or more than {MaxTextLength:N0} characters."
            );
        }

        // whisper.cpp ends each segment with a line break.
        var segments = text.Replace(BlankAudio, "", StringComparison.Ordinal)
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return new(string.Join(' ', segments), segments.Length > 0 ? 1 : 0, "Whisper");
    }
}
