using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Jarvis.Server.Voice;

/// <summary>Sound in 16-bit samples of one channel.</summary>
internal sealed record Sound(short[] Samples, int Rate)
{
    /// <summary>Samples a second that microphones send.</summary>
    public const int Microphone = 16_000;

    /// <summary>Samples a second of what is spoken to people.</summary>
    public const int Speech = 24_000;
    private const int Header = 44;

    public TimeSpan Length => TimeSpan.FromSeconds((double)Samples.Length / Rate);

    /// <summary>Reads a WAV file; the lengths in it are not believed, for programs that write to a pipe do not know them.</summary>
    /// <exception cref="InvalidDataException">It is none, or not 16-bit PCM.</exception>
    public static Sound Read(ReadOnlySpan<byte> wav)
    {
        if (wav.Length < Header || !wav.StartsWith("RIFF"u8) || !wav[8..].StartsWith("WAVE"u8))
        {
            throw new InvalidDataException("This is no WAV file.");
        }

        var (rate, channels) = (0, 0);
        for (var left = wav[12..]; left.Length >= 8; )
        {
            var body = left[8..];
            var size = (int)Math.Min(BinaryPrimitives.ReadUInt32LittleEndian(left[4..]), (uint)body.Length);
            if (left.StartsWith("fmt "u8) && size >= 16)
            {
                (rate, channels) = (
                    BinaryPrimitives.ReadInt32LittleEndian(body[4..]),
                    BinaryPrimitives.ReadInt16LittleEndian(body[2..])
                );
                if (
                    BinaryPrimitives.ReadInt16LittleEndian(body[14..]) != 16
                    || channels is not (1 or 2)
                    || rate is < 8_000 or > 48_000
                )
                {
                    throw new InvalidDataException(
                        "The WAV file must be 16-bit PCM of one or two channels, with 8,000 to 48,000 samples a second."
                    );
                }
            }
            else if (left.StartsWith("data"u8) && rate > 0)
            {
                var all = MemoryMarshal.Cast<byte, short>(body[..(size & ~1)]);
                if (channels == 1)
                {
                    return new(all.ToArray(), rate);
                }

                var first = new short[all.Length / 2];
                for (var i = 0; i < first.Length; i++)
                {
                    first[i] = all[2 * i];
                }

                return new(first, rate);
            }

            left = body[Math.Min(body.Length, size + (size & 1))..];
        }

        throw new InvalidDataException("The WAV file holds no sound.");
    }

    /// <summary>As a WAV file.</summary>
    public byte[] ToWav()
    {
        var data = MemoryMarshal.AsBytes(Samples.AsSpan());
        var wav = new byte[Header + data.Length];
        "RIFF"u8.CopyTo(wav);
        BinaryPrimitives.WriteInt32LittleEndian(wav.AsSpan(4), wav.Length - 8);
        "WAVEfmt "u8.CopyTo(wav.AsSpan(8));
        foreach (
            var (at, value) in (ReadOnlySpan<(int, int)>)
                [(16, 16), (20, 0x0001_0001), (24, Rate), (28, 2 * Rate), (32, 0x0010_0002)]
        )
        {
            BinaryPrimitives.WriteInt32LittleEndian(wav.AsSpan(at), value);
        }

        "data"u8.CopyTo(wav.AsSpan(36));
        BinaryPrimitives.WriteInt32LittleEndian(wav.AsSpan(40), data.Length);
        data.CopyTo(wav.AsSpan(Header));
        return wav;
    }

    /// <summary>The same with another number of samples a second.</summary>
    public Sound At(int rate) => new(new Resampler(Rate, rate).Next(Samples, last: true), rate);

    /// <summary>What came in parts, as one.</summary>
    /// <exception cref="InvalidDataException">Nothing came.</exception>
    public static Sound Of(IReadOnlyList<Sound> parts) =>
        parts.Count > 0
            ? new([.. parts.SelectMany(p => p.Samples)], parts[0].Rate)
            : throw new InvalidDataException("There is no sound.");
}
