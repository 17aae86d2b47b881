using Jarvis.Server.Voice;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Hubs;

/// <summary><c>/hubs/voice</c>: one speaks, and hears the answer.</summary>
[Authorize("device")]
internal sealed class VoiceHub(VoiceDesk desk, VoiceDevices devices) : Hub<IVoiceClient>, IVoiceHub
{
    private const string Item = "voice";
    private const string Next = "voice-next";

    /// <summary>A quarter of a second.</summary>
    private const int MostBytes = 8_000;
    private const int LongestText = 8_000;

    public override async Task OnConnectedAsync()
    {
        CallLimit.Begin(Context, atOnce: 10, perSecond: 2);
        if (desk.Open(Context.User) is { } session)
        {
            Context.Items[Item] = session;
            _ = devices.FollowAsync(Context, session);
            return;
        }

        await FailAsync("TOO_MANY_CONNECTIONS", "Too many speak at once, or nobody is signed in who may.");
        Context.Abort();
    }

    public override async Task OnDisconnectedAsync(Exception? exception)
    {
        CallLimit.End(Context);
        if (Session is { } session)
        {
            await session.DisposeAsync();
        }
    }

    public async Task Start(VoiceMode mode, AudioFormat format)
    {
        Context.Items[Next] = 0;
        await AllowedAsync(session => session.Start(mode, format));
    }

    public async Task Audio(byte[] bytes, int seq)
    {
        if (bytes.Length is 0 or > MostBytes || bytes.Length % 2 != 0)
        {
            await FailAsync("BAD_AUDIO", $"Audio comes in 2 to {MostBytes:N0} bytes, two a sample.");
        }
        else if (Context.Items[Next] is not int next || next != seq)
        {
            await FailAsync("BAD_SEQUENCE", "Audio counts from 0 after each start, and no number is left out.");
        }
        else
        {
            Context.Items[Next] = next + 1;
            var samples = new short[bytes.Length / 2];
            Buffer.BlockCopy(bytes, 0, samples, 0, bytes.Length);
            await TakenAsync(Session?.Hear(samples));
        }
    }

    public Task End() => TakenAsync(Session?.End());

    public Task Cancel() => TakenAsync(Session?.Cancel());

    public async Task Wish(AudioFormat format, bool alerts, string? voice, double speed)
    {
        if (speed is not (>= 0.5 and <= 2))
        {
            await FailAsync("BAD_WISH", "The speed is from 0.5 to 2.");
        }
        else if (voice is not null && desk.Voices.Find(voice) is null)
        {
            await FailAsync(
                "BAD_WISH",
                $"The voice is one of {string.Join(", ", desk.Voices.All.Select(v => v.Id))}, or none for the usual one."
            );
        }
        else
        {
            await AllowedAsync(session => session.Wish(new(format, alerts, voice, speed)));
        }
    }

    public async Task Read(string text)
    {
        if (text.Length > LongestText)
        {
            await FailAsync("TEXT_TOO_LONG", $"At most {LongestText:N0} characters are read aloud at once.");
        }
        else
        {
            await AllowedAsync(session => session.Read(text));
        }
    }

    public Task ReadAnswer(string runId) => AllowedAsync(session => session.ReadAnswer(runId));

    public Task Hush() => TakenAsync(Session?.Hush());

    private VoiceSession? Session => Context.Items.TryGetValue(Item, out var session) ? session as VoiceSession : null;

    private Task AllowedAsync(Func<VoiceSession, bool> ask) =>
        CallLimit.Allows(Context)
            ? TakenAsync(Session is { } session && ask(session))
            : FailAsync("RATE_LIMITED", "At most ten requests at once and then two a second.");

    private Task TakenAsync(bool? taken) =>
        taken is true ? Task.CompletedTask : FailAsync("TOO_FAST", "More was sent than can be listened to.");

    private Task FailAsync(string code, string message) =>
        Clients.Caller.Failed(code, message, System.Diagnostics.Activity.Current?.Id ?? Context.ConnectionId);
}

/// <summary>Hands devices what they are told.</summary>
internal sealed partial class VoiceDevices(IHubContext<VoiceHub, IVoiceClient> hub, ILogger<VoiceDevices> log)
{
    public async Task FollowAsync(HubCallerContext context, VoiceSession session)
    {
        var device = hub.Clients.Client(context.ConnectionId);
        try
        {
            await foreach (var news in session.FollowAsync())
            {
                await (
                    news switch
                    {
                        VoiceNews.State(var state) => device.State(state),
                        VoiceNews.Partial(var text) => device.Partial(text),
                        VoiceNews.Transcript(var heard) => device.Transcript(
                            heard.Text,
                            heard.Confidence,
                            heard.Engine
                        ),
                        VoiceNews.Answering(var id, var answer) => device.Answering(id, answer),
                        VoiceNews.Speech(var run, var sentence, var packet, var bytes) => device.Speech(
                            run,
                            sentence,
                            packet,
                            bytes
                        ),
                        VoiceNews.SpeechEnd(var run) => device.SpeechEnd(run),
                        VoiceNews.Failed(var code, var message) => device.Failed(code, message, context.ConnectionId),
                        _ => throw new InvalidOperationException("A new kind of news is not handled."),
                    }
                );
            }
        }
        catch (Exception failure)
        {
            LogFailed(failure);
            context.Abort();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "A device that somebody spoke with could not be answered and was disconnected."
    )]
    private partial void LogFailed(Exception failure);
}
