using System.Text.Json;
using Jarvis.Server.LanguageModels.Spending;
using Jarvis.Server.Voice.Audio;

namespace Jarvis.Server.Voice.Recognition;

/// <summary>Speech-to-text by an HTTP server, such as Whisper.</summary>
internal sealed class RemoteTranscriber(
    IHttpClientFactory httpClients,
    VoiceOptions options,
    SpendLedger? spendLedger = null,
    ILogger? log = null
) : IDisposable
{
    private const int MaxTextLength = 2_000;

    /// <summary>whisper.cpp's transcript of silence.</summary>
    private const string BlankAudio = "[BLANK_AUDIO]";
    private readonly SpeechServerClient _server = new(
        httpClients,
        options.TranscriptionUrl!,
        options.TranscriptionKeyFile,
        options.TranscriptionModel,
        spendLedger,
        log
    );

    public string Name => $"{options.TranscriptionUrl!.Authority} {options.TranscriptionModel}";

    /// <inheritdoc cref="SpeechServerClient.LastError"/>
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

    public void Dispose() => _server.Dispose();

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
