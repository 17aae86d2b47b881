using System.Diagnostics;
using System.Runtime.InteropServices;
using Jarvis.Bench.Harness;
using Jarvis.Server.Voice;
using MessagePack;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Bench.Voice;

/// <summary>
/// Milliseconds from the end of a question to end-of-speech detection, to the transcript, and to the answer's first
/// audio packet.
/// </summary>
internal sealed record VoiceLatency(double EndOfSpeech, double Transcript, double FirstAudio);

/// <summary>A voice client that sends audio in 20 ms frames, as a browser does.</summary>
internal sealed class VoiceClient : IAsyncDisposable
{
    private const int FrameSamples = PcmAudio.MicrophoneRate / 50;
    private const int SilenceThreshold = 200;
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(10);
    private readonly HubConnection _hub;
    private readonly CancellationToken _cancellationToken;
    private int _sequence;
    private long _firstAudioAt;
    private long _endOfSpeechAt;
    private long _transcriptAt;
    private volatile bool _ended;
    private volatile string? _error;
    private readonly TaskCompletionSource<string> _transcript = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private VoiceClient(ServerProcess server, CancellationToken cancellationToken)
    {
        _cancellationToken = cancellationToken;
        _hub = new HubConnectionBuilder()
            .WithUrl(new Uri(server.Address, "/hubs/voice"), o =>
            {
                o.Headers["Cookie"] = server.Cookie ?? throw new InvalidOperationException("Sign in first.");
                o.Headers["Origin"] = server.Address.GetLeftPart(UriPartial.Authority);
                (o.SkipNegotiation, o.Transports) = (true, HttpTransportType.WebSockets);
            })
            .AddMessagePackProtocol(o => o.SerializerOptions = MessagePackSerializerOptions.Standard)
            .Build();
        _hub.On<string, int, int, byte[]>("Speech", (_, _, _, _) =>
            Interlocked.CompareExchange(ref _firstAudioAt, Stopwatch.GetTimestamp(), 0)
        );
        _hub.On<string>("SpeechEnd", _ => _ended = true);
        _hub.On<string>("State", state =>
            _endOfSpeechAt = state == "transcribing" ? Stopwatch.GetTimestamp() : _endOfSpeechAt
        );
        _hub.On<string, double, string>("Transcript", (text, _, _) =>
        {
            _transcriptAt = Stopwatch.GetTimestamp();
            _transcript.TrySetResult(text);
        });
        _hub.On<string, string, string>("Failed", (code, reason, _) =>
        {
            _error = reason;
            if (code == "NOT_UNDERSTOOD")
            {
                _transcript.TrySetResult("");
            }
            else
            {
                _transcript.TrySetException(new InvalidOperationException(reason));
            }
        });
    }

    /// <param name="server">The server, whose latest sign-in is used.</param>
    /// <param name="mode">The input mode: wake word or push-to-talk.</param>
    /// <param name="cancellationToken">Cancels the session.</param>
    public static async Task<VoiceClient> ConnectAsync(
        ServerProcess server,
        string mode,
        CancellationToken cancellationToken
    )
    {
        var client = new VoiceClient(server, cancellationToken);
        await client._hub.StartAsync(cancellationToken);
        await client._hub.InvokeAsync("Start", mode, "opus", cancellationToken);
        return client;
    }

    /// <summary>Streams a question in real time and waits for the end of the answer.</summary>
    /// <returns>The latencies from the last non-silent frame.</returns>
    public async Task<VoiceLatency> AskAsync(PcmAudio question)
    {
        (_firstAudioAt, _ended) = (0, false);
        var lastSpeechFrame =
            Array.FindLastIndex(question.Samples, s => Math.Abs((int)s) > SilenceThreshold) / FrameSamples;
        var speechEndedAt = 0L;
        using var microphone = new PeriodicTimer(TimeSpan.FromMilliseconds(20), TimeProvider.System);
        for (var frameIndex = 0; !_ended; frameIndex++)
        {
            await microphone.WaitForNextTickAsync(_cancellationToken);
            var samples = new short[FrameSamples];
            var remaining = question.Samples.AsSpan(Math.Min(frameIndex * FrameSamples, question.Samples.Length));
            remaining[..Math.Min(FrameSamples, remaining.Length)].CopyTo(samples);
            await _hub.SendAsync(
                "Audio",
                MemoryMarshal.AsBytes(samples.AsSpan()).ToArray(),
                _sequence++,
                _cancellationToken
            );
            if (frameIndex == lastSpeechFrame)
            {
                speechEndedAt = Stopwatch.GetTimestamp();
            }

            if (_error is { } reason)
            {
                throw new InvalidOperationException(reason);
            }

            if (speechEndedAt != 0 && Stopwatch.GetElapsedTime(speechEndedAt) > ResponseTimeout)
            {
                throw new TimeoutException("A question was not answered.");
            }
        }

        return new(Elapsed(_endOfSpeechAt), Elapsed(_transcriptAt), Elapsed(_firstAudioAt));

        double Elapsed(long timestamp) => Stopwatch.GetElapsedTime(speechEndedAt, timestamp).TotalMilliseconds;
    }

    /// <summary>Sends a clip as fast as possible and ends the utterance.</summary>
    /// <returns>The transcript, or an empty string if the clip was not recognized as a command.</returns>
    public async Task<string> TranscribeAsync(short[] clip)
    {
        foreach (var frame in clip.Chunk(FrameSamples))
        {
            await _hub.SendAsync(
                "Audio",
                MemoryMarshal.AsBytes(frame.AsSpan()).ToArray(),
                _sequence++,
                _cancellationToken
            );
        }

        await _hub.InvokeAsync("End", _cancellationToken);
        return await _transcript.Task.WaitAsync(ResponseTimeout, _cancellationToken);
    }

    public ValueTask DisposeAsync() => _hub.DisposeAsync();
}
