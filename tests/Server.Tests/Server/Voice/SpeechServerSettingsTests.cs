using System.Net;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;
using static System.Net.Http.HttpMethod;
using static System.Net.HttpStatusCode;

namespace Jarvis.Server.Tests.Server.Voice;

[WithWorkers(WorkerGroups.All)]
public sealed class SpeechServerSettingsTests
{
    private const string Servers = "/api/voice/servers";
    private const string SpeechToText = $"{Servers}/speech-to-text";
    private const string TextToSpeech = $"{Servers}/text-to-speech";
    private const string Key = FakeSpeechServer.Key;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Saved_servers_are_used_at_once_and_after_a_restart_and_their_keys_stay_secret()
    {
        await using var speech = await FakeSpeechServer.StartAsync(SpeechServerBehavior.Healthy);
        using var folder = new TestFolder();
        var data = folder.File("data");
        var request = new
        {
            address = speech.Address,
            api = "openAi",
            key = Key,
        };
        await using (var first = await TestServer.StartAsync(data: data))
        {
            var admin = await AdminSession.SignInAsync(first);
            var voice = first.Services.GetRequiredService<VoiceService>();
            Assert.Equal(0, CountServers(voice));

            await admin.SendAsync(Put, SpeechToText, request);
            var view = await admin.SendAsync(Put, TextToSpeech, request);

            Assert.Equal(2, CountServers(voice));
            var audio = await voice
                .CreateSynthesizer(new(AudioFormat.Pcm16))
                .Synthesize("Hello.", Cancellation)
                .ConcatAsync();
            Assert.Equal(FakeSpeechServer.Audio.Samples, audio.Samples);
            Assert.True(view.GetProperty("speechToText").GetProperty("isWorking").GetBoolean());
            var stored = string.Join(' ', await ReadSecretsAsync(first));
            Assert.DoesNotContain(Key, $"{view} {stored} {string.Join(' ', first.Log.All)}", StringComparison.Ordinal);
        }

        await using var second = await TestServer.StartAsync(data: data);
        var session = await AdminSession.SignInAsync(second);
        var untested = (await session.SendAsync(Get, Servers)).GetProperty("textToSpeech");
        Assert.False(untested.GetProperty("isWorking").GetBoolean());
        Assert.Equal(
            "Returned 1.0 seconds of audio in 0 ms.",
            (await session.SendAsync(Post, $"{TextToSpeech}/test")).GetProperty("summary").GetString()
        );
        await session.SendAsync(Post, $"{SpeechToText}/test");

        await session.SendAsync(Delete, TextToSpeech);

        Assert.Equal(1, CountServers(second.Services.GetRequiredService<VoiceService>()));
        Assert.Equal("speech-to-text", Assert.Single(await ReadSecretsAsync(second)).Id);
        await session.SendAsync(Post, $"{TextToSpeech}/test", expected: Conflict);

        static Task<List<SecretRow>> ReadSecretsAsync(TestServer server) =>
            server.Services.GetRequiredService<AppDb>().ReadAsync(SecretRows.ListAll, Cancellation);

        static int CountServers(VoiceService voice) =>
            voice.GetComponents().Count(part => part.Does.EndsWith("(preferred)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_refused_change_names_its_cause_and_keeps_the_saved_server()
    {
        await using var speech = await FakeSpeechServer.StartAsync(SpeechServerBehavior.Healthy);
        await using var failing = await FakeSpeechServer.StartAsync(SpeechServerBehavior.Failing);
        await using var website = await FakeSpeechServer.StartAsync(SpeechServerBehavior.InvalidResponse);
        await using var server = await TestServer.StartAsync();
        var admin = await AdminSession.SignInAsync(server);
        await admin.SendAsync(
            Put,
            TextToSpeech,
            new
            {
                address = speech.Address,
                api = "openAi",
                key = Key,
            }
        );

        await AssertRefusedAsync(new { address = failing.Address, api = "openAi" }, BadRequest, "another address");
        await AssertRefusedAsync(
            new
            {
                address = failing.Address,
                api = "openAi",
                key = "",
            },
            UnprocessableEntity,
            "returned HTTP 503"
        );
        await AssertRefusedAsync(
            new
            {
                address = website.Address,
                api = "openAi",
                key = "",
            },
            UnprocessableEntity,
            "did not return a WAV file"
        );
        await AssertRefusedAsync(new { address = "piper:5000", api = "piper" }, BadRequest, "must begin with");
        await AssertRefusedAsync(new { address = speech.Address, api = "transcribe" }, BadRequest, "must be one of");
        await AssertRefusedAsync(
            new
            {
                address = speech.Address,
                api = "openAi",
                price = -1,
            },
            BadRequest,
            "price"
        );

        // The fake server accepts only the saved key.
        var kept = await admin.SendAsync(
            Put,
            TextToSpeech,
            new
            {
                address = speech.Address,
                api = "openAi",
                price = 2,
            }
        );
        Assert.Equal(2, kept.GetProperty("textToSpeech").GetProperty("price").GetDecimal());
        await server.AddAccountAsync("olga", AccountRole.Operator, "some password");
        using var denied = await server.SendAsync(
            Get,
            Servers,
            bearer: (await server.SignInAsync("olga", "some password")).Access
        );
        Assert.Equal(Forbidden, denied.StatusCode);

        async Task AssertRefusedAsync(object body, HttpStatusCode status, string cause) =>
            Assert.Contains(
                cause,
                await admin.GetErrorAsync(Put, TextToSpeech, body, status),
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task A_server_from_the_configuration_can_be_tested_but_not_changed()
    {
        await using var speech = await FakeSpeechServer.StartAsync(SpeechServerBehavior.Failing);
        await using var server = await TestServer.StartAsync([
            ("Voice:SpeechUrl", speech.Address.ToString()),
            ("Voice:SpeechContract", "Piper"),
        ]);
        var admin = await AdminSession.SignInAsync(server);

        var cause = await admin.GetErrorAsync(Post, $"{TextToSpeech}/test", null, UnprocessableEntity);

        var view = await admin.SendAsync(Get, Servers);
        var configured = view.GetProperty("textToSpeech");
        Assert.True(configured.GetProperty("configured").GetBoolean());
        Assert.Equal("piper", configured.GetProperty("api").GetString());
        Assert.Equal(cause, configured.GetProperty("lastError").GetString());
        Assert.Equal(JsonValueKind.Null, view.GetProperty("speechToText").ValueKind);
        await admin.SendAsync(Put, TextToSpeech, new { address = speech.Address, api = "piper" }, Conflict);
        await admin.SendAsync(Delete, TextToSpeech, expected: Conflict);
    }
}
