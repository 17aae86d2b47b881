using System.Numerics.Tensors;

namespace Jarvis.Platform.Search;

/// <summary>Scores entries by how close the meaning of their phrases is to a query.</summary>
internal sealed class VectorIndex
{
    /// <summary>The share of the score that comes from the nearest phrase. The rest is from the mean of all phrases.</summary>
    private const double PhraseWeight = 0.43;

    /// <summary>Neutral words replace the placeholders. "My guest" would make all questions about guests alike.</summary>
    private static readonly (string Placeholder, string Words)[] PlaceholderWords =
    [
        ("{guest}", "it"),
        ("{node}", "the host"),
        ("{storage}", "my storage"),
        ("{app}", "the app"),
        ("{camera}", "driveway"),
        ("{device}", "device"),
        ("{address}", "192.168.1.50"),
        ("{clock}", "3 am"),
        ("{name}", "x"),
        ("{number}", "4"),
    ];

    private readonly (float[][] Phrases, float[] Mean)[] _entries;

    private VectorIndex(IEnumerable<float[][]> entries) =>
        _entries = [.. entries.Select(phrases => (phrases, GetMean(phrases)))];

    /// <summary>Returns null if the model is unavailable.</summary>
    public static VectorIndex? Create(
        IReadOnlyList<Capability> capabilities,
        EmbeddingCache cache,
        CancellationToken cancellationToken
    )
    {
        var phrases = capabilities.Select(GetPhrases).ToList();
        return cache.GetOrCompute(phrases.SelectMany(texts => texts), cancellationToken) is { } vectors
            ? new(phrases.Select(texts => Array.ConvertAll(texts, text => vectors[text])))
            : null;
    }

    /// <summary>Returns a score from 0 to 1 for each entry, or null if the model is unavailable.</summary>
    public double[]? Score(string query, EmbeddingModel model)
    {
        if (model.Encode(Normalize(query)) is not { } vector)
        {
            return null;
        }

        return Array.ConvertAll(_entries, entry =>
        {
            var nearest = entry.Phrases.Max(phrase => TensorPrimitives.Dot<float>(phrase, vector));
            var mean = TensorPrimitives.Dot<float>(entry.Mean, vector);
            return Math.Clamp((PhraseWeight * nearest) + ((1 - PhraseWeight) * mean), 0, 1);
        });
    }

    /// <summary>The passages of the manual are left out: encoding them would triple the time of the first search.</summary>
    private static string[] GetPhrases(Capability capability)
    {
        string[] description = capability.Kind is CapabilityKind.Tool ? [capability.Summary] : [];
        string[] phrases = [capability.Title, .. description, .. capability.Examples, .. capability.Aliases];
        return Array.ConvertAll(phrases, Normalize);
    }

    private static string Normalize(string text) =>
        PlaceholderWords.Aggregate(text.ToLowerInvariant().TrimEnd('?', '!', '.', ' '), (result, pair) =>
            result.Replace(pair.Placeholder, pair.Words, StringComparison.Ordinal)
        );

    private static float[] GetMean(float[][] vectors)
    {
        var sum = new float[SentenceEncoder.Dimensions];
        foreach (var vector in vectors)
        {
            TensorPrimitives.Add(sum, vector, sum);
        }

        TensorPrimitives.Divide(sum, TensorPrimitives.Norm(sum), sum);
        return sum;
    }
}
