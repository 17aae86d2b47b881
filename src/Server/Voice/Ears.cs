using System.Text;
using System.Threading.Channels;
using Jarvis.Server.Agent.Understanding;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Voice;

/// <summary>The embedded speech recognition: a few recognisers that are made when they are first needed, and anew when other things are there.</summary>
internal sealed class Ears : IDisposable
{
    private const int Most = 4;
    private readonly Func<IEnumerable<ClusterView>> _clusters;
    private readonly Func<HouseNames> _house;
    private readonly Channel<Recogniser?> _free = Channel.CreateBounded<Recogniser?>(Most);
    private readonly SemaphoreSlim _making = new(1);
    private (string Names, Vocabulary Made)? _vocabulary;

    public Ears(Func<IEnumerable<ClusterView>> clusters, Func<HouseNames> house)
    {
        (_clusters, _house) = (clusters, house);
        for (var i = 0; i < Most; i++)
        {
            _free.Writer.TryWrite(null);
        }
    }

    /// <summary>Waits for a recogniser that knows what there is now; it is to be given back.</summary>
    /// <exception cref="MissingException">Something is not installed.</exception>
    public async Task<Recogniser> TakeAsync(CancellationToken cancellationToken)
    {
        var one = await _free.Reader.ReadAsync(cancellationToken);
        try
        {
            var vocabulary = await VocabularyAsync(cancellationToken);
            if (one?.Vocabulary == vocabulary)
            {
                return one;
            }

            one?.Dispose();
            one = null;
            return await Task.Run(() => Recogniser.Open(vocabulary), cancellationToken);
        }
        catch
        {
            GiveBack(one);
            throw;
        }
    }

    public void GiveBack(Recogniser? one)
    {
        if (!_free.Writer.TryWrite(one))
        {
            one?.Dispose();
        }
    }

    public void Dispose()
    {
        _free.Writer.TryComplete();
        while (_free.Reader.TryRead(out var one))
        {
            one?.Dispose();
        }

        _making.Dispose();
    }

    private async Task<Vocabulary> VocabularyAsync(CancellationToken cancellationToken)
    {
        if (PocketSphinx.Missing is { } missing)
        {
            throw new MissingException(missing);
        }

        var places = Phrases.Names(_clusters(), _house());
        var names = string.Join('\n', places.SelectMany(p => p.Value.Prepend(p.Key)));
        await _making.WaitAsync(cancellationToken);
        try
        {
            if (_vocabulary is { } known && known.Names == names)
            {
                return known.Made;
            }

            var made = await MakeAsync(places, cancellationToken);
            _vocabulary = (names, made);
            return made;
        }
        finally
        {
            _making.Release();
        }
    }

    private static async Task<Vocabulary> MakeAsync(
        IReadOnlyDictionary<string, IReadOnlyList<string>> places,
        CancellationToken cancellationToken
    )
    {
        var grammar = new Grammar(places);
        var dictionary = await Pronunciations.OfAsync(
            grammar.Words,
            File.ReadLines($"{PocketSphinx.Models}/cmudict-en-us.dict"),
            words => GuessAsync(words, cancellationToken)
        );
        return new(dictionary, grammar);
    }

    private static async Task<IReadOnlyList<string>> GuessAsync(
        IReadOnlyList<string> words,
        CancellationToken cancellationToken
    )
    {
        var file = Path.GetTempFileName();
        try
        {
            // Each is a sentence, so that none changes how its neighbour is said.
            await File.WriteAllLinesAsync(file, words.Select(w => $"{w}."), cancellationToken);
            var said = Encoding.UTF8.GetString(
                await Programs.RunAsync("espeak-ng", ["-q", "--ipa", "-v", "en-us", "-f", file], cancellationToken)
            );
            return said.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
