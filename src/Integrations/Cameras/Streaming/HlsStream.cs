using System.Globalization;
using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Cameras;

/// <summary>A segment of live video that starts with a keyframe.</summary>
internal sealed record HlsSegment(long Number, double Seconds, byte[] Bytes);

/// <summary>Buffers the latest segments of a camera's live video for HLS players.</summary>
internal sealed class HlsStream(TimeProvider time) : IDisposable
{
    [Limit("Video between two keyframes, before iOS 17.1")]
    private const int MaxSegmentBytes = 8 * 1024 * 1024;
    private const int MaxTotalBytes = 3 * MaxSegmentBytes;

    /// <summary>With only one segment, a player would stall after playing it.</summary>
    private const int MinSegmentsToStart = 2;

    /// <summary>
    /// A player starts three segments from the end, and the playlist must cover three target durations.
    /// </summary>
    private const int ListedSegments = 5;
    private const int MinListedTargetDurations = 3;

    /// <summary>Segments that have left the playlist are still fetched by players that loaded it earlier.</summary>
    private const int RetainedSegments = 2 * ListedSegments + 1;

    /// <summary>
    /// More frequent keyframes do not start a new segment. Two seconds, minus a margin for camera clock jitter.
    /// </summary>
    private const double MinSegmentSeconds = 1.9;

    [Limit("Time between two keyframes, before iOS 17.1")]
    private const double MaxSegmentSeconds = 20;

    /// <summary>
    /// Players make a request at least once per segment duration, and wait for the first two segments.
    /// </summary>
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds((MinSegmentsToStart + 1) * MaxSegmentSeconds);
    private readonly TimeoutSource _idle = new(IdleTimeout, time);
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile List<HlsSegment> _segments = [];

    /// <summary>
    /// The longest segment so far. It grows only if the camera sends keyframes less often than before.
    /// </summary>
    private double _targetDuration = MinSegmentSeconds;
    private long _listedFrom;

    /// <summary>
    /// The first sequence number. It is higher than those of all earlier streams, so that a player resumes after an
    /// interruption.
    /// </summary>
    public long FirstSequenceNumber { get; } = time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The initialization segment.</summary>
    public byte[] Init { get; private set; } = [];

    /// <summary>Cancelled when no player has made a request within the idle timeout.</summary>
    public CancellationToken IdleToken => _idle.Token;

    /// <summary>
    /// Completes when enough segments are buffered to start playback; faults if the video is unavailable.
    /// </summary>
    public Task Ready => _ready.Task;

    /// <summary>Resets the idle timeout. Returns false if it has already expired.</summary>
    public bool Renew()
    {
        _idle.Restart(IdleTimeout);
        return !_idle.IsCancellationRequested;
    }

    public HlsSegment? Find(long number) => _segments.FirstOrDefault(s => s.Number == number);

    /// <exception cref="InvalidDataException">The video has no timestamps or no keyframes.</exception>
    public async Task ReadAsync(IAsyncEnumerable<(string ContentType, VideoSegment Part)> video)
    {
        var segment = new MemoryStream();
        var timescale = 0u;
        var start = 0L;
        await foreach (var (_, part) in video)
        {
            if (part.IsInit)
            {
                (Init, timescale) = (part.Bytes.ToArray(), FragmentedMp4.GetTimescale(part.Bytes.Span));
                continue;
            }

            if (part.IsKeyframe)
            {
                var keyframeTime = FragmentedMp4.GetStartTime(part.Bytes.Span);
                var seconds = (double)(keyframeTime - start) / timescale;
                if (segment.Length > 0 && seconds is < 0 or > MaxSegmentSeconds)
                {
                    throw new InvalidDataException(
                        $"The video has had no keyframe for {MaxSegmentSeconds} seconds, or its timestamps jumped."
                    );
                }

                if (segment.Length == 0 || seconds >= MinSegmentSeconds)
                {
                    if (segment.Length > 0)
                    {
                        Add(segment.ToArray(), seconds);
                    }

                    segment.SetLength(0);
                    start = keyframeTime;
                }
            }

            segment.Write(part.Bytes.Span);
            if (segment.Length > MaxSegmentBytes)
            {
                throw new InvalidDataException(
                    $"The video has more than {MaxSegmentBytes >> 20} MiB between two keyframes."
                );
            }
        }
    }

    public void Fail(NvrException error)
    {
        _ready.TrySetException(error);
        // Observe the exception, in case nothing awaits the task.
        _ = _ready.Task.Exception;
    }

    /// <summary>
    /// Builds the RFC 8216 playlist from the URL of the initialization segment and a function that maps sequence
    /// numbers to URLs.
    /// </summary>
    public string BuildPlaylist(string initUrl, Func<long, string> getSegmentUrl)
    {
        var segments = _segments;
        var from = _listedFrom;
        var listed = segments.FindAll(s => s.Number >= from);
        var text = new StringBuilder("#EXTM3U\n#EXT-X-VERSION:7\n#EXT-X-INDEPENDENT-SEGMENTS\n");
        text.Append(
            CultureInfo.InvariantCulture,
            $"#EXT-X-TARGETDURATION:{Math.Round(_targetDuration, MidpointRounding.AwayFromZero)}\n#EXT-X-MEDIA-SEQUENCE:{listed[0].Number}\n"
        );
        // A new stream restarts its timestamps, which players must treat as a discontinuity.
        text.Append(
            CultureInfo.InvariantCulture,
            $"#EXT-X-DISCONTINUITY-SEQUENCE:{FirstSequenceNumber}\n#EXT-X-MAP:URI=\"{initUrl}\"\n"
        );
        foreach (var (number, seconds, _) in listed)
        {
            text.Append(CultureInfo.InvariantCulture, $"#EXTINF:{seconds:0.000},\n{getSegmentUrl(number)}\n");
        }

        return text.ToString();
    }

    public void Dispose() => _idle.Dispose();

    private void Add(byte[] bytes, double seconds)
    {
        List<HlsSegment> segments =
        [
            .. _segments,
            new(_segments.Count == 0 ? FirstSequenceNumber : _segments[^1].Number + 1, seconds, bytes),
        ];
        _targetDuration = Math.Max(_targetDuration, seconds);
        segments = TakeNewest(segments, RetainedSegments, 2 * MinListedTargetDurations);
        while (segments.Sum(s => (long)s.Bytes.Length) > MaxTotalBytes)
        {
            segments.RemoveAt(0);
        }

        // A segment that has left the playlist must never reappear in it.
        _listedFrom = Math.Max(_listedFrom, TakeNewest(segments, ListedSegments, MinListedTargetDurations)[0].Number);
        _segments = segments;
        if (segments.Count >= MinSegmentsToStart)
        {
            _ready.TrySetResult();
        }
    }

    /// <summary>
    /// Returns the newest segments: the given count, or more if needed to cover the given number of target durations.
    /// </summary>
    private List<HlsSegment> TakeNewest(List<HlsSegment> all, int count, int targetDurations)
    {
        var from = Math.Max(0, all.Count - count);
        for (
            var seconds = all.Skip(from).Sum(s => s.Seconds);
            from > 0 && seconds < targetDurations * _targetDuration;
            seconds += all[from].Seconds
        )
        {
            from--;
        }

        return all[from..];
    }
}
