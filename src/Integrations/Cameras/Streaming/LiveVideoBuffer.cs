namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Buffers the last seconds of a camera's video, which each viewer reads at its own pace. A viewer that falls behind
/// skips to the newest keyframe, so slow viewers use no extra memory.
/// </summary>
internal sealed class LiveVideoBuffer : SharedStream
{
    private const int MaxBytes = 8 * 1024 * 1024;
    private readonly Lock _gate = new();
    private readonly List<VideoSegment> _fragments = [];
    private readonly TaskCompletionSource<(string ContentType, VideoSegment Init)> _start = CreateSignal<(
        string,
        VideoSegment
    )>();
    private volatile TaskCompletionSource<bool> _changed = CreateSignal<bool>();
    private volatile bool _hasEnded;
    private long _firstNumber;
    private int _size;

    public override bool HasEnded => _hasEnded;

    /// <summary>The content type and the initialization segment. Faults if the video is unavailable.</summary>
    public Task<(string ContentType, VideoSegment Init)> Start => _start.Task;

    public void Begin(string contentType, VideoSegment init) => _start.TrySetResult((contentType, init));

    public void Add(VideoSegment fragment)
    {
        lock (_gate)
        {
            _fragments.Add(fragment);
            _size += fragment.Bytes.Length;
            while (_size > MaxBytes)
            {
                _size -= _fragments[0].Bytes.Length;
                _fragments.RemoveAt(0);
                _firstNumber++;
            }
        }

        NotifyReaders();
    }

    public void End(NvrException error)
    {
        _start.TrySetException(error);
        // Observe the exception, in case nothing awaits the task.
        _ = _start.Task.Exception;
        _hasEnded = true;
        NotifyReaders();
    }

    /// <summary>
    /// Returns the fragment after the last one read, or the newest keyframe for a new or lagging reader. Returns null
    /// when the video has ended.
    /// </summary>
    public async ValueTask<(long Number, VideoSegment Fragment)?> NextAsync(
        long? last,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var changed = _changed;
            var hasEnded = _hasEnded;
            lock (_gate)
            {
                var index = last + 1 - _firstNumber ?? -1;
                if (index < 0)
                {
                    index = _fragments.FindLastIndex(f => f.IsKeyframe);
                }

                if (index >= 0 && index < _fragments.Count)
                {
                    return (_firstNumber + index, _fragments[(int)index]);
                }
            }

            if (hasEnded)
            {
                return null;
            }

            await changed.Task.WaitAsync(cancellationToken);
        }
    }

    private static TaskCompletionSource<T> CreateSignal<T>() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private void NotifyReaders() => Interlocked.Exchange(ref _changed, CreateSignal<bool>()).TrySetResult(true);
}
