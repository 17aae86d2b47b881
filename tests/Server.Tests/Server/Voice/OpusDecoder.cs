using System.Runtime.InteropServices;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>Decodes Opus, as a browser does.</summary>
internal sealed class OpusDecoder : IDisposable
{
    private const string Library = "libopus.so.0";
    private readonly nint _decoder = opus_decoder_create(PcmAudio.OutputRate, 1, out _);

    public short[] Decode(byte[] packet)
    {
        var samples = new short[OpusEncoder.FrameSamples];
        Assert.Equal(
            OpusEncoder.FrameSamples,
            opus_decode(_decoder, packet, packet.Length, samples, samples.Length, 0)
        );
        return samples;
    }

    public void Dispose() => opus_decoder_destroy(_decoder);

    [DllImport(Library)]
    private static extern nint opus_decoder_create(int rate, int channels, out int error);

    [DllImport(Library)]
    private static extern void opus_decoder_destroy(nint decoder);

    [DllImport(Library)]
    private static extern int opus_decode(
        nint decoder,
        byte[] packet,
        int length,
        short[] samples,
        int count,
        int decodeFec
    );
}
