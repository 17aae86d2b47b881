using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Server.Voice;

/// <summary>Speaks by libRHVoice, which sounds better than flite. Debian has it in its non-free part, for its voices cannot be made anew from what is published.</summary>
internal sealed class RhVoice(string voice) : ITextToSpeech
{
    public const string Install = "apt-get install librhvoice5 rhvoice-english";
    private const string Library = "libRHVoice.so.5";
    private static readonly Lock OneAtATime = new();

    /// <summary>The library keeps them for as long as it is loaded.</summary>
    private static readonly Callbacks Hears = new() { Rate = TakeRate, Speech = TakeSpeech };
    private static readonly Lazy<nint> Engine = new(() => RHVoice_new_tts_engine(new() { Callbacks = Hears }));

    public static bool Installed => NativeLibrary.TryLoad(Library, out _);

    public string Name => $"RHVoice {voice}";

    public async IAsyncEnumerable<Sound> SayAsync(
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        yield return await Task.Run(() => Say(text, speed, cancellationToken), cancellationToken);
    }

    private Sound Say(string text, double speed, CancellationToken cancellationToken)
    {
        lock (OneAtATime)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!Installed)
            {
                throw new MissingException($"RHVoice is not installed: {Install}.");
            }

            if (Engine.Value == 0)
            {
                throw new MissingException($"RHVoice has no voice: {Install}, and start the server again.");
            }

            var (words, spoken) = (Encoding.UTF8.GetBytes(text), new Spoken(cancellationToken));
            var of = GCHandle.Alloc(spoken);
            var message = RHVoice_new_message(
                Engine.Value,
                words,
                (uint)words.Length,
                0,
                new()
                {
                    Voice = voice,
                    Rate = speed,
                    Pitch = 1,
                    Volume = 1,
                },
                GCHandle.ToIntPtr(of)
            );
            try
            {
                // Nothing is said of a message that it did not take.
                var all = RHVoice_speak(message);
                cancellationToken.ThrowIfCancellationRequested();
                return all != 0 && spoken.Samples.Count > 0
                    ? new([.. spoken.Samples], spoken.Rate)
                    : throw new InvalidDataException("RHVoice cannot say this.");
            }
            finally
            {
                RHVoice_delete_message(message);
                of.Free();
            }
        }
    }

    private static int TakeRate(int rate, nint of)
    {
        Of(of).Rate = rate;
        return 1;
    }

    private static int TakeSpeech(nint samples, uint count, nint of)
    {
        var part = new short[count];
        Marshal.Copy(samples, part, 0, part.Length);
        Of(of).Samples.AddRange(part);
        return Of(of).Stop.IsCancellationRequested ? 0 : 1;
    }

    private static Spoken Of(nint handle) => (Spoken)GCHandle.FromIntPtr(handle).Target!;

    [DllImport(Library)]
    private static extern nint RHVoice_new_tts_engine(in Start how);

    [DllImport(Library)]
    private static extern nint RHVoice_new_message(
        nint engine,
        byte[] text,
        uint length,
        int kind,
        in Style style,
        nint of
    );

    [DllImport(Library)]
    private static extern int RHVoice_speak(nint message);

    [DllImport(Library)]
    private static extern void RHVoice_delete_message(nint message);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int RateHandler(int rate, nint of);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int SpeechHandler(nint samples, uint count, nint of);

    private sealed class Spoken(CancellationToken stop)
    {
        public List<short> Samples { get; } = [];

        public int Rate { get; set; }

        public CancellationToken Stop => stop;
    }

    /// <summary><c>RHVoice_callbacks</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Callbacks
    {
        public RateHandler Rate;
        public SpeechHandler Speech;
        public nint Mark,
            WordStarts,
            WordEnds,
            SentenceStarts,
            SentenceEnds,
            Audio,
            Done;
    }

    /// <summary><c>RHVoice_init_params</c>; without a folder it is that of the package.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Start
    {
        public nint Data,
            Settings,
            Resources;
        public Callbacks Callbacks;
        public uint Options;
    }

    /// <summary><c>RHVoice_synth_params</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Style
    {
        [MarshalAs(UnmanagedType.LPUTF8Str)]
        public string Voice;
        public double OwnRate,
            OwnPitch,
            OwnVolume;
        public double Rate,
            Pitch,
            Volume;
        public int Punctuation;
        public nint Marks;
        public int Capitals,
            Flags;
    }
}
