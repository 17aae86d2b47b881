using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Jarvis.Server.Voice;

/// <summary>A libpocketsphinx decoder. Not thread-safe.</summary>
internal sealed class PocketSphinx : SafeHandleZeroOrMinusOneIsInvalid
{
    public const string ModelFolder = "/usr/share/pocketsphinx/model/en-us";

    /// <summary>The token for a silence between recognized words.</summary>
    public const string SilenceToken = "<sil>";
    private const string Library = "libpocketsphinx.so.3";
    private const string BaseLibrary = "libsphinxbase.so.3";
    private const int CepstrumLength = 13;

    /// <summary>
    /// The offset of <c>cmn_struct</c> in <c>feat_t</c>, according to this version's sphinxbase/feat.h.
    /// </summary>
    private const int CmnOffset = 88;

    /// <summary>The weight of the prior cepstral mean, in 10 ms frames, relative to the observed audio.</summary>
    private const int PriorMeanFrames = 10;

    public PocketSphinx()
        : base(ownsHandle: true) { }

    public static bool LibraryInstalled => NativeLibrary.TryLoad(Library, out _);

    /// <summary>Why speech recognition is unavailable; null if it is available.</summary>
    public static string? InstallationError
    {
        get
        {
            if (!LibraryInstalled)
            {
                return "libpocketsphinx3 is not installed: apt-get install libpocketsphinx3 pocketsphinx-en-us.";
            }

            return Directory.Exists(ModelFolder)
                ? null
                : "The acoustic model is not installed: apt-get install pocketsphinx-en-us.";
        }
    }

    /// <exception cref="InvalidDataException">The files named in the options cannot be used.</exception>
    public static PocketSphinx Open(params string[] options)
    {
        string[] arguments = ["jarvis", "-hmm", $"{ModelFolder}/en-us", .. options];
        // Disable logging here rather than with -logfn, with which each new decoder would close the log that the others
        // are writing to.
        err_set_logfp(0);
        var settings = cmd_ln_parse_r(0, ps_args(), arguments.Length, arguments, 1);
        if (settings == 0)
        {
            throw new InvalidDataException("libpocketsphinx rejected the options.");
        }

        try
        {
            var decoder = ps_init(settings);
            return decoder.IsInvalid
                ? throw new InvalidDataException("libpocketsphinx could not load its models.")
                : decoder;
        }
        finally
        {
            _ = cmd_ln_free_r(settings);
        }
    }

    /// <summary>Adds a grammar that can later be selected by name.</summary>
    /// <exception cref="InvalidDataException">The grammar is invalid.</exception>
    public void AddGrammar(string name, string grammar)
    {
        if (ps_set_jsgf_string(this, name, grammar) < 0)
        {
            throw new InvalidDataException("libpocketsphinx rejected the grammar.");
        }
    }

    /// <summary>Selects a grammar. Call only between utterances.</summary>
    public void SelectGrammar(string name) => Check(ps_set_search(this, name));

    /// <summary>
    /// Returns to the OS the memory that was used only to load models and grammars, which the C library would otherwise
    /// keep.
    /// </summary>
    public static void TrimNativeHeap() => _ = malloc_trim(0);

    /// <summary>The cepstral mean that normalizes voices and microphones. It starts as the model's default.</summary>
    public float[] CepstralMean
    {
        get
        {
            var mean = new float[CepstrumLength];
            cmn_live_get(CmnPointer, mean);
            return mean;
        }
    }

    /// <summary>The number of 10 ms frames processed.</summary>
    public int FrameCount => ps_get_n_frames(this);

    private nint CmnPointer => Marshal.ReadIntPtr(ps_get_feat(this), CmnOffset);

    /// <summary>
    /// Starts an utterance with no influence from earlier audio, except that the noise estimate is kept if
    /// <paramref name="sameAudio"/> is true.
    /// </summary>
    public void StartUtterance(float[] mean, bool sameAudio = false)
    {
        if (!sameAudio)
        {
            Check(ps_start_stream(this));
        }

        cmn_live_set(CmnPointer, mean);
        Check(ps_start_utt(this));
    }

    /// <summary>
    /// Returns the cepstral mean of the finished utterance, which was started with the mean <paramref name="initialMean"/>.
    /// </summary>
    public float[] EstimateCepstralMean(float[] initialMean)
    {
        // libsphinxbase weights the initial mean as 500 frames, and rescales the total weight to 500 whenever it
        // exceeds 800.
        var weight = 500.0;
        var totalWeight = 500.0;
        for (var i = 0; i < FrameCount; i++)
        {
            if (++totalWeight > 800)
            {
                weight = weight * 500 / totalWeight;
                totalWeight = 500;
            }
        }

        // An utterance may end without this update.
        cmn_live_update(CmnPointer);
        var initialShare = weight / totalWeight;
        return
        [
            .. CepstralMean.Zip(initialMean, (mean, prior) =>
                (float)(
                    (PriorMeanFrames * prior + FrameCount * (mean - initialShare * prior) / (1 - initialShare))
                    / (PriorMeanFrames + FrameCount)
                )
            ),
        ];
    }

