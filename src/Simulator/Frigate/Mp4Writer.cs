using System.Buffers.Binary;
using System.Text;

namespace Jarvis.Simulator.Frigate;

/// <summary>
/// Packs H.264 frames into MP4 that browsers can play, either as a complete file or as live fragments.
/// </summary>
internal static class Mp4Writer
{
    private const int Timescale = 1000;
    private const int MoofLength = 100;
    private static readonly uint[] Matrix = [0x10000, 0, 0, 0, 0x10000, 0, 0, 0, 0x40000000];

    /// <summary>Creates a complete file. Only the first frame is a keyframe.</summary>
    public static byte[] CreateFile(H264Encoder encoder, IReadOnlyList<byte[]> frames, int frameRate)
    {
        var fileType = Box("ftyp", Encoding.ASCII.GetBytes("isom\0\0\u0002\0isomiso2avc1mp41"));
        var start = (uint)(fileType.Length + CreateMoov(0).Length + 8);
        var file = new MemoryStream();
        file.Write([
            .. fileType,
            .. CreateMoov(start),
            .. UInt32Fields((uint)frames.Sum(p => p.Length) + 8),
            .. "mdat"u8,
        ]);
        foreach (var frame in frames)
        {
            file.Write(frame);
        }

        return file.ToArray();

        byte[] CreateMoov(uint offset)
        {
            var count = (uint)frames.Count;
            var frameDuration = (uint)(Timescale / frameRate);
            byte[] sampleTables =
            [
                .. Box("stts", UInt32Fields(0, 1, count, frameDuration)),
                .. Box("stss", UInt32Fields(0, 1, 1)),
                .. Box("stsc", UInt32Fields(0, 1, 1, count, 1)),
                .. Box("stsz", UInt32Fields([0, 0, count, .. frames.Select(p => (uint)p.Length)])),
                .. Box("stco", UInt32Fields(0, 1, offset)),
            ];
            return CreateMovieBox(encoder, count * frameDuration, sampleTables, []);
        }
    }

    /// <summary>Creates the initialization segment that precedes the fragments.</summary>
    public static byte[] CreateInitSegment(H264Encoder encoder)
    {
        byte[] emptyTables =
        [
            .. Box("stts", UInt32Fields(0, 0)),
            .. Box("stsc", UInt32Fields(0, 0)),
            .. Box("stsz", UInt32Fields(0, 0, 0)),
            .. Box("stco", UInt32Fields(0, 0)),
        ];
        return
        [
            .. Box("ftyp", Encoding.ASCII.GetBytes("iso5\0\0\u0002\0iso5iso6mp41")),
            .. CreateMovieBox(encoder, 0, emptyTables, Box("mvex", Box("trex", UInt32Fields(0, 1, 1, 0, 0, 0)))),
        ];
    }

    /// <summary>Creates a fragment with one frame. Frame numbers start at zero.</summary>
    public static byte[] CreateFragment(byte[] frame, bool isKeyframe, uint number, int frameRate)
    {
        var size = (uint)frame.Length;
        var frameDuration = (uint)(Timescale / frameRate);
        byte[] track =
        [
            .. Box("tfhd", UInt32Fields(0x20038, 1, frameDuration, size, isKeyframe ? 0x2000000u : 0x1010000)),
            .. Box("tfdt", UInt32Fields(0x1000000, 0, number * frameDuration)),
            .. Box("trun", UInt32Fields(1, 1, MoofLength + 8)),
        ];
        return
        [
            .. Box("moof", [.. Box("mfhd", UInt32Fields(0, number + 1)), .. Box("traf", track)]),
            .. Box("mdat", frame),
        ];
    }

    public static byte[] UInt32Fields(params ReadOnlySpan<uint> numbers)
    {
        var bytes = new byte[numbers.Length * 4];
        for (var i = 0; i < numbers.Length; i++)
        {
            BinaryPrimitives.WriteUInt32BigEndian(bytes.AsSpan(i * 4), numbers[i]);
        }

        return bytes;
    }

    private static byte[] CreateMovieBox(H264Encoder encoder, uint duration, byte[] sampleTables, byte[] extraBoxes)
    {
        var width = (uint)encoder.Width;
        var height = (uint)encoder.Height;
        byte[] entry =
        [
            .. UInt32Fields(0, 1, 0, 0, 0, 0, (width << 16) | height, 0x480000, 0x480000, 0),
            0,
            1,
            .. new byte[32],
            0,
            24,
            0xFF,
            0xFF,
            .. Box("avcC", encoder.DecoderConfiguration),
        ];
        byte[] media =
        [
            .. Box("mdhd", UInt32Fields(0, 0, 0, Timescale, duration, 0x55C40000)),
            .. Box("hdlr", [.. UInt32Fields(0, 0), .. "vide"u8, .. new byte[13]]),
            .. Box(
                "minf",
                [
                    .. Box("vmhd", UInt32Fields(1, 0, 0)),
                    .. Box("dinf", Box("dref", [.. UInt32Fields(0, 1), .. Box("url ", UInt32Fields(1))])),
                    .. Box("stbl", [.. Box("stsd", [.. UInt32Fields(0, 1), .. Box("avc1", entry)]), .. sampleTables]),
                ]
            ),
        ];
        byte[] track =
        [
            .. Box("tkhd", UInt32Fields([3, 0, 0, 1, 0, duration, 0, 0, 0, 0, .. Matrix, width << 16, height << 16])),
            .. Box("mdia", media),
        ];
        return Box(
            "moov",
            [
                .. Box(
                    "mvhd",
                    UInt32Fields([
                        0,
                        0,
                        0,
                        Timescale,
                        duration,
                        0x10000,
                        0x1000000,
                        0,
                        0,
                        .. Matrix,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        2,
                    ])
                ),
                .. Box("trak", track),
                .. extraBoxes,
            ]
        );
    }

    private static byte[] Box(string boxType, byte[] content) =>
        [.. UInt32Fields((uint)content.Length + 8), .. Encoding.ASCII.GetBytes(boxType), .. content];
}
