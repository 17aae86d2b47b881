namespace Jarvis.Server.SmartHome;

/// <summary>What all who watch a camera have in common. It is closed with the last of them.</summary>
internal abstract class SharedView : IDisposable
{
    private readonly CancellationTokenSource _closed = new();

    protected SharedView() => Closed = _closed.Token;

    public int Viewers { get; set; }

    /// <summary>Fires when nobody watches any more.</summary>
    public CancellationToken Closed { get; }

    /// <summary>Nothing comes of it any more: who comes now needs another.</summary>
    public virtual bool IsOver => false;

    public void Dispose()
    {
        _closed.Cancel();
        _closed.Dispose();
    }
}

/// <summary>One view of each camera that is watched, however many watch it.</summary>
internal sealed class SharedViews<T>
    where T : SharedView
{
    internal const int MostViewers = 200;
    private readonly Lock _gate = new();
    private readonly Dictionary<string, T> _open = new(StringComparer.Ordinal);
    private int _viewers;

    /// <exception cref="NvrException">Too many look already.</exception>
    public T Enter(string camera, Func<T> open)
    {
        lock (_gate)
        {
            if (_viewers >= MostViewers)
            {
                throw new NvrException(
                    $"{MostViewers} live views are open, which is the most; close one.",
                    System.Net.HttpStatusCode.TooManyRequests
                );
            }

            _viewers++;
            if (!_open.TryGetValue(camera, out var view) || view.IsOver)
            {
                view = _open[camera] = open();
            }

            view.Viewers++;
            return view;
        }
    }

    public void Leave(string camera, T view)
    {
        lock (_gate)
        {
            _viewers--;
            if (--view.Viewers > 0)
            {
                return;
            }

            if (_open.GetValueOrDefault(camera) == view)
            {
                _open.Remove(camera);
            }

            view.Dispose();
        }
    }
}
