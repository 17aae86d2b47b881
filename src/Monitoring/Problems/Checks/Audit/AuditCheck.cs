using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The result of a check for one target. Without evidence, the target passed.</summary>
/// <param name="Target"><c>cluster</c>, <c>node/NAME</c> or <c>guest/VMID</c>.</param>
/// <param name="Subject">Names the target in the summary. Null for the cluster as a whole.</param>
/// <param name="Evidence">The settings that caused the recommendation.</param>
internal sealed record AuditResult(string Target, string? Subject, IReadOnlyList<Evidence> Evidence)
{
    /// <summary>The tool calls that would fix the recommendation.</summary>
    public IReadOnlyList<ProposedCall> Fixes { get; init; } = [];

    public IReadOnlyList<FixCommand> Commands { get; init; } = [];

    /// <summary>The guests of a merged result.</summary>
    public IReadOnlyList<int> Vmids { get; init; } = [];
}

/// <summary>A feature's checks of the configuration. Every implementation is found by type.</summary>
internal interface IAuditCheckSet
{
    IReadOnlyList<AuditCheck> All { get; }
}

/// <summary>A check of the configuration. It returns no result for a target whose data could not be read.</summary>
internal sealed record AuditCheck(string Kind, Func<AuditFacts, IEnumerable<AuditResult>> Run)
{
    public static IReadOnlyList<AuditCheck> All { get; } =
    [
        .. ServerTypes
            .CreateAll<IAuditCheckSet>()
            .SelectMany(set => set.All)
            .OrderBy(check => RecommendationKind.All[check.Kind].Position),
    ];

    public static AuditCheck ForCluster(string kind, Func<AuditContext, IEnumerable<Evidence>> find) =>
        new(kind, facts => Evaluate(new(facts), ResourceRef.Cluster, null, find));

    public static AuditCheck ForNodes(string kind, Func<AuditContext, IEnumerable<Evidence>> find) =>
        new(kind, facts => facts.Nodes.SelectMany(node => Evaluate(new(facts, node.Name), node.Ref, node.Name, find)));

    /// <summary>Creates a check with one recommendation per guest. Guests that are not of <paramref name="type"/> pass.</summary>
    public static AuditCheck ForGuests(
        string kind,
        GuestType? type,
        Func<AuditContext, AuditedGuest, IEnumerable<Evidence>> find
    ) =>
        new(kind, facts =>
            facts.Guests.SelectMany(guest =>
                Evaluate(new(facts, guest.Node), AuditFacts.GetTarget(guest), AuditContext.Describe(guest), context =>
                        type is null || guest.Type == type ? find(context, context.ReadSettings(guest)) : []
                    )
                    .Select(result => result with { Fixes = FindFixes(kind, new(facts, guest.Node), guest, result) })
            )
        );

    /// <summary>Merges the recommendations of all guests into one, for advice that applies to many guests of a normal cluster.</summary>
    public AuditCheck Merged() => this with { Run = facts => Merge([.. Run(facts)], facts.Guests.Count()) };

    /// <summary>Returns the subject of a merged result.</summary>
    public static string DescribeGuests(int count) => Plural.Format(count, "guest");

    /// <summary>Returns one piece of evidence if the condition is true.</summary>
    public static IEnumerable<Evidence> When(bool condition, string label, string value) =>
        condition ? [new(label, value)] : [];

    private static List<ProposedCall> FindFixes(
        string kind,
        AuditContext context,
        GuestView guest,
        AuditResult result
    ) =>
        [
            .. result
                .Evidence.Select(item => HardwareFixes.Find(kind, context, context.ReadSettings(guest), item))
                .OfType<ProposedCall>()
                .Distinct(),
        ];

    private static List<AuditResult> Merge(List<AuditResult> results, int guestCount)
    {
        List<Evidence> guests =
        [
            .. results
                .Where(result => result.Evidence.Count > 0)
                .Select(result => new Evidence(
                    result.Subject!,
                    string.Join(", ", result.Evidence.Select(item => $"{item.Label} {item.Value}"))
                )
                {
                    Item = result.Evidence[0].Item,
                }),
        ];
        var isUnknown = guests.Count == 0 && results.Count < guestCount;
        return isUnknown
            ? []
            :
            [
                new(ResourceRef.Cluster, DescribeGuests(guests.Count), guests)
                {
                    Fixes = [.. results.SelectMany(result => result.Fixes)],
                    Vmids =
                    [
                        .. results
                            .Where(result => result.Evidence.Count > 0)
                            .Select(result => ResourceRef.Parse(result.Target).Vmid)
                            .OfType<int>(),
                    ],
                },
            ];
    }

    private static List<AuditResult> Evaluate(
        AuditContext context,
        string target,
        string? subject,
        Func<AuditContext, IEnumerable<Evidence>> find
    )
    {
        List<Evidence> evidence = [.. find(context)];
        return context.IsIncomplete ? [] : [new(target, subject, evidence)];
    }
}
