using System.Buffers.Binary;
using System.Collections.Frozen;
using System.IO.Compression;

namespace Jarvis.Simulator.Frigate;

/// <summary>The stored pictures and videos of the simulated cameras, from the <c>Recordings</c> folder.</summary>
internal static class CameraRecordings
{
    public const int FrameRate = 10;
    private const int Timescale = 1000;

    /// <summary>The positions of two fields in the <c>moof</c> box of each stored fragment.</summary>
    private const int SequenceNumberOffset = 20;
    private const int StartTimeOffset = 72;

    private const string ResourcePrefix = "recordings/";

    private static readonly Lazy<FrozenDictionary<string, byte[]>> Files = new(ReadAll);

    /// <summary>The one clip that every detection has.</summary>
    public static byte[] Clip => Find("clip.mp4.gz")!;

    /// <summary>Returns the camera's view with the object, or without it if there is no such picture.</summary>
    public static byte[] GetPicture(string camera, string? label) =>
        Find($"{camera}-{label}.jpg") ?? Find($"{camera}.jpg")!;

    public static byte[] GetThumbnail(string camera, string label) =>
        Find($"{camera}-{label}-thumbnail.jpg") ?? GetPicture(camera, label);

    /// <summary>
    /// Returns the initialization segment of the camera's video, and then one fragment per frame without end. The stored
    /// frames repeat, and only the first of them is a keyframe.
    /// </summary>
    public static IEnumerable<byte[]> LoopVideo(string camera)
    {
        var segments = SplitSegments(Find($"{camera}.mp4.gz")!);
        yield return segments[0].ToArray();
        var frames = segments[1..];
        for (var number = 0; ; number++)
        {
            var fragment = frames[number % frames.Count].ToArray();
            BinaryPrimitives.WriteInt32BigEndian(fragment.AsSpan(SequenceNumberOffset), number + 1);
            BinaryPrimitives.WriteInt64BigEndian(
                fragment.AsSpan(StartTimeOffset),
                (long)number * Timescale / FrameRate
            );
            yield return fragment;
        }
    }

    /// <summary>Each segment has two boxes: <c>ftyp</c> and <c>moov</c>, or <c>moof</c> and <c>mdat</c>.</summary>
    private static List<ReadOnlyMemory<byte>> SplitSegments(ReadOnlyMemory<byte> video)
    {
        List<ReadOnlyMemory<byte>> segments = [];
        while (!video.IsEmpty)
        {
            var firstBox = BinaryPrimitives.ReadInt32BigEndian(video.Span);
            var length = firstBox + BinaryPrimitives.ReadInt32BigEndian(video.Span[firstBox..]);
            segments.Add(video[..length]);
            video = video[length..];
        }

        return segments;
    }

    private static byte[]? Find(string name) => Files.Value.GetValueOrDefault(ResourcePrefix + name);

    private static FrozenDictionary<string, byte[]> ReadAll() =>
        typeof(CameraRecordings)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(ResourcePrefix, StringComparison.Ordinal))
            .ToFrozenDictionary(name => name, Read, StringComparer.Ordinal);

    private static byte[] Read(string name)
    {
        var stored = typeof(CameraRecordings).Assembly.GetManifestResourceStream(name)!;
        using var content = name.EndsWith(".gz", StringComparison.Ordinal)
            ? new GZipStream(stored, CompressionMode.Decompress)
            : stored;
        using var bytes = new MemoryStream();
        content.CopyTo(bytes);
        return bytes.ToArray();
    }
}
