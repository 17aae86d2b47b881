using System.Text;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Voice;

/// <summary>
/// A pool of embedded speech recognizers. Loading one is slow, so a new one is created only if no idle recognizer has
/// the current vocabulary.
/// </summary>
internal sealed class SpeechRecognizerPool(
    Func<IEnumerable<ClusterView>> clusters,
    Func<HomeEntityNames> homeNames,
    TimeProvider time
) : IDisposable
{
    public const int PoolSize = 4;

    /// <summary>
    /// A recognizer that has been idle this long is unloaded when another one is returned. Creating or renaming a guest
    /// changes the vocabulary, so the old recognizer is never used again.
    /// </summary>
    public static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(30);

    /// <summary>Users with different scopes see different names, so each scope has its own vocabulary.</summary>
    private const int MaxVocabularies = 4;
    private readonly SemaphoreSlim _slots = new(PoolSize);
    private readonly Lock _lock = new();

    /// <summary>The recognizers that are not in use. The most recently used one is last.</summary>
    private readonly List<IdleRecognizer> _idle = [];
    private readonly SemaphoreSlim _vocabularyGate = new(1);
    private readonly OrderedDictionary<string, SpeechVocabulary> _vocabularies = new(StringComparer.Ordinal);
    private bool _disposed;

    /// <summary>Waits for a recognizer with the current vocabulary. The caller must return it.</summary>
    /// <exception cref="VoiceUnavailableException">A required package is not installed.</exception>
    public async Task<EmbeddedSpeechRecognizer> RentAsync(CancellationToken cancellationToken)
    {
        await _slots.WaitAsync(cancellationToken);
        try
        {
            var vocabulary = await GetVocabularyAsync(cancellationToken);
            return TakeIdle(vocabulary)
                ?? await Task.Run(() => EmbeddedSpeechRecognizer.Create(vocabulary), cancellationToken);
        }
        catch
        {
            Return(null);
            throw;
        }
    }

    /// <param name="recognizer">The rented recognizer, or null if the caller has disposed it.</param>
    public void Return(EmbeddedSpeechRecognizer? recognizer)
    {
        lock (_lock)
        {
            if (_disposed)
            {
                recognizer?.Dispose();
            }
            else if (recognizer is not null)
            {
                while (_idle is [var oldest, ..] && time.GetElapsedTime(oldest.ReturnedAt) >= IdleTimeout)
                {
                    UnloadOldest();
                }

                _idle.Add(new(recognizer, time.GetTimestamp()));
            }

            _slots.Release();
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _disposed = true;
            _idle.ForEach(idle => idle.Recognizer.Dispose());
            _idle.Clear();
        }

        _vocabularyGate.Dispose();
    }

    /// <summary>Takes an idle recognizer with the vocabulary. If there is none, makes room for a new one.</summary>
    private EmbeddedSpeechRecognizer? TakeIdle(SpeechVocabulary vocabulary)
    {
        lock (_lock)
        {
            if (_idle.FindLast(idle => idle.Recognizer.Vocabulary == vocabulary) is { } match)
            {
                _idle.Remove(match);
                return match.Recognizer;
            }

            if (_idle.Count > _slots.CurrentCount)
            {
                UnloadOldest();
            }

            return null;
        }
    }

    private void UnloadOldest()
    {
        _idle[0].Recognizer.Dispose();
        _idle.RemoveAt(0);
    }

    private async Task<SpeechVocabulary> GetVocabularyAsync(CancellationToken cancellationToken)
    {
        if (PocketSphinx.InstallationError is { } missing)
        {
            throw new VoiceUnavailableException(missing);
        }

        var slots = PhraseTemplates.GetSlotValues(clusters(), homeNames());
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

    private sealed record IdleRecognizer(EmbeddedSpeechRecognizer Recognizer, long ReturnedAt);
}
