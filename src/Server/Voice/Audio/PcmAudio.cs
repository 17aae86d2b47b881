using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Jarvis.Server.Voice;

/// <summary>Mono 16-bit PCM audio.</summary>
internal sealed record PcmAudio(short[] Samples, int Rate)
{
    /// <summary>The sample rate that microphones send.</summary>
    public const int MicrophoneRate = 16_000;

    /// <summary>The sample rate of synthesized speech sent to clients.</summary>
    public const int OutputRate = 24_000;
    private const int WavHeaderBytes = 44;

    public TimeSpan Length => TimeSpan.FromSeconds((double)Samples.Length / Rate);

    /// <summary>
    /// Parses a WAV file. Its length fields are not trusted, because programs that write to a pipe cannot fill them in.
    /// </summary>
    /// <exception cref="InvalidDataException">The data is not a 16-bit PCM WAV file.</exception>
    public static PcmAudio FromWav(ReadOnlySpan<byte> wav)
    {
        if (wav.Length < WavHeaderBytes || !wav.StartsWith("RIFF"u8) || !wav[8..].StartsWith("WAVE"u8))
        {
            throw new InvalidDataException("The data is not a WAV file.");
        }

        var rate = 0;
        var channels = 0;
        for (var remaining = wav[12..]; remaining.Length >= 8; )
        {
            var body = remaining[8..];
            var size = (int)Math.Min(BinaryPrimitives.ReadUInt32LittleEndian(remaining[4..]), (uint)body.Length);
            if (remaining.StartsWith("fmt "u8) && size >= 16)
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
                        "The WAV file must be 16-bit PCM, mono or stereo, with a sample rate of 8,000 to 48,000 Hz."
                    );
                }
            }
            else if (remaining.StartsWith("data"u8) && rate > 0)
            {
                var interleaved = MemoryMarshal.Cast<byte, short>(body[..(size & ~1)]);
                if (channels == 1)
                {
                    return new(interleaved.ToArray(), rate);
                }

                var firstChannel = new short[interleaved.Length / 2];
                for (var i = 0; i < firstChannel.Length; i++)
                {
                    firstChannel[i] = interleaved[2 * i];
                }

                return new(firstChannel, rate);
            }

            remaining = body[Math.Min(body.Length, size + (size & 1))..];
        }

        throw new InvalidDataException("The WAV file contains no audio.");
    }

    /// <summary>Encodes the audio as a WAV file.</summary>
    public byte[] ToWav()
    {
        var data = MemoryMarshal.AsBytes(Samples.AsSpan());
        var wav = new byte[WavHeaderBytes + data.Length];
        "RIFF"u8.CopyTo(wav);
        BinaryPrimitives.WriteInt32LittleEndian(wav.AsSpan(4), wav.Length - 8);
        "WAVEfmt "u8.CopyTo(wav.AsSpan(8));
        foreach (
            var (offset, value) in (ReadOnlySpan<(int, int)>)
                [(16, 16), (20, 0x0001_0001), (24, Rate), (28, 2 * Rate), (32, 0x0010_0002)]
        )
        {
            BinaryPrimitives.WriteInt32LittleEndian(wav.AsSpan(offset), value);
        }

        "data"u8.CopyTo(wav.AsSpan(36));
        BinaryPrimitives.WriteInt32LittleEndian(wav.AsSpan(40), data.Length);
        data.CopyTo(wav.AsSpan(WavHeaderBytes));
        return wav;
    }

    /// <summary>Returns the audio at another sample rate.</summary>
    public PcmAudio Resample(int rate) => new(new Resampler(Rate, rate).Process(Samples, isLast: true), rate);

    /// <summary>Concatenates chunks.</summary>
    /// <exception cref="InvalidDataException">There are no chunks.</exception>
    public static PcmAudio Concat(IReadOnlyList<PcmAudio> chunks) =>
        chunks.Count > 0
            ? new([.. chunks.SelectMany(p => p.Samples)], chunks[0].Rate)
            : throw new InvalidDataException("No audio was produced.");
}
