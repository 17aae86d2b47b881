using System.Globalization;
using System.Text;

namespace Jarvis.Server.SmartHome;

/// <summary>A part of a live video that begins with a keyframe.</summary>
internal sealed record HlsSegment(long Number, double Seconds, byte[] Bytes);

/// <summary>The last segments of a camera's live video, for players that fetch them one by one.</summary>
internal sealed class HlsStream(TimeProvider time) : IDisposable
{
    private const int Largest = 8 * 1024 * 1024;
    private const int Most = 3 * Largest;

    /// <summary>With one alone a player would halt after it.</summary>
    private const int Least = 2;

    /// <summary>A player begins three segments before the end, and that many of the longest have to be listed.</summary>
    private const int Listed = 5;
    private const int LongestListed = 3;

    /// <summary>What is listed no more is still fetched by who read the list before.</summary>
    private const int Kept = 2 * Listed + 1;

    /// <summary>Keyframes that come more often do not begin a new one: two seconds, less what a camera's clock wavers.</summary>
    private const double Shortest = 1.9;
    private const double Longest = 20;

    /// <summary>Players ask at least once in the length of a segment, and wait for the first two.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds((Least + 1) * Longest);
    private readonly CancellationTokenSource _unwanted = new(Patience, time);
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile List<HlsSegment> _kept = [];

    /// <summary>Of all segments until now: only a camera that sends keyframes more seldom than before lets it grow.</summary>
    private double _longest = Shortest;
    private long _listedFrom;

    /// <summary>Counts the segments on from here: above all that were counted before, so that a player goes on with the video after it broke off.</summary>
    public long First { get; } = time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>What a player needs before any segment.</summary>
    public byte[] Init { get; private set; } = [];

    /// <summary>Fires when nobody has asked for a while.</summary>
    public CancellationToken Unwanted => _unwanted.Token;

    /// <summary>Completes when there is enough to begin with; fails when the video cannot be had.</summary>
    public Task Begun => _begun.Task;

    /// <summary>Goes on for a while more; false when it is too late for that.</summary>
    public bool Renew()
    {
        _unwanted.CancelAfter(Patience);
        return !_unwanted.IsCancellationRequested;
    }

    public HlsSegment? Find(long number) => _kept.FirstOrDefault(s => s.Number == number);

    /// <exception cref="InvalidDataException">The video does not say when it shows what, or has no keyframes.</exception>
    public async Task ReadAsync(IAsyncEnumerable<(string ContentType, VideoSegment Part)> video)
    {
        var (segment, scale, start) = (new MemoryStream(), 0u, 0L);
        await foreach (var (_, part) in video)
        {
            if (part.IsInit)
            {
                (Init, scale) = (part.Bytes.ToArray(), FragmentedMp4.ScaleOf(part.Bytes.Span));
                continue;
            }

            if (part.IsKeyframe)
            {
                var now = FragmentedMp4.StartOf(part.Bytes.Span);
                var seconds = (double)(now - start) / scale;
                if (segment.Length > 0 && seconds is < 0 or > Longest)
                {
                    throw new InvalidDataException(
                        $"The video has no keyframe for {Longest} seconds, or its clock jumps."
                    );
                }

                if (segment.Length == 0 || seconds >= Shortest)
                {
                    if (segment.Length > 0)
                    {
                        Add(segment.ToArray(), seconds);
                    }

                    segment.SetLength(0);
                    start = now;
                }
            }

            segment.Write(part.Bytes.Span);
            if (segment.Length > Largest)
            {
                throw new InvalidDataException(
                    $"Between two keyframes of the video there are more than {Largest >> 20} MiB."
                );
            }
        }
    }

    public void End(NvrException why)
    {
        _begun.TrySetException(why);
        // Perhaps nobody waits for it any more.
        _ = _begun.Task.Exception;
    }

    /// <summary>The playlist as RFC 8216 wants it, with the addresses that are given for the init segment and, by number, for the others.</summary>
    public string List(string init, Func<long, string> address)
    {
        var (kept, from) = (_kept, _listedFrom);
        var listed = kept.FindAll(s => s.Number >= from);
        var text = new StringBuilder("#EXTM3U\n#EXT-X-VERSION:7\n#EXT-X-INDEPENDENT-SEGMENTS\n");
        text.Append(
            CultureInfo.InvariantCulture,
            $"#EXT-X-TARGETDURATION:{Math.Round(_longest, MidpointRounding.AwayFromZero)}\n#EXT-X-MEDIA-SEQUENCE:{listed[0].Number}\n"
        );
        // Another video, of which a player has seen nothing yet, counts its time anew.
        text.Append(
            CultureInfo.InvariantCulture,
            $"#EXT-X-DISCONTINUITY-SEQUENCE:{First}\n#EXT-X-MAP:URI=\"{init}\"\n"
        );
        foreach (var (number, seconds, _) in listed)
        {
            text.Append(CultureInfo.InvariantCulture, $"#EXTINF:{seconds:0.000},\n{address(number)}\n");
        }

        return text.ToString();
    }

    public void Dispose() => _unwanted.Dispose();

    private void Add(byte[] bytes, double seconds)
    {
        List<HlsSegment> kept = [.. _kept, new(_kept.Count == 0 ? First : _kept[^1].Number + 1, seconds, bytes)];
        _longest = Math.Max(_longest, seconds);
        kept = Last(kept, Kept, 2 * LongestListed);
        while (kept.Sum(s => (long)s.Bytes.Length) > Most)
        {
            kept.RemoveAt(0);
        }

        // What was listed no more never is again.
        _listedFrom = Math.Max(_listedFrom, Last(kept, Listed, LongestListed)[0].Number);
        _kept = kept;
        if (kept.Count >= Least)
        {
            _begun.TrySetResult();
        }
    }

    /// <summary>The last segments: so many, and more where those are shorter together than some of the longest.</summary>
    private List<HlsSegment> Last(List<HlsSegment> all, int count, int longest)
    {
        var from = Math.Max(0, all.Count - count);
        for (
            var seconds = all.Skip(from).Sum(s => s.Seconds);
            from > 0 && seconds < longest * _longest;
            seconds += all[from].Seconds
        )
        {
            from--;
        }

        return all[from..];
    }
}
