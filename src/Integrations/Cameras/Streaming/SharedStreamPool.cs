namespace Jarvis.Integrations.Cameras;

/// <summary>A camera stream shared by its viewers. It is closed when the last viewer leaves.</summary>
internal abstract class SharedStream : IDisposable
{
    private readonly CancellationTokenSource _closed = new();

    protected SharedStream() => Closed = _closed.Token;

    public int Viewers { get; set; }

    /// <summary>Cancelled when the last viewer leaves.</summary>
    public CancellationToken Closed { get; }

    /// <summary>True if the stream has ended, so that a new viewer needs a new stream.</summary>
    public virtual bool HasEnded => false;

    public void Dispose()
    {
        _closed.Cancel();
        _closed.Dispose();
    }
}

/// <summary>Keeps one reference-counted stream per watched camera.</summary>
internal sealed class SharedStreamPool<T>
    where T : SharedStream
{
    [Limit("Live camera views per video format")]
    internal const int MaxViewers = 200;
    private readonly Lock _gate = new();
    private readonly Dictionary<string, T> _streams = new(StringComparer.Ordinal);
    private int _viewers;

    /// <exception cref="NvrException">The viewer limit is reached.</exception>
    public T Acquire(string camera, Func<T> open)
    {
        lock (_gate)
        {
            if (_viewers >= MaxViewers)
            {
                throw new NvrException(
                    $"The limit of {MaxViewers} open live views is reached. Close one and try again.",
                    System.Net.HttpStatusCode.TooManyRequests
                );
            }

            _viewers++;
            if (!_streams.TryGetValue(camera, out var stream) || stream.HasEnded)
            {
                stream = _streams[camera] = open();
            }

            stream.Viewers++;
            return stream;
        }
    }

    public void Release(string camera, T stream)
    {
        lock (_gate)
        {
            _viewers--;
            if (--stream.Viewers > 0)
            {
                return;
            }

            if (_streams.GetValueOrDefault(camera) == stream)
            {
                _streams.Remove(camera);
            }

            stream.Dispose();
        }
    }
}
