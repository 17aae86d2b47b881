using System.Buffers.Binary;
using System.Text;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>Fragmented MP4 as go2rtc writes it, without what only a decoder reads.</summary>
internal static class Mp4Boxes
{
    public const uint Keyframe = 0x2000000;

    /// <param name="scale">Units of time in a second.</param>
    public static byte[] Init(uint scale) =>
        [.. Box("ftyp"), .. Box("moov", Box("trak", Box("mdia", Box("mdhd", Numbers(0, 0, 0, scale, 0, 0)))))];

    /// <summary>A picture, which is shown at its number.</summary>
    public static byte[] Fragment(uint number, uint flags, int length = 3) =>
        [
            .. Box(
                "moof",
                [
                    .. Box("mfhd", Numbers(0, number)),
                    .. Box(
                        "traf",
                        [
                            .. Box("tfhd", Numbers(0x20038, 1, 100, 3, flags)),
                            .. Box("tfdt", Numbers(0x1000000, 0, number)),
                            .. Box("trun", Numbers(1, 1, 108)),
                        ]
                    ),
                ]
            ),
            .. Box("mdat", new byte[length]),
        ];

    public static byte[] Box(string kind, params byte[] content) =>
        [.. Numbers((uint)content.Length + 8), .. Encoding.ASCII.GetBytes(kind), .. content];

    private static byte[] Numbers(params uint[] numbers)
    {
        var bytes = new byte[numbers.Length * 4];
        foreach (var (i, number) in numbers.Index())
        {
            BinaryPrimitives.WriteUInt32BigEndian(bytes.AsSpan(i * 4), number);
        }

        return bytes;
    }
}
