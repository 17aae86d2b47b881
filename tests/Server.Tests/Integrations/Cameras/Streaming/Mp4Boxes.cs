using System.Buffers.Binary;
using System.Text;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>Builds fragmented MP4 like go2rtc's, without the parts that only a decoder needs.</summary>
internal static class Mp4Boxes
{
    public const uint Keyframe = 0x2000000;

    /// <param name="timescale">Time units per second.</param>
    public static byte[] Init(uint timescale) =>
        [.. Box("ftyp"), .. Box("moov", Box("trak", Box("mdia", Box("mdhd", Numbers(0, 0, 0, timescale, 0, 0)))))];

    /// <summary>A one-frame fragment whose timestamp is its number.</summary>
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
