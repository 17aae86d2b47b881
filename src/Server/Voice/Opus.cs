using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Jarvis.Server.Voice;

/// <summary>Packs speech into Opus, 20 ms a packet.</summary>
internal sealed class Opus : SafeHandleZeroOrMinusOneIsInvalid
{
    /// <summary>Samples in a packet.</summary>
    public const int Frame = Sound.Speech / 50;
    private const string Library = "libopus.so.0";
    private const int LargestPacket = 1_275;
    private const int ForSpeech = 2_048;
    private const int SetBitrate = 4_002;
    private const int BitsPerSecond = 32_000;
    private readonly byte[] _packet = new byte[LargestPacket];

    public Opus()
        : base(ownsHandle: true) { }

    public static bool Installed => NativeLibrary.TryLoad(Library, out _);

    public static Opus Open()
    {
        var encoder = opus_encoder_create(Sound.Speech, 1, ForSpeech, out _);
        return encoder.IsInvalid || opus_encoder_ctl(encoder, SetBitrate, BitsPerSecond) != 0
            ? throw new InvalidOperationException("libopus has no encoder for speech.")
            : encoder;
    }

    public byte[] Pack(short[] frame) =>
        opus_encode(this, frame, Frame, _packet, LargestPacket) is > 0 and var length
            ? _packet[..length]
            : throw new InvalidOperationException("libopus failed.");

    protected override bool ReleaseHandle()
    {
        opus_encoder_destroy(handle);
        return true;
    }

    [DllImport(Library)]
    private static extern Opus opus_encoder_create(int rate, int channels, int application, out int error);

    [DllImport(Library)]
    private static extern void opus_encoder_destroy(nint encoder);

    [DllImport(Library)]
    private static extern int opus_encode(Opus encoder, short[] samples, int count, byte[] packet, int largest);

    [DllImport(Library)]
    private static extern int opus_encoder_ctl(Opus encoder, int request, int value);
}
