using System.Buffers.Binary;

namespace Jarvis.Server.SmartHome;

/// <summary>A part of a live video that players take whole.</summary>
/// <param name="Bytes">As it came.</param>
/// <param name="IsInit">Tells of the tracks; comes first.</param>
/// <param name="IsKeyframe">Can be shown without those before it.</param>
internal readonly record struct VideoSegment(ReadOnlyMemory<byte> Bytes, bool IsInit, bool IsKeyframe);

/// <summary>Cuts fragmented MP4 as go2rtc writes it: the init segment, then a fragment for each picture.</summary>
internal static class FragmentedMp4
{
    private const int Header = 8;
    private const uint NotSync = 0x10000;

    /// <exception cref="InvalidDataException">It is something else, or does not end with a segment.</exception>
    public static IReadOnlyList<VideoSegment> Split(ReadOnlyMemory<byte> video)
    {
        List<VideoSegment> segments = [];
        var (start, isKeyframe) = (0, false);
        for (var at = 0; at < video.Length; )
        {
            var rest = video.Span[at..];
            var length = LengthOf(rest);
            var kind = rest[4..Header];
            at += length;
            if (kind.SequenceEqual("moof"u8))
            {
                isKeyframe = IsSync(rest[Header..length]);
            }

            var isInit = kind.SequenceEqual("moov"u8);
            if (!isInit && !kind.SequenceEqual("mdat"u8))
            {
                continue;
            }

            segments.Add(new(video[start..at], isInit, isKeyframe && !isInit));
            (start, isKeyframe) = (at, false);
        }

        return start == video.Length
            ? segments
            : throw new InvalidDataException("The video breaks off within a fragment.");
    }

    /// <summary>How many units of the video's time make a second, by its init segment.</summary>
    /// <exception cref="InvalidDataException">It does not say so.</exception>
    public static uint ScaleOf(ReadOnlySpan<byte> init)
    {
        var media = Find(Find(Find(Find(init, "moov"u8), "trak"u8), "mdia"u8), "mdhd"u8);
        return Read(media, media is [0, ..] ? 12 : 20, 4) is > 0 and var scale
            ? (uint)scale
            : throw new InvalidDataException("The video does not say how it counts its time.");
    }

    /// <summary>When a fragment is to be shown, in those units.</summary>
    /// <exception cref="InvalidDataException">It does not say so.</exception>
    public static long StartOf(ReadOnlySpan<byte> fragment)
    {
        var time = Find(Find(Find(fragment, "moof"u8), "traf"u8), "tfdt"u8);
        return (long)Read(time, 4, time is [0, ..] ? 4 : 8);
    }

    /// <summary>Whether a fragment's pictures, which share their flags, need none before them.</summary>
    private static bool IsSync(ReadOnlySpan<byte> moof)
    {
        var head = Find(Find(moof, "traf"u8), "tfhd"u8);
        var has = head.Length < Header ? 0 : BinaryPrimitives.ReadUInt32BigEndian(head);
        // What else may stand between the number of the track and the flags.
        var at =
            Header
            + ((has & 0x1) != 0 ? 8 : 0)
            + ((has & 0x2) != 0 ? 4 : 0)
            + ((has & 0x8) != 0 ? 4 : 0)
            + ((has & 0x10) != 0 ? 4 : 0);
        return (has & 0x20) != 0 && head.Length >= at + 4
            ? (BinaryPrimitives.ReadUInt32BigEndian(head[at..]) & NotSync) == 0
            : throw new InvalidDataException("A fragment of the video does not say whether it begins with a keyframe.");
    }

    private static ReadOnlySpan<byte> Find(ReadOnlySpan<byte> boxes, ReadOnlySpan<byte> kind)
    {
        while (true)
        {
            var length = LengthOf(boxes);
            if (boxes[4..Header].SequenceEqual(kind))
            {
                return boxes[Header..length];
            }

            boxes = boxes[length..];
        }
    }

    private static ulong Read(ReadOnlySpan<byte> box, int at, int length) =>
        box.Length < at + length ? throw new InvalidDataException("A box of the video is too short.")
        : length == 4 ? BinaryPrimitives.ReadUInt32BigEndian(box[at..])
        : BinaryPrimitives.ReadUInt64BigEndian(box[at..]);

    private static int LengthOf(ReadOnlySpan<byte> box) =>
        box.Length >= Header
        && BinaryPrimitives.ReadUInt32BigEndian(box) is var length and >= Header
        && length <= box.Length
            ? (int)length
            : throw new InvalidDataException("What comes is no fragmented MP4.");
}
