using System.Runtime.ExceptionServices;

namespace Jarvis.Server.Voice;

/// <summary>A transcript, its confidence from 0 to 1, and the engine that produced it.</summary>
public sealed record RecognitionResult(string Text, double Confidence, string Engine);

/// <summary>The libpocketsphinx pronunciation dictionary and the grammar that uses its words.</summary>
internal sealed record SpeechVocabulary(string Dictionary, SpeechGrammar Grammar);

/// <summary>
/// Recognizes the grammar's phrases and rejects other speech by comparing against a free phone decoder. The speaker and
/// the background noise are unknown at first, so the audio is decoded again with an adapted cepstral mean after one
/// second and, if confidence is low, at the end. A request for an action gets one more pass.
/// </summary>
internal sealed class EmbeddedSpeechRecognizer : IDisposable
{
    public const string Name = "PocketSphinx";

    /// <summary>Below this confidence, the audio is worth decoding again.</summary>
    public const double HighConfidence = 0.95;

    /// <summary>
    /// The per-frame (10 ms) score gap to the phone decoder, including penalties, at which a transcript is as likely
    /// wrong as right.
    /// </summary>
    private const double EvenOddsScoreGap = 18;

    /// <summary>
    /// The penalty for each frame that the word decoder treats as silence but the phone decoder as speech.
    /// </summary>
    private const double SkippedSpeechPenalty = 80;

    /// <summary>The number of 10 ms frames needed to adapt to a speaker.</summary>
    private const int AdaptationFrames = 100;

    /// <summary>Up to this many additional frames do not improve the adaptation.</summary>
    private const int MinNewFrames = 30;

    /// <summary>The level of the added noise. The confidence thresholds are calibrated for this level.</summary>
    private const float NoiseLevel = 0.02f;

    /// <summary>
    /// The noise level for the last pass over an action. <see cref="NoiseLevel"/> can mask the weak consonants that
    /// distinguish "start" from "stop", and below this level the errors caused by digital silence return.
    /// </summary>
    private const float ActionNoiseLevel = 0.008f;
    private const string ChallengeGrammar = "codes";
    private const string CommandGrammar = "phrases";
    private readonly PocketSphinx _wordDecoder;
    private readonly PocketSphinx _phoneDecoder;
    private readonly float[] _defaultMean;
    private readonly NoiseFloor _noise = new();

    private readonly List<short> _samples = [];

    /// <summary>The speaker's estimated cepstral mean, and the number of 10 ms frames it is based on.</summary>
    private (float[] Mean, int Frames) _adaptation;

    private EmbeddedSpeechRecognizer(SpeechVocabulary vocabulary, PocketSphinx words, PocketSphinx phones)
    {
        Vocabulary = vocabulary;
        _wordDecoder = words;
        _phoneDecoder = phones;
        _defaultMean = words.CepstralMean;
    }

    public SpeechVocabulary Vocabulary { get; }

    /// <exception cref="VoiceUnavailableException">PocketSphinx is not installed.</exception>
    public static EmbeddedSpeechRecognizer Create(SpeechVocabulary vocabulary)
    {
        if (PocketSphinx.InstallationError is { } missing)
        {
            throw new VoiceUnavailableException(missing);
        }

        var folder = Directory.CreateTempSubdirectory("jarvis-voice-");
        try
        {
            var dictionary = Path.Combine(folder.FullName, "words.dict");
            File.WriteAllText(dictionary, vocabulary.Dictionary);
            var pronounceable = vocabulary
                .Dictionary.Split('\n')
                .Select(l => l.Split(' ')[0])
                .ToHashSet(StringComparer.Ordinal);
            // Scoring all senones in every frame and making silence free keeps the two decoders' scores comparable. The
            // beams are wide because unfamiliar voices score badly at first, and a phrase grammar is cheap to search.
            var wordDecoder = PocketSphinx.Open(
                "-compallsen",
                "yes",
                "-dict",
                dictionary,
                "-beam",
                "1e-80",
                "-pbeam",
                "1e-80",
                "-wbeam",
                "1e-60",
                "-silprob",
                "1"
            );
            try
            {
                wordDecoder.AddGrammar(ChallengeGrammar, vocabulary.Grammar.ToJsgf(pronounceable, forChallenge: true));
                wordDecoder.AddGrammar(CommandGrammar, vocabulary.Grammar.ToJsgf(pronounceable, forChallenge: false));
                return new(
                    vocabulary,
                    wordDecoder,
                    PocketSphinx.Open(
                        "-compallsen",
                        "yes",
                        "-dict",
                        dictionary,
                        "-allphone",
                        $"{PocketSphinx.ModelFolder}/en-us-phone.lm.bin",
                        "-allphone_ci",
                        "yes",
                        "-beam",
                        "1e-20",
                        "-pbeam",
                        "1e-10",
                        "-lw",
                        "2.0"
                    )
                );
            }
            catch (InvalidDataException)
            {
                wordDecoder.Dispose();
                throw;
            }
        }
        finally
        {
            folder.Delete(recursive: true);
            PocketSphinx.TrimNativeHeap();
        }
    }

    /// <param name="forChallenge">
    /// True to listen only for challenge words. Otherwise they are excluded, because with fan noise much speech would
    /// match two of them.
    /// </param>
    public void StartUtterance(bool forChallenge = false)
    {
        _wordDecoder.SelectGrammar(forChallenge ? ChallengeGrammar : CommandGrammar);
        _samples.Clear();
        _adaptation = (_defaultMean, 0);
        _noise.Reset(newUtterance: true);
        _wordDecoder.StartUtterance(_defaultMean);
        _phoneDecoder.StartUtterance(_defaultMean);
    }

