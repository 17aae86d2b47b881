using System.ComponentModel;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The list of problems, for the assistant and MCP clients.</summary>
internal sealed class ProblemTools(
    ProblemService problems,
    HealthSource health,
    HealthScanWorker scans,
    TargetResolver resolver
)
{
    private const int MaxAffected = 10;

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description("What is wrong now, worst first, one row per cause: what is affected, the cause and the fix.")
    ]
    [Examples(
        "what is wrong",
        "any problems",
        "does anything need my attention",
        "is anything broken right now",
        "is everything ok",
        "what should I fix first",
        "list the current issues",
        "anything I should worry about",
        "are we good",
        "is anything wrong",
        "are there any issues in the cluster",
        "anything I should know about",
        "anything urgent",
        "what needs fixing",
        "anything I need to do",
        "what should I look at first",
        "is anything on fire",
        "any trouble today",
        "is there a problem with {node}",
        "anything wrong with {guest}",
        "any problems with {storage}",
        "why is there a red badge",
        "what is the most serious problem",
        "what is red on the dashboard",
        "can I go to bed without worrying",
        "do I need to worry about anything",
        "how long has this problem existed",
        "nothing works",
        "what is the worst thing at the moment",
        "are things ok",
        "something feels off today",
        "everything is sluggish",
        "any red flags",
        "anything weird going on",
        "what is broken",
        "is anything failing",
        "anything I need to deal with",
        "any bad news",
        "is something down or broken",
        "what is the warning about",
        "is anything unhealthy",
        "anything to check before I leave",
        "the internet is down",
        "is DNS down"
    )]
    [OfferedTo(Audiences.Chat | Audiences.SmallChat)]
    [Headline(
        "{?@resolved}{items#past problem}.",
        "{?@resolved}No past problems.",
        "{items#problem needs/problems need} attention.",
        "{?unread}It is unknown whether there are problems.",
        "{?isChecking}No problem is open so far.",
        "No problem is open."
    )]
    [ShowTable(
        "items",
        "Problem: summary | Severity: level | Started: since | resolvedAt | Likely cause: cause",
        "Fix: [{?fix.state=proposed}awaits approval][{?fix.state=running,verifying}in progress]",
        "Action: {?fix.state=proposed}{fix.action} | notChecked",
        LinksToProblem = true
    )]
    [ShowWarning(
        ".",
        "[{?isChecking}The first checks have not finished yet. ][{uncheckedCount#item} could not be checked.]"
    )]
    [ShowText("The Problems page lists {recommendationCount#open recommendation}.")]
    public async Task<ProblemReport> GetProblemsAsync(
        ClusterKey? cluster = null,
        [Description("list past problems instead")] bool resolved = false,
        [Description(QuotesParameter.Description)] bool quotes = false,
        CancellationToken cancellationToken = default
    )
    {
        var clusters = resolver.GetClusters(cluster);
        if (problems.Error is { } error)
        {
            throw new ReadFailedException($"Problems cannot be listed: {error}");
        }

        var selected = cluster is null ? null : clusters[0];
        var listed = resolved
            ? await problems.ListResolvedAsync(selected, cancellationToken)
            : await problems.ListOpenAsync(selected, cancellationToken);
        var onlyCluster = clusters is [var only] ? only.Key : null;
        var states = clusters.Select(live => health.GetHealth(live).State).ToList();
        var report = new ProblemReport(
            [.. listed.Take(FanOutQuery.MaxRows).Select(problem => ToRow(problem, onlyCluster))],
            Math.Max(0, listed.Count - FanOutQuery.MaxRows),
            [.. clusters.Zip(states, FindUnread).OfType<UnreadSource>()]
        )
        {
            IsQuoteRequested = quotes,
        };
        if (resolved)
        {
            return report;
        }

        // Recommendations are not filtered by access scope.
        var wholeClusters = clusters.Where(live => live.CanSeeAll()).Select(live => live.Key).ToList();
        return report with
        {
            IsChecking = states.Exists(state =>
                state is { FirstChecksFinished: false, Level: not HealthLevel.Unknown }
            ),
            UncheckedCount = states.Sum(state => state.UncheckedCount),
            RecommendationCount = RecommendationTools.ListOpen(scans, wholeClusters).Count,
        };
    }

    internal static ProblemRow ToRow(Problem problem, string? onlyCluster = null) =>
        new(
            problem.Id,
            problem.Cluster,
            problem.Level,
            problem.Target,
            problem.Summary,
            problem.Related,
            NameList.Format([.. problem.Affected.Select(resource => resource.Name)], MaxAffected),
            problem.Cause,
            problem.Fix with
            {
                Offers = [],
            },
            problem.Since,
            problem.AcknowledgedBy,
            problem.SilencedUntil,
            problem.SilenceReason ?? problem.AcknowledgeReason
        )
        {
            IsDescriptionTrusted = problem.IsDescriptionTrusted,
            Title = problem.TrustedTitle,
            Kind = problem.Kind,
            ResolvedAt = problem.ResolvedAt,
            NotChecked = problem.NotChecked,
            Vmids = ListGuests(problem, onlyCluster ?? problem.Cluster) is { Count: > 0 } vmids ? vmids : null,
        };

    private static UnreadSource? FindUnread(LiveCluster cluster, HealthState state) =>
        TargetResolver.GetReadProblem(cluster)
        ?? (state.Level is HealthLevel.Unknown ? new(cluster.Key, state.Summary) : null);

    // A backup server's problem can affect the guests of several clusters.
    private static List<int> ListGuests(Problem problem, string? cluster) =>
        [
            .. problem
                .Affected.Where(resource => resource.Cluster == cluster && !resource.IsReplaced)
                .Select(resource => ResourceRef.Parse(resource.Target).Vmid)
                .OfType<int>(),
        ];
}

