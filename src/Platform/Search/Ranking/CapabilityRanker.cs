namespace Jarvis.Platform.Search;

/// <summary>Combines the scores by words and by meaning, and decides whether the best match is confident.</summary>
internal sealed class CapabilityRanker(IReadOnlyList<Capability> capabilities)
{
    private const double WordWeight = 0.3;

    /// <summary>A term such as "smtp" is found by its word score even if the model does not know it.</summary>
    private const double MinWordShare = 0.7;

    private static readonly Confidence WithMeaning = new(MinScore: 0.5, MinMargin: 0.07);
    private static readonly Confidence WordsOnly = new(MinScore: 0.7, MinMargin: 0.12);

    private readonly WordIndex _words = new(capabilities);
    private readonly RequestClassifier _classifier = new(capabilities.Where(c => c.Kind is CapabilityKind.Tool));
    private readonly bool[] _answersQuestions = [.. capabilities.Select(RequestClassifier.AnswersQuestions)];

    public IReadOnlyList<Capability> Capabilities => capabilities;

    public List<CapabilityMatch> Rank(
        string query,
        double[]? meaningScores,
        bool completesWords,
        Func<Capability, bool> isAllowed,
        int limit
    )
    {
        var form = _classifier.Classify(query);
        var wordScores = _words.Score(RequestClassifier.RemoveHowTo(query), completesWords);
        var matches = capabilities
            .Select(
                (capability, i) =>
                    new CapabilityMatch(capability, Combine(wordScores[i], meaningScores?[i]) * GetFormWeight(i, form))
            )
            .Where(match => match.Score > 0 && isAllowed(match.Capability))
            .OrderByDescending(match => match.Score)
            .ToList();
        if (matches.Count > 0)
        {
            var confidence = meaningScores is null ? WordsOnly : WithMeaning;
            var best = matches[0];
            var rivalScore = matches.Skip(1).FirstOrDefault(m => AreRivals(best.Capability, m.Capability))?.Score ?? 0;
            matches[0] = best with
            {
                IsConfident = best.Score >= confidence.MinScore && best.Score - rivalScore >= confidence.MinMargin,
            };
        }

        return [.. matches.Take(limit)];
    }

    private static double Combine(double words, double? meaning) =>
        meaning is { } similarity
            ? Math.Max((WordWeight * words) + ((1 - WordWeight) * similarity), MinWordShare * words)
            : words;

    /// <summary>
    /// A tool, its page and its manual section are different answers to the same request, and so are two sections of
    /// one manual page. Tools that share an example, such as those that start a VM and a container, differ only by the
    /// type of their target.
    /// </summary>
    private static bool AreRivals(Capability best, Capability other) =>
        best.Kind == other.Kind
        && best.Id.Split('#')[0] != other.Id.Split('#')[0]
        && !best.Examples.Intersect(other.Examples).Any();

    private double GetFormWeight(int index, RequestForm form) =>
        (capabilities[index].Kind, form) switch
        {
            (CapabilityKind.Tool, RequestForm.HowTo) => 0.8,
            (CapabilityKind.Tool, RequestForm.Question) when !_answersQuestions[index] => 0.72,
            (CapabilityKind.Tool, RequestForm.Command) when _answersQuestions[index] => 0.75,
            (CapabilityKind.Tool, _) or (CapabilityKind.Manual, RequestForm.HowTo) => 1,
            (CapabilityKind.Manual, _) => 0.75,
            _ => 0.88,
        };

    private sealed record Confidence(double MinScore, double MinMargin);
}
