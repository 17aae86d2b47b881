using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Voice;
using MessagePack;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>A voice client that connects like a browser.</summary>
internal sealed class TestVoiceDevice : IAsyncDisposable
{
    private const int FrameSamples = 320;
    private readonly HubConnection _connection;
    private readonly SemaphoreSlim _changed = new(0);
    private readonly List<(string Run, int Sentence, int Packet, byte[] Bytes)> _speech = [];
    private readonly List<string> _log = [];
    private int _sent;

    private TestVoiceDevice(HubConnection connection)
    {
        _connection = connection;
        connection.On<string>("State", state => Record($"state {state}", () =>
            {
                // Speech that ended earlier does not belong to this turn.
                if (state == "transcribing")
                {
                    LastEndedRun = null;
                }

                (State, Turns) = (state, Turns + (state == "transcribing" ? 1 : 0));
            }));
        connection.On<string, string>("Answering", (session, _) => Record("answering", () => Session = session));
        connection.On<string>("Partial", text => Record("partial", () => Partial = text));
        connection.On<string, double, string>("Transcript", (text, _, engine) =>
            Record($"transcript {text}", () => (Transcript, Engine) = (text, engine))
        );
        connection.On<string, int, int, byte[]>("Speech", (run, sentence, packet, bytes) => Record("speech", () =>
            {
                _speech.Add((run, sentence, packet, bytes));
                if (sentence == 0 && packet == 0)
                {
                    SpeechStartCount++;
                }
            }));
        connection.On<string>("SpeechEnd", run =>
            Record($"end {run}", () => (LastEndedRun, SpeechEndCount) = (run, SpeechEndCount + 1))
        );
        connection.On<string, string, string>("Failed", (code, message, _) =>
            Record($"failed {code} {message}", () => (ErrorCode, ErrorMessage) = (code, message))
        );
    }

    public string State { get; private set; } = "";

    /// <summary>The number of utterances so far.</summary>
    public int Turns { get; private set; }

    /// <summary>The ID of the conversation.</summary>
    public string? Session { get; private set; }

    public string Partial { get; private set; } = "";

    public string? Transcript { get; private set; }

    public string? Engine { get; private set; }

    public string? LastEndedRun { get; private set; }

    /// <summary>The number of times speech output started.</summary>
    public int SpeechStartCount { get; private set; }

    /// <summary>The number of times speech output completed.</summary>
    public int SpeechEndCount { get; private set; }

    public string? ErrorCode { get; private set; }

    public string? ErrorMessage { get; private set; }

