using System.Diagnostics;
using System.Runtime.InteropServices;
using Jarvis.Server.Voice;
using MessagePack;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Bench.Voice;

/// <summary>When the question was taken to be over, when it was understood, and when the first packet of the answer came.</summary>
internal sealed record Wait(double Over, double Understood, double First);

/// <summary>Somebody who speaks with the server, 20 ms at a time as a browser sends them.</summary>
internal sealed class Speaker : IAsyncDisposable
{
    private const int Frame = Sound.Microphone / 50;
    private const int Quiet = 200;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private readonly HubConnection _hub;
    private readonly CancellationToken _stop;
    private int _sent;
    private long _first;
    private long _over;
    private long _understood;
    private volatile bool _ended;
    private volatile string? _failed;
    private readonly TaskCompletionSource<string> _heard = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private Speaker(ServerProcess server, CancellationToken stop)
    {
        _stop = stop;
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
            Interlocked.CompareExchange(ref _first, Stopwatch.GetTimestamp(), 0)
        );
        _hub.On<string>("SpeechEnd", _ => _ended = true);
        _hub.On<string>("State", state => _over = state == "transcribing" ? Stopwatch.GetTimestamp() : _over);
        _hub.On<string, double, string>("Transcript", (text, _, _) =>
        {
            _understood = Stopwatch.GetTimestamp();
            _heard.TrySetResult(text);
        });
        _hub.On<string, string, string>("Failed", (code, why, _) =>
        {
            _failed = why;
            if (code == "NOT_UNDERSTOOD")
            {
                _heard.TrySetResult("");
            }
            else
            {
                _heard.TrySetException(new InvalidOperationException(why));
            }
        });
    }

    /// <param name="server">By its last sign-in.</param>
    /// <param name="mode">Whether the microphone is open, or a button is held.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public static async Task<Speaker> ConnectAsync(
        ServerProcess server,
        string mode,
        CancellationToken cancellationToken
    )
    {
        var speaker = new Speaker(server, cancellationToken);
        await speaker._hub.StartAsync(cancellationToken);
        await speaker._hub.InvokeAsync("Start", mode, "opus", cancellationToken);
        return speaker;
    }

    /// <summary>Asks, and hears the answer to its end.</summary>
    /// <returns>Milliseconds from the last sound of the question.</returns>
    public async Task<Wait> AskAsync(Sound question)
    {
        (_first, _ended) = (0, false);
        var last = Array.FindLastIndex(question.Samples, s => Math.Abs((int)s) > Quiet) / Frame;
        var said = 0L;
        using var microphone = new PeriodicTimer(TimeSpan.FromMilliseconds(20), TimeProvider.System);
        for (var at = 0; !_ended; at++)
        {
            await microphone.WaitForNextTickAsync(_stop);
            var samples = new short[Frame];
            var left = question.Samples.AsSpan(Math.Min(at * Frame, question.Samples.Length));
            left[..Math.Min(Frame, left.Length)].CopyTo(samples);
            await _hub.SendAsync("Audio", MemoryMarshal.AsBytes(samples.AsSpan()).ToArray(), _sent++, _stop);
            if (at == last)
            {
                said = Stopwatch.GetTimestamp();
            }

            if (_failed is { } why)
            {
                throw new InvalidOperationException(why);
            }

            if (said != 0 && Stopwatch.GetElapsedTime(said) > Patience)
            {
                throw new TimeoutException("A question was not answered.");
            }
        }

        return new(After(_over), After(_understood), After(_first));

        double After(long then) => Stopwatch.GetElapsedTime(said, then).TotalMilliseconds;
    }

    /// <summary>Says it as fast as it is taken, and lets go.</summary>
    /// <returns>What was understood; nothing when it was taken for something else.</returns>
    public async Task<string> SayAsync(short[] clip)
    {
        foreach (var part in clip.Chunk(Frame))
        {
            await _hub.SendAsync("Audio", MemoryMarshal.AsBytes(part.AsSpan()).ToArray(), _sent++, _stop);
        }

        await _hub.InvokeAsync("End", _stop);
        return await _heard.Task.WaitAsync(Patience, _stop);
    }

    public ValueTask DisposeAsync() => _hub.DisposeAsync();
}
