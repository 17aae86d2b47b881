using System.Buffers.Binary;
using System.Text;

namespace Jarvis.Simulator.Nvr;

/// <summary>Puts pictures of H.264 into MP4s that browsers play: whole ones, or fragments while they are made.</summary>
internal static class Mp4
{
    private const int Scale = 1000;
    private const int LengthOfMoof = 100;
    private static readonly uint[] Matrix = [0x10000, 0, 0, 0, 0x10000, 0, 0, 0, 0x40000000];

    /// <summary>All of them, of which the first alone is a keyframe.</summary>
    public static byte[] Whole(H264Encoder encoder, IReadOnlyList<byte[]> pictures, int perSecond)
    {
        var kind = Box("ftyp", Encoding.ASCII.GetBytes("isom\0\0\u0002\0isomiso2avc1mp41"));
        var start = (uint)(kind.Length + Index(0).Length + 8);
        var file = new MemoryStream();
        file.Write([.. kind, .. Index(start), .. Numbers((uint)pictures.Sum(p => p.Length) + 8), .. "mdat"u8]);
        foreach (var picture in pictures)
        {
            file.Write(picture);
        }

        return file.ToArray();

        byte[] Index(uint offset)
        {
            var (count, each) = ((uint)pictures.Count, (uint)(Scale / perSecond));
            byte[] table =
            [
                .. Box("stts", Numbers(0, 1, count, each)),
                .. Box("stss", Numbers(0, 1, 1)),
                .. Box("stsc", Numbers(0, 1, 1, count, 1)),
                .. Box("stsz", Numbers([0, 0, count, .. pictures.Select(p => (uint)p.Length)])),
                .. Box("stco", Numbers(0, 1, offset)),
            ];
            return Movie(encoder, count * each, table, []);
        }
    }

    /// <summary>What comes before the fragments.</summary>
    public static byte[] Init(H264Encoder encoder)
    {
        byte[] none =
        [
            .. Box("stts", Numbers(0, 0)),
            .. Box("stsc", Numbers(0, 0)),
            .. Box("stsz", Numbers(0, 0, 0)),
            .. Box("stco", Numbers(0, 0)),
        ];
        return
        [
            .. Box("ftyp", Encoding.ASCII.GetBytes("iso5\0\0\u0002\0iso5iso6mp41")),
            .. Movie(encoder, 0, none, Box("mvex", Box("trex", Numbers(0, 1, 1, 0, 0, 0)))),
        ];
    }

    /// <summary>One picture, counted from zero.</summary>
    public static byte[] Fragment(byte[] picture, bool isKeyframe, uint number, int perSecond)
    {
        var (size, each) = ((uint)picture.Length, (uint)(Scale / perSecond));
        byte[] track =
        [
            .. Box("tfhd", Numbers(0x20038, 1, each, size, isKeyframe ? 0x2000000u : 0x1010000)),
            .. Box("tfdt", Numbers(0x1000000, 0, number * each)),
            .. Box("trun", Numbers(1, 1, LengthOfMoof + 8)),
        ];
        return
        [
            .. Box("moof", [.. Box("mfhd", Numbers(0, number + 1)), .. Box("traf", track)]),
            .. Box("mdat", picture),
        ];
    }

    public static byte[] Numbers(params ReadOnlySpan<uint> numbers)
    {
        var bytes = new byte[numbers.Length * 4];
        for (var i = 0; i < numbers.Length; i++)
        {
            BinaryPrimitives.WriteUInt32BigEndian(bytes.AsSpan(i * 4), numbers[i]);
        }

        return bytes;
    }

    private static byte[] Movie(H264Encoder encoder, uint length, byte[] table, byte[] more)
    {
        var (width, height) = ((uint)encoder.Width, (uint)encoder.Height);
        byte[] entry =
        [
            .. Numbers(0, 1, 0, 0, 0, 0, (width << 16) | height, 0x480000, 0x480000, 0),
            0,
            1,
            .. new byte[32],
            0,
            24,
            0xFF,
            0xFF,
            .. Box("avcC", encoder.Configuration),
        ];
        byte[] media =
        [
            .. Box("mdhd", Numbers(0, 0, 0, Scale, length, 0x55C40000)),
            .. Box("hdlr", [.. Numbers(0, 0), .. "vide"u8, .. new byte[13]]),
            .. Box(
                "minf",
                [
                    .. Box("vmhd", Numbers(1, 0, 0)),
                    .. Box("dinf", Box("dref", [.. Numbers(0, 1), .. Box("url ", Numbers(1))])),
                    .. Box("stbl", [.. Box("stsd", [.. Numbers(0, 1), .. Box("avc1", entry)]), .. table]),
                ]
            ),
        ];
        byte[] track =
        [
            .. Box("tkhd", Numbers([3, 0, 0, 1, 0, length, 0, 0, 0, 0, .. Matrix, width << 16, height << 16])),
            .. Box("mdia", media),
        ];
        return Box(
            "moov",
            [
                .. Box(
                    "mvhd",
                    Numbers([0, 0, 0, Scale, length, 0x10000, 0x1000000, 0, 0, .. Matrix, 0, 0, 0, 0, 0, 0, 2])
                ),
                .. Box("trak", track),
                .. more,
            ]
        );
    }

    private static byte[] Box(string kind, byte[] content) =>
        [.. Numbers((uint)content.Length + 8), .. Encoding.ASCII.GetBytes(kind), .. content];
}
