using System.Threading.Channels;

namespace Jarvis.Server.Messaging;

/// <summary>Wakes the <see cref="MessengerOutputWorker"/>.</summary>
internal sealed class OutputSignal(TimeProvider time)
{
    private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );

    public void Set() => _signal.Writer.TryWrite(true);

    /// <summary>Returns when the signal is set, or after the timeout.</summary>
    public async Task WaitAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var timer = time.CreateTimer(_ => Set(), null, timeout, Timeout.InfiniteTimeSpan);
        await _signal.Reader.ReadAsync(cancellationToken);
    }
}
