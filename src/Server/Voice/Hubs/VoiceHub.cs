using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Voice;

/// <summary><c>/hubs/voice</c>: receives speech and streams the spoken answer.</summary>
[Authorize("device"), AllowScoped]
internal sealed class VoiceHub(VoiceService sessionFactory, VoiceEventForwarder forwarder)
    : Hub<IVoiceHubClient>,
        IVoiceHub
{
    private const string SessionKey = "voice";
    private const string NextSequenceKey = "voice-next";

    /// <summary>250 ms of audio.</summary>
    private const int MaxAudioBytes = 8_000;
    private const int MaxTextLength = 8_000;

    public override async Task OnConnectedAsync()
    {
        HubRateLimit.Attach(Context, burst: 10, perSecond: 2);
        var zone = TimeZones.Find(Context.GetHttpContext()?.Request.Query["timeZone"]);
        if (sessionFactory.OpenSession(Context.User, zone) is { } session)
        {
            Context.Items[SessionKey] = session;
            _ = forwarder.ForwardAsync(Context, session);
            return;
        }

        await FailAsync("TOO_MANY_CONNECTIONS", "Too many voice sessions, or this account cannot use voice.");
        Context.Abort();
    }

    public override async Task OnDisconnectedAsync(Exception? exception)
    {
        HubRateLimit.Detach(Context);
        if (Session is { } session)
        {
            await session.DisposeAsync();
        }
    }

    [AllowScoped]
    public async Task Start(VoiceMode mode, AudioFormat format)
    {
        Context.Items[NextSequenceKey] = 0;
        await RunRateLimitedAsync(session => session.Start(mode, format));
    }

    [AllowScoped]
    public async Task Audio(byte[] bytes, int seq)
    {
        if (bytes.Length is 0 or > MaxAudioBytes || bytes.Length % 2 != 0)
        {
            await FailAsync(
                "BAD_AUDIO",
                $"An audio packet must be 2 to {MaxAudioBytes:N0} bytes, with two bytes per sample."
            );
        }
        else if (Context.Items[NextSequenceKey] is not int next || next != seq)
        {
            await FailAsync("BAD_SEQUENCE", "Audio sequence numbers must count from 0 after each start, without gaps.");
        }
        else
        {
            Context.Items[NextSequenceKey] = next + 1;
            var samples = new short[bytes.Length / 2];
            Buffer.BlockCopy(bytes, 0, samples, 0, bytes.Length);
            await FailIfRejectedAsync(Session?.AddAudio(samples));
        }
    }

    [AllowScoped]
    public Task End() => FailIfRejectedAsync(Session?.End());

    [AllowScoped]
    public Task Cancel() => FailIfRejectedAsync(Session?.Cancel());

    [AllowScoped]
    public async Task Wish(AudioFormat format, bool alerts, string? voice, double speed)
    {
        if (speed is not (>= 0.5 and <= 2))
        {
            await FailAsync("BAD_WISH", "The speed must be from 0.5 to 2.");
        }
        else if (voice is not null && sessionFactory.Voices.Find(voice) is null)
        {
            await FailAsync(
                "BAD_WISH",
                $"The voice must be one of {string.Join(", ", sessionFactory.Voices.All.Select(v => v.Id))}, or null for the default."
            );
        }
        else
        {
            await RunRateLimitedAsync(session => session.SetPreferences(new(format, alerts, voice, speed)));
        }
    }

    [AllowScoped]
    public async Task Read(string text)
    {
        if (text.Length > MaxTextLength)
        {
            await FailAsync("TEXT_TOO_LONG", $"At most {MaxTextLength:N0} characters can be read aloud at once.");
        }
        else
        {
            await RunRateLimitedAsync(session => session.ReadAloud(text));
        }
    }

    [AllowScoped]
    public Task ReadAnswer(string runId) => RunRateLimitedAsync(session => session.ReadAnswerAloud(runId));

    [AllowScoped]
    public Task Hush() => FailIfRejectedAsync(Session?.StopSpeaking());

    private VoiceSession? Session =>
        Context.Items.TryGetValue(SessionKey, out var session) ? session as VoiceSession : null;

    private Task RunRateLimitedAsync(Func<VoiceSession, bool> action) =>
        HubRateLimit.TryAcquire(Context)
            ? FailIfRejectedAsync(Session is { } session && action(session))
            : FailAsync("RATE_LIMITED", "Too many requests. The limit is ten at once, then two per second.");

    private Task FailIfRejectedAsync(bool? accepted) =>
        accepted is true
            ? Task.CompletedTask
            : FailAsync("TOO_FAST", "Audio or commands arrived faster than they can be processed.");

    private Task FailAsync(string code, string message) =>
        Clients.Caller.Failed(code, message, System.Diagnostics.Activity.Current?.Id ?? Context.ConnectionId);
}
