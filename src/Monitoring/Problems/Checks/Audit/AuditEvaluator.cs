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
    private const int MaxTextLength = 200;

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
        if (result.Evidence.Count > MaxEvidence)
        {
            evidence.Add(new("not listed", FormattableString.Invariant($"{result.Evidence.Count - MaxEvidence} more")));
        }

        List<ProposedCall> fixes =
        [
            .. result.Fixes.OrderBy(fix => fix.Description, StringComparer.Ordinal).Take(MaxEvidence),
        ];
        return new()
        {
            Id = Guid.CreateVersion7(facts.Now).ToString("N"),
            Kind = kind.Kind,
            Cluster = facts.View.Key,
            Target = result.Target,
            Rank = kind.Rank,
            Summary = result.Subject is null ? $"{kind.Title}." : $"{kind.Title}: {result.Subject}.",
            Evidence = evidence,
            Proposal = fixes.Count == 1 ? fixes[0] : null,
            Proposals = fixes.Count > 1 ? fixes : [],
            Commands = [.. result.Commands.OrderBy(command => command.Command, StringComparer.Ordinal)],
            State = RecommendationState.New,
            FoundAt = facts.Now,
        };
    }
}
