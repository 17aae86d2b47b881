using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Jarvis.Server.Voice;

/// <summary>Encodes speech as Opus, in packets of 20 ms.</summary>
internal sealed class OpusEncoder : SafeHandleZeroOrMinusOneIsInvalid
{
    /// <summary>The number of samples per packet.</summary>
    public const int FrameSamples = PcmAudio.OutputRate / 50;
    private const string Library = "libopus.so.0";
    private const int MaxPacketBytes = 1_275;
    private const int ApplicationVoip = 2_048;
    private const int SetBitrateRequest = 4_002;
    private const int BitsPerSecond = 32_000;
    private readonly byte[] _packet = new byte[MaxPacketBytes];

    public OpusEncoder()
        : base(ownsHandle: true) { }

    public static bool IsInstalled => NativeLibrary.TryLoad(Library, out _);

    public static OpusEncoder Create()
    {
        var encoder = opus_encoder_create(PcmAudio.OutputRate, 1, ApplicationVoip, out _);
        return encoder.IsInvalid || opus_encoder_ctl(encoder, SetBitrateRequest, BitsPerSecond) != 0
            ? throw new InvalidOperationException("libopus could not create a speech encoder.")
            : encoder;
    }

    public byte[] Encode(short[] frame) =>
        opus_encode(this, frame, FrameSamples, _packet, MaxPacketBytes) is > 0 and var length
            ? _packet[..length]
            : throw new InvalidOperationException("libopus could not encode the audio.");

    protected override bool ReleaseHandle()
    {
        opus_encoder_destroy(handle);
        return true;
    }

    [DllImport(Library)]
    private static extern OpusEncoder opus_encoder_create(int rate, int channels, int application, out int error);

    [DllImport(Library)]
    private static extern void opus_encoder_destroy(nint encoder);

    [DllImport(Library)]
    private static extern int opus_encode(OpusEncoder encoder, short[] samples, int count, byte[] packet, int maxBytes);

    [DllImport(Library)]
    private static extern int opus_encoder_ctl(OpusEncoder encoder, int request, int value);
}
