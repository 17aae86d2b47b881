using System.Net;
using System.Runtime.InteropServices;
using System.Text.Json;
using Jarvis.Server.Voice;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>How the fake speech server responds.</summary>
public enum SpeechServerBehavior
{
    Healthy,
    Slow,
    Failing,
    InvalidResponse,
}

/// <summary>
/// A fake speech-to-text and text-to-speech server. It returns 400 for any request that does not match the API contract
/// exactly.
/// </summary>
internal sealed class FakeSpeechServer : IAsyncDisposable
{
    public const string Key = "a-key-for-tests";
    public const string Text = "Is Plex running?";
    private readonly WebApplication _app;

    private FakeSpeechServer(WebApplication app) => _app = app;

    public Uri Address => new(_app.Urls.Single());

    /// <summary>The audio that it returns for every request.</summary>
    public static PcmAudio Audio { get; } =
        new([.. Enumerable.Range(0, PcmAudio.OutputRate).Select(i => (short)(i % 100 * 50))], PcmAudio.OutputRate);

    public static async Task<FakeSpeechServer> StartAsync(
        SpeechServerBehavior behavior,
        SpeechContract contract = SpeechContract.OpenAi
    )
    {
        var synthesizeBody =
            contract is SpeechContract.Piper
                ? """{"text":"Hello."}"""
                : """{"text":"Hello.","language":"en","voice":"alloy"}""";
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        app.Use(
            async (http, next) =>
            {
                if (behavior is SpeechServerBehavior.Slow)
                {
                    await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, http.RequestAborted);
                }
                else if (behavior is SpeechServerBehavior.Failing)
                {
                    http.Response.StatusCode = 503;
                }
                else if (behavior is SpeechServerBehavior.InvalidResponse)
                {
                    await Results.Text("<html>Welcome</html>", "text/html").ExecuteAsync(http);
                }
                else
                {
                    await next(http);
                }
            }
        );
        app.MapPost("/v1/audio/transcriptions", http =>
            TranscribeAsync(
                http,
                "file",
                ["language=en", "model=whisper-1", "response_format=json"],
                new { text = Text }
            )
        );
        app.MapPost("/transcribe", http => TranscribeAsync(
                http,
                "audio",
                ["language=en"],
                new
                {
                    transcript = Text,
                    language = "en",
                    segments = Array.Empty<object>(),
                }
            ));
        app.MapPost("/v1/audio/speech", http =>
            SynthesizeAsync(
                http,
                "Authorization",
                """{"model":"tts-1","input":"Hello.","voice":"alloy","response_format":"wav"}""",
                wav: true
            )
        );
        app.MapPost("/synthesize", http =>
        {
            // Piper returns bare bytes, which Flask labels as HTML.
            http.Response.ContentType = "text/html; charset=utf-8";
            return SynthesizeAsync(http, "Authorization", synthesizeBody, wav: true);
        });
        app.MapPost("/v1/text-to-speech/alloy", http =>
            SynthesizeAsync(
                http,
                "xi-api-key",
                """{"text":"Hello."}""",
                wav: http.Request.QueryString.Value != "?output_format=pcm_24000"
            )
        );
        await app.StartAsync(TestContext.Current.CancellationToken);
        return new(app);
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private static async Task TranscribeAsync(HttpContext http, string file, string[] fields, object response)
    {
        var form = await http.Request.ReadFormAsync();
        var wav = new MemoryStream();
        if (form.Files.GetFile(file) is { ContentType: "audio/wav", FileName: "speech.wav" } sent)
        {
            await sent.CopyToAsync(wav);
        }

        var isValid =
            form.Files.Count == 1
            && wav.Length > 44
            && PcmAudio.FromWav(wav.ToArray()).Rate == PcmAudio.MicrophoneRate
            && form.Select(f => $"{f.Key}={f.Value}").Order().SequenceEqual(fields)
            && HasKey(http, "Authorization");
        if (isValid)
        {
            await http.Response.WriteAsync(JsonSerializer.Serialize(response));
        }
        else
        {
            http.Response.StatusCode = (int)HttpStatusCode.BadRequest;
        }
    }

    private static async Task SynthesizeAsync(HttpContext http, string key, string body, bool wav)
    {
        using var reader = new StreamReader(http.Request.Body);
        if (
            await reader.ReadToEndAsync() != body
            || !HasKey(http, key)
            || http.Request.ContentType != "application/json; charset=utf-8"
        )
        {
            http.Response.StatusCode = (int)HttpStatusCode.BadRequest;
        }
        else
        {
            await http.Response.Body.WriteAsync(
                wav ? Audio.ToWav() : MemoryMarshal.AsBytes(Audio.Samples.AsSpan()).ToArray()
            );
        }
    }

    private static bool HasKey(HttpContext http, string header) =>
        http.Request.Headers[header] == (header == "Authorization" ? $"Bearer {Key}" : Key);
}
