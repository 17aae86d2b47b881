using System.Buffers.Binary;

namespace Jarvis.Integrations.Cameras;

/// <summary>A self-contained segment of a live video.</summary>
/// <param name="Bytes">The unmodified data.</param>
/// <param name="IsInit">True for the initialization segment, which describes the tracks and comes first.</param>
/// <param name="IsKeyframe">True if the segment can be decoded without earlier ones.</param>
internal readonly record struct VideoSegment(ReadOnlyMemory<byte> Bytes, bool IsInit, bool IsKeyframe);

/// <summary>
/// Splits fragmented MP4 as written by go2rtc: an initialization segment, then one fragment per frame.
/// </summary>
internal static class FragmentedMp4
{
    private const int HeaderLength = 8;
    private const uint NonSyncSampleFlag = 0x10000;

    /// <exception cref="InvalidDataException">
    /// The data is not fragmented MP4, or does not end at a segment boundary.
    /// </exception>
    public static IReadOnlyList<VideoSegment> Split(ReadOnlyMemory<byte> video)
    {
        List<VideoSegment> segments = [];
        var start = 0;
        var isKeyframe = false;
        for (var offset = 0; offset < video.Length; )
        {
            var rest = video.Span[offset..];
            var length = GetBoxLength(rest);
            var boxType = rest[4..HeaderLength];
            offset += length;
            if (boxType.SequenceEqual("moof"u8))
            {
                isKeyframe = IsSync(rest[HeaderLength..length]);
            }

            var isInit = boxType.SequenceEqual("moov"u8);
            if (!isInit && !boxType.SequenceEqual("mdat"u8))
            {
                continue;
            }

            segments.Add(new(video[start..offset], isInit, isKeyframe && !isInit));
            start = offset;
            isKeyframe = false;
        }

        return start == video.Length
            ? segments
            : throw new InvalidDataException("The video ends in the middle of a fragment.");
    }

    /// <summary>Returns the timescale (time units per second) from the initialization segment.</summary>
    /// <exception cref="InvalidDataException">The timescale is missing.</exception>
    public static uint GetTimescale(ReadOnlySpan<byte> init)
    {
        var media = FindBox(FindBox(FindBox(FindBox(init, "moov"u8), "trak"u8), "mdia"u8), "mdhd"u8);
        return ReadUnsigned(media, media is [0, ..] ? 12 : 20, 4) is > 0 and var scale
            ? (uint)scale
            : throw new InvalidDataException("The video has no timescale.");
    }

    /// <summary>Returns a fragment's start time in timescale units.</summary>
    /// <exception cref="InvalidDataException">The start time is missing.</exception>
    public static long GetStartTime(ReadOnlySpan<byte> fragment)
    {
        var time = FindBox(FindBox(FindBox(fragment, "moof"u8), "traf"u8), "tfdt"u8);
        return (long)ReadUnsigned(time, 4, time is [0, ..] ? 4 : 8);
    }

    /// <summary>Whether the fragment's default sample flags mark its frames as keyframes.</summary>
    private static bool IsSync(ReadOnlySpan<byte> moof)
    {
        var header = FindBox(FindBox(moof, "traf"u8), "tfhd"u8);
        var flags = header.Length < HeaderLength ? 0 : BinaryPrimitives.ReadUInt32BigEndian(header);
        // Skip the optional fields between the track ID and the default sample flags.
        var offset =
            HeaderLength
            + ((flags & 0x1) != 0 ? 8 : 0)
            + ((flags & 0x2) != 0 ? 4 : 0)
            + ((flags & 0x8) != 0 ? 4 : 0)
            + ((flags & 0x10) != 0 ? 4 : 0);
        return (flags & 0x20) != 0 && header.Length >= offset + 4
            ? (BinaryPrimitives.ReadUInt32BigEndian(header[offset..]) & NonSyncSampleFlag) == 0
            : throw new InvalidDataException("A video fragment has no keyframe flag.");
    }

    private static ReadOnlySpan<byte> FindBox(ReadOnlySpan<byte> boxes, ReadOnlySpan<byte> boxType)
    {
        while (true)
        {
            var length = GetBoxLength(boxes);
            if (boxes[4..HeaderLength].SequenceEqual(boxType))
            {
                return boxes[HeaderLength..length];
            }

            boxes = boxes[length..];
        }
    }

    private static ulong ReadUnsigned(ReadOnlySpan<byte> box, int offset, int length)
    {
        if (box.Length < offset + length)
        {
            throw new InvalidDataException("An MP4 box in the video is too short.");
        }

        return length == 4
            ? BinaryPrimitives.ReadUInt32BigEndian(box[offset..])
            : BinaryPrimitives.ReadUInt64BigEndian(box[offset..]);
    }

    private static int GetBoxLength(ReadOnlySpan<byte> box) =>
        box.Length >= HeaderLength
        && BinaryPrimitives.ReadUInt32BigEndian(box) is var length and >= HeaderLength
        && length <= box.Length
            ? (int)length
            : throw new InvalidDataException("The video is not fragmented MP4.");
}