    public void Process(short[] samples)
    {
        var withNoise = _noise.Apply(samples, NoiseLevel);
        _wordDecoder.Process(withNoise);
        _phoneDecoder.Process(withNoise);
        _samples.AddRange(samples);
        if (_adaptation.Frames == 0 && _wordDecoder.FrameCount >= AdaptationFrames)
        {
            AdaptAndDecodeAgain();
        }
    }

    /// <summary>Returns the text recognized so far.</summary>
    public string GetPartialText() => _wordDecoder.GetHypothesis().Text;

    /// <summary>Ends the utterance without a result.</summary>
    public void Stop()
    {
        _wordDecoder.EndUtterance();
        _phoneDecoder.EndUtterance();
    }

    /// <summary>
    /// Returns the final result. Low confidence means that the speech was probably outside the grammar. Each further
    /// pass, for a doubtful result or an action, takes a tenth of the utterance's duration.
    /// </summary>
    public RecognitionResult Finish()
    {
        if (_adaptation.Frames == 0)
        {
            AdaptAndDecodeAgain();
        }

        var result = StopAndScore();
        if (result.Confidence < HighConfidence && _wordDecoder.FrameCount - _adaptation.Frames > MinNewFrames)
        {
            DecodeAll(_wordDecoder.EstimateCepstralMean(_adaptation.Mean));
            result = StopAndScore();
        }

        return RefineAction(result);
    }

    /// <summary>Decodes the finished utterance again with the challenge grammar or the command grammar.</summary>
    public RecognitionResult DecodeAgainAs(bool forChallenge)
    {
        _wordDecoder.SelectGrammar(forChallenge ? ChallengeGrammar : CommandGrammar);
        DecodeAll(_adaptation.Mean);
        return RefineAction(StopAndScore());
    }

    /// <summary>
    /// Chooses the words of an action again, with less added noise and the cepstral mean of the whole utterance. The
    /// confidence is kept: it shows that the speech is in the grammar, not which of two similar words was spoken.
    /// Questions skip this pass, so that their answers are not delayed.
    /// </summary>
    private RecognitionResult RefineAction(RecognitionResult result)
    {
        if (!Vocabulary.Grammar.IsAction(result.Text))
        {
            return result;
        }

        _noise.Reset(newUtterance: false);
        _wordDecoder.StartUtterance(_wordDecoder.EstimateCepstralMean(_adaptation.Mean), sameAudio: true);
        _wordDecoder.Process(_noise.Apply([.. _samples], ActionNoiseLevel));
        _wordDecoder.EndUtterance();
        return result with { Text = SelectText(Vocabulary.Grammar, result.Text, _wordDecoder.GetHypothesis().Text) };
    }

    /// <summary>
    /// The last pass has no confidence of its own, so it must not turn an action into a reply such as "yes".
    /// </summary>
    internal static string SelectText(SpeechGrammar grammar, string firstPass, string lastPass) =>
        grammar.IsCompleteSentence(lastPass) && !grammar.IsReply(lastPass) ? lastPass : firstPass;

    private RecognitionResult StopAndScore()
    {
        Stop();
        var ((text, wordScore), (_, phoneScore)) = (_wordDecoder.GetHypothesis(), _phoneDecoder.GetHypothesis());
        if (text.Length == 0)
        {
            return new("", 0, Name);
        }

        return new(
            text,
            Math.Clamp(
                1 - (phoneScore - wordScore + GetSilencePenalty()) / _wordDecoder.FrameCount / (2 * EvenOddsScoreGap),
                0,
                1
            ),
            Name
        );
    }

    public void Dispose()
    {
        _wordDecoder.Dispose();
        _phoneDecoder.Dispose();
    }

    /// <summary>
    /// Returns the penalty for silences that score worse than the best silence, and for speech between the words that
    /// matches none of them.
    /// </summary>
    private double GetSilencePenalty()
    {
        var segments = _wordDecoder.GetSegments().ToList();
        var silences = segments.Where(p => p.Name == PocketSphinx.SilenceToken).ToList();
        var bestSilenceScore = silences.Select(s => (double)s.Score / (s.To - s.From)).DefaultIfEmpty().Max();
        var words = segments.Where(p => p.Name is not ['<' or '[' or '(', ..]).ToList();
        var phoneSegments = _phoneDecoder
            .GetSegments()
            .Where(p => p.Name is [>= 'A' and <= 'Z', ..] and not "SIL")
            .ToList();
        var skippedFrames = segments
            .Except(words)
            .Where(s => s.From > words[0].From && s.To < words[^1].To)
            .Sum(s => phoneSegments.Sum(p => Math.Max(0, Math.Min(s.To, p.To) - Math.Max(s.From, p.From))));
        return silences.Sum(s => bestSilenceScore * (s.To - s.From) - s.Score) + SkippedSpeechPenalty * skippedFrames;
    }

    private void AdaptAndDecodeAgain()
    {
        Stop();
        DecodeAll(_wordDecoder.FrameCount > 0 ? _wordDecoder.EstimateCepstralMean(_adaptation.Mean) : _defaultMean);
    }

    private void DecodeAll(float[] mean)
    {
        _noise.Reset(newUtterance: false);
        var withNoise = _noise.Apply([.. _samples], NoiseLevel);
        try
        {
            Parallel.ForEach([_wordDecoder, _phoneDecoder], decoder =>
            {
                decoder.StartUtterance(mean, sameAudio: true);
                decoder.Process(withNoise);
            });
        }
        catch (AggregateException e)
        {
            ExceptionDispatchInfo.Throw(e.InnerExceptions[0]);
        }

        // The decoder may not have counted any frame as speech yet. Record at least one, so that the audio is not
        // decoded again for every new chunk.
        _adaptation = (mean, Math.Max(1, _wordDecoder.FrameCount));
    }
}
