using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Server.Voice;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>Each fake has the paths, bodies and content types of the server version that it is named after.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class SpeechContractTests
{
    private const string Json = """{"text":"Hello."}""";
    private static readonly byte[] Wav = FakeSpeechServer.Audio.ToWav();
    private readonly ConcurrentQueue<string> _requests = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("1.2", "/ Hello.")]
    [InlineData("1.3", "/ " + Json)]
    [InlineData("1.5", "/synthesize " + Json)]
    public async Task Every_piper_version_speaks_and_is_probed_only_once(string version, string expectedRequest)
    {
        var spoken = Results.Bytes(Wav, "text/html; charset=utf-8");
        await using var server = await StartAsync(
            (path, body) =>
                (version, path) switch
                {
                    ("1.2", "/") => spoken,
                    ("1.3", "/") or ("1.5", "/synthesize") => body == Json ? spoken : Results.StatusCode(500),
                    ("1.5", "/") => Results.StatusCode(405),
                    _ => Results.NotFound(),
                }
        );
        var speech = CreateSpeech(server, SpeechContract.Piper);
        Assert.Equal(FakeSpeechServer.Audio.Samples, (await SayAsync(speech)).Samples);
        _requests.Clear();

        await SayAsync(speech);

        Assert.Equal([expectedRequest], _requests);
    }

    [Fact]
    public async Task An_error_of_an_old_piper_does_not_make_it_read_json_aloud()
    {
        var fails = false;
        await using var server = await StartAsync(
            (path, body) =>
                path switch
                {
                    "/" when fails && body != Json => Results.StatusCode(500),
                    "/" => Results.Bytes(Wav, "text/html"),
                    _ => Results.NotFound(),
                }
        );
        var speech = CreateSpeech(server, SpeechContract.Piper);
        await SayAsync(speech);

        fails = true;
        await Assert.ThrowsAsync<HttpRequestException>(() => SayAsync(speech));
        Assert.Contains("HTTP 500", speech.LastError, StringComparison.Ordinal);

        fails = false;
        await SayAsync(speech);
        Assert.Null(speech.LastError);
    }

    [Fact]
    public async Task Xtts_api_server_speaks()
    {
        await using var server = await StartAsync(
            (path, _) => path is "/tts_to_audio/" ? Results.Bytes(Wav, "audio/wav") : Results.NotFound()
        );
        var speech = CreateSpeech(server, SpeechContract.Xtts);

        Assert.Equal(FakeSpeechServer.Audio.Samples, (await SayAsync(speech)).Samples);
        Assert.Equal("""/tts_to_audio/ {"text":"Hello.","language":"en","speaker_wav":"anna"}""", _requests.Last());
    }

    [Theory]
    [InlineData("tts-1", Json)]
    [InlineData("eleven_flash_v2_5", """{"text":"Hello.","model_id":"eleven_flash_v2_5"}""")]
    public async Task ElevenLabs_gets_only_its_own_models_and_its_audio_may_start_with_any_byte(
        string model,
        string expectedBody
    )
    {
        await using var server = await StartAsync((_, _) => Results.Bytes([(byte)'{', 0, 1, 0], "audio/pcm"));
        var speech = CreateSpeech(server, SpeechContract.ElevenLabs, model);

        Assert.Equal([123, 1], (await SayAsync(speech)).Samples);
        Assert.Equal([$"/v1/text-to-speech/anna {expectedBody}"], _requests);
    }

    [Theory]
    [InlineData(@" Is Plex\n running?\n", "Is Plex running?", 1)]
    [InlineData(@" [BLANK_AUDIO]\n", "", 0)]
    public async Task Whisper_cpp_transcribes(string returned, string expected, double confidence)
    {
        await using var server = await StartAsync(
            (path, _) =>
                path is "/inference"
                    ? Results.Text($$"""{"text":"{{returned}}"}""", "application/json")
                    : Results.NotFound()
        );
        var transcriber = new RemoteTranscriber(
            TestHttpClients.Factory,
            new() { TranscriptionUrl = new(server.Urls.Single()) }
        );

        var result = await transcriber.TranscribeAsync(new(new short[160], PcmAudio.MicrophoneRate), Stop);

        Assert.Equal((expected, confidence), (result.Text, result.Confidence));
    }

    [Fact]
    public async Task A_failing_speech_server_is_logged_once_and_shown_in_the_voice_status()
    {
        await using var speechServer = await StartAsync((_, _) => Results.NotFound());
        await using var server = await TestServer.StartAsync([
            ("Voice:SpeechUrl", speechServer.Urls.Single()),
            ("Voice:SpeechContract", "Piper"),
        ]);
        await server.AddAccountAsync("viewer", AccountRole.Viewer, "some password");
        var service = server.Services.GetRequiredService<VoiceService>();

        foreach (var text in (string[])["One.", "Two."])
        {
            Assert.NotEmpty(
                (await service.CreateSynthesizer(new(AudioFormat.Pcm16)).Synthesize(text, Stop).ConcatAsync()).Samples
            );
        }

        const string Reason = "does not accept POST /synthesize or /.";
        Assert.Contains(Reason, await GetErrorAsync(await server.SignInAsync()), StringComparison.Ordinal);
        Assert.Single(server.Log.All, line => line.Contains(Reason, StringComparison.Ordinal));
        Assert.Equal(
            "An operator can see the reason.",
            await GetErrorAsync(await server.SignInAsync("viewer", "some password"))
        );

        async Task<string?> GetErrorAsync(SignedInUser user)
        {
            using var response = await server.SendAsync(HttpMethod.Get, "/api/voice", user.Access);
            var parts = (await response.Content.ReadFromJsonAsync<JsonElement>(Stop)).GetProperty("parts");
            return parts.EnumerateArray().Select(p => p.GetProperty("lastError").GetString()).OfType<string>().Single();
        }
    }

    private static RemoteTextToSpeech CreateSpeech(
        WebApplication server,
        SpeechContract contract,
        string model = "tts-1"
    ) =>
        new(
            TestHttpClients.Factory,
            new()
            {
                SpeechUrl = new(server.Urls.Single()),
                SpeechContract = contract,
                SpeechVoice = "anna",
                SpeechModel = model,
            }
        );

    private static Task<PcmAudio> SayAsync(RemoteTextToSpeech speech) =>
        speech.SynthesizeAsync("Hello.", 1, Stop).ConcatAsync();

    private async Task<WebApplication> StartAsync(Func<string, string, IResult> respond)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        app.Run(async http =>
        {
            using var reader = new StreamReader(http.Request.Body, Encoding.UTF8);
            var body = await reader.ReadToEndAsync(http.RequestAborted);
            _requests.Enqueue($"{http.Request.Path} {body}");
            await respond(http.Request.Path.Value!, body).ExecuteAsync(http);
        });
        await app.StartAsync(Stop);
        return app;
    }
}
