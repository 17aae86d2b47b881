using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Server.Voice;

/// <summary>
/// Text-to-speech with libRHVoice, which sounds better than flite. It is in Debian's non-free section because its
/// voices cannot be rebuilt from published sources.
/// </summary>
internal sealed class RhVoiceTextToSpeech(string voice) : ITextToSpeech
{
    public const string InstallCommand = "apt-get install librhvoice5 rhvoice-english";
    private const string Library = "libRHVoice.so.5";
    private static readonly Lock EngineLock = new();

    /// <summary>Static, because the library holds the callbacks for as long as it is loaded.</summary>
    private static readonly Callbacks EngineCallbacks = new() { Rate = OnSampleRate, Speech = OnSamples };
    private static readonly Lazy<nint> Engine = new(() =>
        RHVoice_new_tts_engine(new() { Callbacks = EngineCallbacks })
    );

    public static bool IsInstalled => NativeLibrary.TryLoad(Library, out _);

    public string Name => $"RHVoice {voice}";

    public async IAsyncEnumerable<PcmAudio> SynthesizeAsync(
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        yield return await Task.Run(() => Synthesize(text, speed, cancellationToken), cancellationToken);
    }

    private PcmAudio Synthesize(string text, double speed, CancellationToken cancellationToken)
    {
        lock (EngineLock)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!IsInstalled)
            {
                throw new VoiceUnavailableException($"RHVoice is not installed: {InstallCommand}.");
            }

            if (Engine.Value == 0)
            {
                throw new VoiceUnavailableException(
                    $"RHVoice has no voices. Run {InstallCommand} and restart the server."
                );
            }

            var utf8 = Encoding.UTF8.GetBytes(text);
            var state = new SynthesisState(cancellationToken);
            var stateHandle = GCHandle.Alloc(state);
            var message = RHVoice_new_message(
                Engine.Value,
                utf8,
                (uint)utf8.Length,
                0,
                new()
                {
                    Voice = voice,
                    Rate = speed,
                    Pitch = 1,
                    Volume = 1,
                },
                GCHandle.ToIntPtr(stateHandle)
            );
            try
            {
                // A rejected message produces no audio, which is checked below.
                var result = RHVoice_speak(message);
                cancellationToken.ThrowIfCancellationRequested();
                return result != 0 && state.Samples.Count > 0
                    ? new([.. state.Samples], state.Rate)
                    : throw new InvalidDataException("RHVoice produced no audio for this text.");
            }
            finally
            {
                RHVoice_delete_message(message);
                stateHandle.Free();
            }
        }
    }

    private static int OnSampleRate(int rate, nint userData)
    {
        GetState(userData).Rate = rate;
        return 1;
    }

    private static int OnSamples(nint samples, uint count, nint userData)
    {
        var chunk = new short[count];
        Marshal.Copy(samples, chunk, 0, chunk.Length);
        GetState(userData).Samples.AddRange(chunk);
        return GetState(userData).CancellationToken.IsCancellationRequested ? 0 : 1;
    }

    private static SynthesisState GetState(nint handle) => (SynthesisState)GCHandle.FromIntPtr(handle).Target!;

    [DllImport(Library)]
    private static extern nint RHVoice_new_tts_engine(in InitParams parameters);

    [DllImport(Library)]
    private static extern nint RHVoice_new_message(
        nint engine,
        byte[] text,
        uint length,
        int kind,
        in SynthParams parameters,
        nint userData
    );

    [DllImport(Library)]
    private static extern int RHVoice_speak(nint message);

    [DllImport(Library)]
    private static extern void RHVoice_delete_message(nint message);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int RateHandler(int rate, nint userData);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int SpeechHandler(nint samples, uint count, nint userData);

    private sealed class SynthesisState(CancellationToken cancellationToken)
    {
        public List<short> Samples { get; } = [];

        public int Rate { get; set; }

        public CancellationToken CancellationToken => cancellationToken;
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

    /// <summary><c>RHVoice_init_params</c>. Null folders select the package's defaults.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct InitParams
    {
        public nint Data,
            Settings,
            Resources;
        public Callbacks Callbacks;
        public uint Options;
    }

    /// <summary><c>RHVoice_synth_params</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct SynthParams
    {
        [MarshalAs(UnmanagedType.LPUTF8Str)]
        public string Voice;
        public double AbsoluteRate,
            AbsolutePitch,
            AbsoluteVolume;
        public double Rate,
            Pitch,
            Volume;
        public int Punctuation;
        public nint Marks;
        public int Capitals,
            Flags;
    }
}
