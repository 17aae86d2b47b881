using System.Threading.Channels;

namespace Jarvis.Platform.Connections;

/// <summary>
/// Makes the changes to one kind of connection run one at a time, including their connection tests. Not reentrant.
/// </summary>
internal sealed class EditLock
{
    // Unlike a semaphore, a channel does not make its owner disposable.
    private readonly Channel<bool> _slot = Channel.CreateBounded<bool>(1);

    /// <summary>Waits for the changes that came first. Dispose the result once, to let the next one run.</summary>
    public async ValueTask<IDisposable> AcquireAsync(CancellationToken cancellationToken)
    {
        await _slot.Writer.WriteAsync(true, cancellationToken);
        return new Holder(_slot.Reader);
    }

    private sealed class Holder(ChannelReader<bool> slot) : IDisposable
    {
        public void Dispose() => slot.TryRead(out _);
    }
}
