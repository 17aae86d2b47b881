using System.Text;
using System.Threading.Channels;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Voice.Recognition;

/// <summary>
/// A pool of embedded speech recognizers. They are created on first use, and again when the names in the vocabulary
/// change.
/// </summary>
internal sealed class SpeechRecognizerPool : IDisposable
{
    private const int PoolSize = 4;

    /// <summary>Users with different scopes see different names, so each scope has its own vocabulary.</summary>
    private const int MaxVocabularies = 4;
    private readonly Func<IEnumerable<ClusterView>> _clusters;
    private readonly Func<HomeEntityNames> _homeNames;
    private readonly Channel<EmbeddedSpeechRecognizer?> _available = Channel.CreateBounded<EmbeddedSpeechRecognizer?>(
        PoolSize
    );
    private readonly SemaphoreSlim _vocabularyGate = new(1);
    private readonly OrderedDictionary<string, SpeechVocabulary> _vocabularies = new(StringComparer.Ordinal);

    public SpeechRecognizerPool(Func<IEnumerable<ClusterView>> clusters, Func<HomeEntityNames> homeNames)
    {
        _clusters = clusters;
        _homeNames = homeNames;
        for (var i = 0; i < PoolSize; i++)
        {
            _available.Writer.TryWrite(null);
        }
    }

    /// <summary>Waits for a recognizer with the current vocabulary. The caller must return it.</summary>
    /// <exception cref="VoiceUnavailableException">A required package is not installed.</exception>
    public async Task<EmbeddedSpeechRecognizer> RentAsync(CancellationToken cancellationToken)
    {
        var recognizer = await _available.Reader.ReadAsync(cancellationToken);
        try
        {
            var vocabulary = await GetVocabularyAsync(cancellationToken);
            if (recognizer?.Vocabulary == vocabulary)
            {
                return recognizer;
            }

            recognizer?.Dispose();
            recognizer = null;
            return await Task.Run(() => EmbeddedSpeechRecognizer.Create(vocabulary), cancellationToken);
        }
        catch
        {
            Return(recognizer);
            throw;
        }
    }

    public void Return(EmbeddedSpeechRecognizer? recognizer)
    {
        if (!_available.Writer.TryWrite(recognizer))
        {
            recognizer?.Dispose();
        }
    }

    public void Dispose()
    {
        _available.Writer.TryComplete();
        while (_available.Reader.TryRead(out var recognizer))
        {
            recognizer?.Dispose();
        }

        _vocabularyGate.Dispose();
    }

    private async Task<SpeechVocabulary> GetVocabularyAsync(CancellationToken cancellationToken)
    {
        if (PocketSphinx.InstallationError is { } missing)
        {
            throw new VoiceUnavailableException(missing);
        }

        var slots = PhraseTemplates.GetSlotValues(_clusters(), _homeNames());
        var names = string.Join('\n', slots.SelectMany(p => p.Value.Prepend(p.Key)));
        await _vocabularyGate.WaitAsync(cancellationToken);
        try
        {
            // The most recently used vocabulary is last.
            if (!_vocabularies.Remove(names, out var vocabulary))
            {
                vocabulary = await BuildVocabularyAsync(slots, cancellationToken);
            }

            _vocabularies.Add(names, vocabulary);
            if (_vocabularies.Count > MaxVocabularies)
            {
                _vocabularies.RemoveAt(0);
            }

            return vocabulary;
        }
        finally
        {
            _vocabularyGate.Release();
        }
    }

    private static async Task<SpeechVocabulary> BuildVocabularyAsync(
        IReadOnlyDictionary<string, IReadOnlyList<string>> slots,
        CancellationToken cancellationToken
    )
    {
        var grammar = new SpeechGrammar(slots);
        var dictionary = await PronunciationDictionary.BuildAsync(
            grammar.Words,
            File.ReadLines($"{PocketSphinx.ModelFolder}/cmudict-en-us.dict"),
            words => GetIpaAsync(words, cancellationToken)
        );
        return new(dictionary, grammar);
    }

    private static async Task<IReadOnlyList<string>> GetIpaAsync(
        IReadOnlyList<string> words,
        CancellationToken cancellationToken
    )
    {
        var file = Path.GetTempFileName();
        try
        {
            // Each word is its own sentence, so that neighboring words do not affect its pronunciation.
            await File.WriteAllLinesAsync(file, words.Select(w => $"{w}."), cancellationToken);
            var output = Encoding.UTF8.GetString(
                await SpeechProcess.RunAsync("espeak-ng", ["-q", "--ipa", "-v", "en-us", "-f", file], cancellationToken)
            );
            return output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