/// <summary>The problems, and the reasons why an empty list may not mean that all is well.</summary>
public sealed record ProblemReport(
    IReadOnlyList<ProblemRow> Items,
    [Unit(UnitKind.Count)] int NotShown,
    IReadOnlyList<UnreadSource> Unread
) : IQuotingResult
{
    /// <summary>Whether the first checks of a cluster have not finished.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsChecking { get; init; }

    [Unit(UnitKind.Count), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int UncheckedCount { get; init; }

    [Unit(UnitKind.Count), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int RecommendationCount { get; init; }

    internal bool IsQuoteRequested { get; init; }

    public bool QuotesUntrustedText() => Unread.Count > 0 || Items.Any(row => row.QuotesUntrustedText());

    object? IStructuredResult.WithoutUntrustedText()
    {
        if (!QuotesUntrustedText())
        {
            return this;
        }

        return IsQuoteRequested
            ? null
            : this with
            {
                Items = [.. Items.Select(row => row.WithoutQuotes())],
                Unread = [.. Unread.Select(source => source.WithoutQuotes())],
            };
    }
}

/// <summary>A problem. <c>Reason</c> is why a user silenced or acknowledged it.</summary>
public sealed record ProblemRow(
    string Id,
    string? Cluster,
    HealthLevel Level,
    string Target,
    string Summary,
    IReadOnlyList<string> Related,
    string Affected,
    string? Cause,
    ProblemFix Fix,
    DateTimeOffset? Since,
    string? AcknowledgedBy,
    DateTimeOffset? SilencedUntil,
    string? Reason
) : IQuotingResult
{
    /// <summary>All affected guests in the requested cluster, or else in the problem's cluster.</summary>
    [Unit(UnitKind.GuestId), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<int>? Vmids { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? ResolvedAt { get; init; }

    /// <summary>Why there is no current measurement. The summary is the last one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? NotChecked { get; init; }

    /// <summary>Whether <c>quotes</c> returns more about the problem.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasQuotes { get; init; }

    internal bool IsDescriptionTrusted { get; init; }

    /// <inheritdoc cref="Problem.TrustedTitle"/>
    internal string Title { get; init; } = "";

    internal string Kind { get; init; } = "";

    public bool QuotesUntrustedText() => !IsDescriptionTrusted || Reason is not null;

    /// <summary>Returns the row with only what follows from the problem's kind and target.</summary>
    internal ProblemRow WithoutQuotes() =>
        IsDescriptionTrusted
            ? this with
            {
                Reason = null,
                HasQuotes = Reason is not null,
            }
            : this with
            {
                Summary = $"{Title}.",
                Related = [],
                Affected = "",
                Cause = null,
                Fix = new(Fix.State, null, null, ProblemKind.GetAdvice(Kind, Target, [], null)),
                Reason = null,
                NotChecked = NotChecked is null ? null : "There is no current measurement.",
                HasQuotes = true,
            };
}
