using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The recommendations of an audit, and all checks that ran, whether they passed or not.</summary>
internal sealed record AuditOutcome(
    IReadOnlyList<Recommendation> Recommendations,
    IReadOnlySet<(string Kind, string Target)> Checked
);

/// <summary>Runs every configuration check. Makes no calls.</summary>
internal static class AuditEvaluator
{
    public const int MaxEvidence = 25;
    public const string UnlistedLabel = "not listed";
    private const int MaxTextLength = 200;

    /// <summary>A stored recommendation must fit into an event. The next health check corrects the count of the others.</summary>
    [Limit("Guests of one recommendation whose deletion changes its count at once")]
    private const int MaxTrackedGuests = 500;

    public static AuditOutcome Evaluate(AuditFacts facts)
    {
        List<Recommendation> recommendations = [];
        HashSet<(string Kind, string Target)> completed = [];
        foreach (var check in AuditCheck.All)
        {
            foreach (var result in check.Run(facts))
            {
                completed.Add((check.Kind, result.Target));
                if (result.Evidence.Count > 0)
                {
                    recommendations.Add(
                        CreateRecommendation(
                            facts,
                            RecommendationKind.All[check.Kind],
                            AddRemedies(facts, check.Kind, result)
                        )
                    );
                }
            }
        }

        return new(recommendations, completed);
    }

    public static string Summarize(string title, string? subject) =>
        subject is null ? $"{title}." : $"{title}: {subject}.";

    /// <summary>Appends a row that counts the evidence that is left out, if any.</summary>
    public static List<Evidence> AddUnlisted(List<Evidence> listed, int total) =>
        total > listed.Count
            ? [.. listed, new(UnlistedLabel, FormattableString.Invariant($"{total - listed.Count} more"))]
            : listed;

    private static AuditResult AddRemedies(AuditFacts facts, string kind, AuditResult result)
    {
        // The labels of a merged result are the names of its guests.
        List<AlertItem> items =
        [
            .. result
                .Evidence.Select(evidence => evidence.Item ?? (result.Vmids.Count > 0 ? null : new(evidence.Label)))
                .OfType<AlertItem>(),
        ];
        var vmids = result.Vmids.Count == 0 ? null : string.Join(',', result.Vmids);
        var remedies = Remedy.Resolve(kind, RemedyValues.Create(facts.View, result.Target, items, ("vmids", vmids)));
        return result with { Fixes = [.. result.Fixes, .. remedies.Offers], Commands = remedies.Commands };
    }

    private static Recommendation CreateRecommendation(AuditFacts facts, RecommendationKind kind, AuditResult result)
    {
        // Sorted, because Proxmox returns many lists in random order and a changed recommendation is stored again.
        List<Evidence> evidence =
        [
            .. result
                .Evidence.OrderBy(item => item.Label, StringComparer.Ordinal)
                .ThenBy(item => item.Value, StringComparer.Ordinal)
                .Take(MaxEvidence)
                .Select(item =>
                    item with
                    {
                        Label = PlainText.Shown(item.Label, MaxTextLength),
                        Value = PlainText.Shown(item.Value, MaxTextLength),
                        // The recommendation must equal its stored copy, which has neither.
                        Slot = null,
                        Item = null,
                    }
                ),
        ];
        List<ProposedCall> fixes =
        [
            .. result.Fixes.OrderBy(fix => fix.Description, StringComparer.Ordinal).Take(MaxEvidence),
        ];
        var recommendation = new Recommendation
        {
            Id = Guid.CreateVersion7(facts.Now).ToString("N"),
            Kind = kind.Kind,
            Cluster = facts.View.Key,
            Target = result.Target,
            Rank = kind.Rank,
            Summary = Summarize(kind.Title, result.Subject),
            Guests = result.Vmids.Count == 0 ? null : new(result.Vmids.Count, [.. result.Vmids.Take(MaxTrackedGuests)]),
            Evidence = AddUnlisted(evidence, result.Evidence.Count),
            Commands = [.. result.Commands.OrderBy(command => command.Command, StringComparer.Ordinal)],
            State = RecommendationState.New,
            FoundAt = facts.Now,
        };
        return recommendation.WithFixes(fixes);
    }
}
