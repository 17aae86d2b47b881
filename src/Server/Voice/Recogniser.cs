using System.Runtime.ExceptionServices;

namespace Jarvis.Server.Voice;

/// <summary>What was understood of speech: how sure that is, from 0 to 1, and by whom.</summary>
public sealed record Heard(string Text, double Confidence, string Engine);

/// <summary>The sounds of all words that can be heard, as a dictionary of libpocketsphinx, and the sentences that they make.</summary>
internal sealed record Vocabulary(string Dictionary, Grammar Grammar);

/// <summary>Understands the phrases about what there is, and knows when it was something else. At first neither the voice is known nor the noise
/// around it; after a second, and at the end where there is doubt, all is heard once more by what is known then.</summary>
internal sealed class Recogniser : IDisposable
{
    public const string Name = "PocketSphinx";

    /// <summary>Below this confidence there is reason to hear it another way.</summary>
    public const double Certain = 0.95;

    /// <summary>How much worse than any row of phones words fit, for each 10 ms and with what they leave out, when they are as likely wrong as right.</summary>
    private const double Doubt = 18;

    /// <summary>How much worse for each 10 ms that are silence to the words, and speech to the phones.</summary>
    private const double Unheard = 80;

    /// <summary>Hundredths of a second of speech by which a voice is known.</summary>
    private const int Enough = 100;

    /// <summary>Hundredths of a second that tell no more of a voice.</summary>
    private const int Few = 30;
    private const string Codes = "codes";
    private const string Phrased = "phrases";
    private readonly PocketSphinx _words;
    private readonly PocketSphinx _phones;
    private readonly float[] _usual;
    private readonly NoiseFloor _noise = new();

    private readonly List<short> _heard = [];

    /// <summary>What is expected of the voice, and how much of it was known by then, in hundredths of a second.</summary>
    private (float[] Mean, int Frames) _voice;

    private Recogniser(Vocabulary vocabulary, PocketSphinx words, PocketSphinx phones) =>
        (Vocabulary, _words, _phones, _usual) = (vocabulary, words, phones, words.Mean);

    public Vocabulary Vocabulary { get; }

    /// <exception cref="MissingException">It is not installed.</exception>
    public static Recogniser Open(Vocabulary vocabulary)
    {
        if (PocketSphinx.Missing is { } missing)
        {
            throw new MissingException(missing);
        }

        var folder = Directory.CreateTempSubdirectory("jarvis-voice-");
        try
        {
            var dictionary = Path.Combine(folder.FullName, "words.dict");
            File.WriteAllText(dictionary, vocabulary.Dictionary);
            var known = vocabulary
                .Dictionary.Split('\n')
                .Select(l => l.Split(' ')[0])
                .ToHashSet(StringComparer.Ordinal);
            // All sounds are judged at each instant, and silence costs nothing: only then are the two alike in how well they fit. The beams are
            // wide, for strange voices fit badly at first; a grammar of phrases costs little.
            var words = PocketSphinx.Open(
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
                words.Add(Codes, vocabulary.Grammar.Write(known, codes: true));
                words.Add(Phrased, vocabulary.Grammar.Write(known, codes: false));
                return new(
                    vocabulary,
                    words,
                    PocketSphinx.Open(
                        "-compallsen",
                        "yes",
                        "-dict",
                        dictionary,
                        "-allphone",
                        $"{PocketSphinx.Models}/en-us-phone.lm.bin",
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
                words.Dispose();
                throw;
            }
        }
        finally
        {
            folder.Delete(recursive: true);
            PocketSphinx.Trim();
        }
    }

    /// <param name="codes">The words of a screen are listened for, and nothing else. At other times they are not: beside a fan, any two of them would be heard in much that is said.</param>
    public void Begin(bool codes = false)
    {
        _words.Choose(codes ? Codes : Phrased);
        _heard.Clear();
        _voice = (_usual, 0);
        _noise.Begin(other: true);
        _words.Begin(_usual);
        _phones.Begin(_usual);
    }

    public void Hear(short[] samples)
    {
        var sound = _noise.Under(samples);
        _words.Hear(sound);
        _phones.Hear(sound);
        _heard.AddRange(samples);
        if (_voice.Frames == 0 && _words.Frames >= Enough)
        {
            HearAgain();
        }
    }

    /// <summary>What was said so far.</summary>
    public string Guess() => _words.Guess().Text;

    /// <summary>Forgets it.</summary>
    public void Stop()
    {
        _words.End();
        _phones.End();
    }

    /// <summary>What was said; the less the confidence, the more likely it was something else. Where there is doubt, that takes a tenth of the time that was spoken.</summary>
    public Heard End()
    {
        if (_voice.Frames == 0)
        {
            HearAgain();
        }

        var heard = Judge();
        if (heard.Confidence >= Certain || _words.Frames - _voice.Frames <= Few)
        {
            return heard;
        }

        HearAll(_words.Heard(_voice.Mean));
        return Judge();
    }

    /// <summary>The same sound after its end, taken for the words of a screen or for what else is said.</summary>
    public Heard EndAs(bool codes)
    {
        _words.Choose(codes ? Codes : Phrased);
        HearAll(_voice.Mean);
        return Judge();
    }

    private Heard Judge()
    {
        Stop();
        var ((text, fits), (_, most)) = (_words.Guess(), _phones.Guess());
        if (text.Length == 0)
        {
            return new("", 0, Name);
        }

        return new(text, Math.Clamp(1 - (most - fits + LeftOut()) / _words.Frames / (2 * Doubt), 0, 1), Name);
    }

    public void Dispose()
    {
        _words.Dispose();
        _phones.Dispose();
    }

    /// <summary>By how much the silences around the words fit worse than the one that fits best, and what was said between the words: it is none of them.</summary>
    private double LeftOut()
    {
        var parts = _words.Parts().ToList();
        var silences = parts.Where(p => p.Name == PocketSphinx.Silence).ToList();
        var real = silences.Select(s => (double)s.Score / (s.To - s.From)).DefaultIfEmpty().Max();
        var words = parts.Where(p => p.Name is not ['<' or '[' or '(', ..]).ToList();
        var sounds = _phones.Parts().Where(p => p.Name is [>= 'A' and <= 'Z', ..] and not "SIL").ToList();
        var unheard = parts
            .Except(words)
            .Where(s => s.From > words[0].From && s.To < words[^1].To)
            .Sum(s => sounds.Sum(p => Math.Max(0, Math.Min(s.To, p.To) - Math.Max(s.From, p.From))));
        return silences.Sum(s => real * (s.To - s.From) - s.Score) + Unheard * unheard;
    }

    private void HearAgain()
    {
        Stop();
        HearAll(_words.Frames > 0 ? _words.Heard(_voice.Mean) : _usual);
    }

    private void HearAll(float[] voice)
    {
        _noise.Begin(other: false);
        var all = _noise.Under([.. _heard]);
        try
        {
            Parallel.ForEach([_words, _phones], decoder =>
            {
                decoder.Begin(voice, same: true);
                decoder.Hear(all);
            });
        }
        catch (AggregateException e)
        {
            ExceptionDispatchInfo.Throw(e.InnerExceptions[0]);
        }

        // The decoder may not have taken any of it for speech yet; it is known all the same, and not heard again with every part that comes.
        _voice = (voice, Math.Max(1, _words.Frames));
    }
}
