namespace Jarvis.Server.SmartHome;

/// <summary>The last seconds of a camera's video, from which each who watches reads at their own pace. Who falls out of them goes on at the newest
/// keyframe: however slow somebody is, nothing is kept for them.</summary>
internal sealed class LiveVideo : SharedView
{
    private const int Most = 8 * 1024 * 1024;
    private readonly Lock _gate = new();
    private readonly List<VideoSegment> _kept = [];
    private readonly TaskCompletionSource<(string ContentType, VideoSegment Init)> _start = New<(
        string,
        VideoSegment
    )>();
    private volatile TaskCompletionSource<bool> _bell = New<bool>();
    private volatile bool _isOver;
    private long _first;
    private int _size;

    public override bool IsOver => _isOver;

    /// <summary>What every player needs first; fails when the video cannot be had.</summary>
    public Task<(string ContentType, VideoSegment Init)> Start => _start.Task;

    public void Begin(string contentType, VideoSegment init) => _start.TrySetResult((contentType, init));

    public void Add(VideoSegment fragment)
    {
        lock (_gate)
        {
            _kept.Add(fragment);
            _size += fragment.Bytes.Length;
            while (_size > Most)
            {
                _size -= _kept[0].Bytes.Length;
                _kept.RemoveAt(0);
                _first++;
            }
        }

        Ring();
    }

    public void End(NvrException why)
    {
        _start.TrySetException(why);
        // Perhaps nobody waits for it any more.
        _ = _start.Task.Exception;
        _isOver = true;
        Ring();
    }

    /// <summary>The fragment after the last that was read; for who has read none, and who was too slow, the newest keyframe. Null when the video is over.</summary>
    public async ValueTask<(long Number, VideoSegment Fragment)?> NextAsync(
        long? last,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var (bell, isOver) = (_bell, _isOver);
            lock (_gate)
            {
                var at = last + 1 - _first ?? -1;
                if (at < 0)
                {
                    at = _kept.FindLastIndex(f => f.IsKeyframe);
                }

                if (at >= 0 && at < _kept.Count)
                {
                    return (_first + at, _kept[(int)at]);
                }
            }

            if (isOver)
            {
                return null;
            }

            await bell.Task.WaitAsync(cancellationToken);
        }
    }

    private static TaskCompletionSource<T> New<T>() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private void Ring() => Interlocked.Exchange(ref _bell, New<bool>()).TrySetResult(true);
}