    public void Process(short[] samples) =>
        Check(Math.Min(0, ps_process_raw(this, samples, (nuint)samples.Length, 0, 0)));

    public void EndUtterance() => Check(ps_end_utt(this));

    /// <summary>Returns the text recognized so far and its score.</summary>
    public (string Text, int Score) GetHypothesis() =>
        (Marshal.PtrToStringUTF8(ps_get_hyp(this, out var score)) ?? "", score);

    /// <summary>
    /// Returns the recognized words or phones, including fillers, whose names start with a bracket. Each has its range
    /// of 10 ms frames and its total score.
    /// </summary>
    public IEnumerable<(string Name, int From, int To, int Score)> GetSegments()
    {
        for (var segment = ps_seg_iter(this); segment != 0; segment = ps_seg_next(segment))
        {
            ps_seg_frames(segment, out var first, out var last);
            _ = ps_seg_prob(segment, out var score, out _, out _);
            yield return (Marshal.PtrToStringUTF8(ps_seg_word(segment)) ?? "", first, last + 1, score);
        }
    }

    protected override bool ReleaseHandle() => ps_free(handle) == 0;

    private static void Check(int result)
    {
        if (result < 0)
        {
            throw new InvalidOperationException("libpocketsphinx failed.");
        }
    }

    [DllImport("libc.so.6")]
    private static extern int malloc_trim(nuint pad);

    [DllImport(Library)]
    private static extern nint ps_args();

    [DllImport(BaseLibrary)]
    private static extern nint cmd_ln_parse_r(
        nint into,
        nint definitions,
        int count,
        [MarshalAs(UnmanagedType.LPArray, ArraySubType = UnmanagedType.LPStr)] string[] arguments,
        int strict
    );

    [DllImport(BaseLibrary)]
    private static extern void err_set_logfp(nint file);

    [DllImport(BaseLibrary)]
    private static extern int cmd_ln_free_r(nint settings);

    [DllImport(Library)]
    private static extern PocketSphinx ps_init(nint settings);

    [DllImport(Library)]
    private static extern int ps_free(nint decoder);

    [DllImport(Library)]
    private static extern int ps_set_jsgf_string(
        PocketSphinx decoder,
        [MarshalAs(UnmanagedType.LPUTF8Str)] string name,
        [MarshalAs(UnmanagedType.LPUTF8Str)] string grammar
    );

    [DllImport(Library)]
    private static extern int ps_set_search(PocketSphinx decoder, [MarshalAs(UnmanagedType.LPUTF8Str)] string name);

    [DllImport(Library)]
    private static extern int ps_start_stream(PocketSphinx decoder);

    [DllImport(Library)]
    private static extern nint ps_get_feat(PocketSphinx decoder);

    [DllImport(Library)]
    private static extern int ps_get_n_frames(PocketSphinx decoder);

    [DllImport(BaseLibrary)]
    private static extern void cmn_live_get(nint cmn, [Out] float[] mean);

    [DllImport(BaseLibrary)]
    private static extern void cmn_live_set(nint cmn, float[] mean);

    [DllImport(BaseLibrary)]
    private static extern void cmn_live_update(nint cmn);

    [DllImport(Library)]
    private static extern int ps_start_utt(PocketSphinx decoder);

    [DllImport(Library)]
    private static extern int ps_process_raw(
        PocketSphinx decoder,
        short[] samples,
        nuint count,
        int noSearch,
        int full
    );

    [DllImport(Library)]
    private static extern int ps_end_utt(PocketSphinx decoder);

    [DllImport(Library)]
    private static extern nint ps_get_hyp(PocketSphinx decoder, out int score);

    /// <summary>The iterator is freed by reading it to the end.</summary>
    [DllImport(Library)]
    private static extern nint ps_seg_iter(PocketSphinx decoder);

    [DllImport(Library)]
    private static extern nint ps_seg_next(nint segment);

    [DllImport(Library)]
    private static extern nint ps_seg_word(nint segment);

    [DllImport(Library)]
    private static extern void ps_seg_frames(nint segment, out int first, out int last);

    [DllImport(Library)]
    private static extern int ps_seg_prob(nint segment, out int acousticScore, out int languageScore, out int backoff);
}