    public IReadOnlyList<(string Run, int Sentence, int Packet, byte[] Bytes)> Speech
    {
        get
        {
            lock (_log)
            {
                return [.. _speech];
            }
        }
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<ToolRig> StartRigAsync(params (string Key, string Value)[] settings) =>
        new()
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [("Voice:ModelFolder", SpeechClips.ModelFolder), .. settings],
                workers: WorkerGroups.Monitoring | WorkerGroups.Notifications | WorkerGroups.Assistant
            ),
        };

    /// <summary>Starts a server that moves long actions to the background, as the product does.</summary>
    public static async Task<ToolRig> StartRigWithBackgroundActionsAsync() =>
        new()
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [("Voice:ModelFolder", SpeechClips.ModelFolder)],
                TestServices.UseDefaultActionWaits,
                workers: WorkerGroups.Monitoring | WorkerGroups.Notifications | WorkerGroups.Assistant
            ),
        };

    public static async Task<TestVoiceDevice> ConnectAsync(ToolRig rig, SignedInUser? user = null)
    {
        var server = rig.Cluster.Server;
        var connection = new HubConnectionBuilder()
            .WithUrl(new Uri(server.Address, "/hubs/voice"), o =>
            {
                o.Headers["Cookie"] = (user ?? rig.Cluster.Signed).HubCookie;
                o.Headers["Origin"] = server.Address.GetLeftPart(UriPartial.Authority);
                MemoryNetwork.Configure(o);
            })
            .AddMessagePackProtocol(o => o.SerializerOptions = MessagePackSerializerOptions.Standard)
            .Build();
        var device = new TestVoiceDevice(connection);
        await connection.StartAsync(Stop);
        return device;
    }

    public Task InvokeAsync(string method, params object[] arguments)
    {
        if (method == "Start")
        {
            _sent = 0;
        }

        return _connection.InvokeCoreAsync(method, arguments, Stop);
    }

    /// <summary>Starts listening and sends a clip, either as fast as possible or in real time.</summary>
    public async Task SpeakAsync(short[] clip, bool live = false)
    {
        await InvokeAsync("Start", "push", "opus");
        using var microphone = live ? new PeriodicTimer(TimeSpan.FromMilliseconds(20), TimeProvider.System) : null;
        await SendAsync(clip, microphone);
    }

    /// <summary>Sends a push-to-talk utterance and waits until the answer has been spoken.</summary>
    public async Task<string?> SayAsync(ToolRig rig, string text, string voice = "slt") =>
        await SayAsync(rig, await SpeechClips.SynthesizeAsync(text, voice));

    public async Task<string?> SayAsync(ToolRig rig, short[] clip)
    {
        Reset();
        var before = Turns;
        await SpeakAsync(clip);
        await InvokeAsync("End");
        await RunUntilAsync(rig, () =>
            (ErrorCode is not null || Turns > before && LastEndedRun is not null) && State == "idle"
        );
        return Transcript;
    }

    /// <summary>Confirms the action that was read back.</summary>
    public async Task ConfirmAsync(ToolRig rig) => Assert.Equal("yes please", await SayAsync(rig, "yes please"));

    public async Task<JsonElement> GetLastLineAsync(ToolRig rig) =>
        (await rig.Cluster.RequestAsync($"/api/chat/sessions/{Session}")).GetProperty("lines").EnumerateArray().Last();

    /// <summary>Advances the clock until the actions that outlasted the last answer have ended.</summary>
    public async Task FinishActionsAsync(ToolRig rig)
    {
        var background = rig.Cluster.Server.Services.GetRequiredService<BackgroundActionService>();
        var runs = rig.Cluster.Server.Services.GetRequiredService<ChatRunRegistry>();
        while (Session is { } session && (background.IsWorking(session) || runs.FindActive(session) is not null))
        {
            await rig.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(1));
        }
    }

    public async Task SendAsync(short[] clip, PeriodicTimer? microphone = null)
    {
        foreach (var chunk in clip.Chunk(FrameSamples))
        {
            if (microphone is not null)
            {
                await microphone.WaitForNextTickAsync(Stop);
            }

            var bytes = new byte[chunk.Length * 2];
            Buffer.BlockCopy(chunk, 0, bytes, 0, bytes.Length);
            await _connection.SendAsync("Audio", bytes, _sent++, Stop);
        }
    }

    public void Reset()
    {
        lock (_log)
        {
            _speech.Clear();
            (Transcript, Engine, LastEndedRun, ErrorCode, ErrorMessage) = (null, null, null, null, null);
        }
    }

    /// <summary>Asserts that all packets arrived in order and that answers did not interleave.</summary>
    public void AssertPacketsInOrder()
    {
        lock (_log)
        {
            var (runs, order) = (
                _speech.Select(s => s.Run).Distinct().ToList(),
                _speech.Select(s => (s.Run, s.Sentence, s.Packet)).ToList()
            );
            Assert.Equal(order.OrderBy(s => runs.IndexOf(s.Run)).ThenBy(s => s.Sentence).ThenBy(s => s.Packet), order);
        }
    }

    /// <summary>Decodes the speech received so far.</summary>
    public PcmAudio DecodeSpeech()
    {
        using var decoder = new OpusDecoder();
        return new([.. Speech.SelectMany(s => decoder.Decode(s.Bytes))], PcmAudio.OutputRate);
    }

    /// <summary>Waits for a condition that does not need the clock.</summary>
    public async Task UntilAsync(Func<bool> condition)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        timeout.CancelAfter(TestTimeout.Hang);
        try
        {
            await WaitAsync(condition, timeout.Token);
        }
        catch (OperationCanceledException) when (!Stop.IsCancellationRequested)
        {
            Assert.Fail(DescribeFailedWait());
        }
    }

    /// <summary>
    /// Advances the clock until the condition holds. The wait gets a minimum number of steps, because the real time
    /// that they take depends on the machine's load.
    /// </summary>
    public Task RunUntilAsync(ToolRig rig, Func<bool> condition) =>
        rig.WithClockAsync(WaitAsync(condition, Stop), DescribeFailedWait);

    public ValueTask DisposeAsync() => _connection.DisposeAsync();

    private async Task WaitAsync(Func<bool> condition, CancellationToken cancellationToken)
    {
        while (!IsMet())
        {
            await _changed.WaitAsync(cancellationToken);
        }

        bool IsMet()
        {
            lock (_log)
            {
                return condition();
            }
        }
    }

    private string DescribeFailedWait()
    {
        lock (_log)
        {
            return $"The condition was never met: {string.Join("; ", _log.TakeLast(40))}";
        }
    }

    private void Record(string entry, Action update)
    {
        lock (_log)
        {
            if (entry is not ("speech" or "partial") || _log.LastOrDefault() != entry)
            {
                _log.Add(entry);
            }

            update();
        }

        _changed.Release();
    }
}
