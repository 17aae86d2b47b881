using System.Collections.Frozen;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>How a kind of alert appears as a problem. The rows are in <c>problem-kinds.tsv</c>.</summary>
/// <param name="Family">Alerts of one family on one target are one problem. By default, a kind is its own family.</param>
/// <param name="Advice">What a user can do.</param>
/// <param name="Rank">The row's position. Of the alerts of a problem, the one with the lowest rank names it.</param>
internal sealed record ProblemKind(string Family, string Advice, int Rank)
{
    /// <summary>The token lacks some read privileges. No alert has this kind.</summary>
    public const string PartlyVisible = "partly-visible";

    /// <summary>A background job of the server is failing. No alert has this kind.</summary>
    public const string BackgroundJob = "background-job";

    private const string NodeOutageFamily = "node";

    public static FrozenDictionary<string, ProblemKind> All { get; } = Load();

    /// <summary>Names the problem in its target's table row. Null if the alert's title serves, as in "Keeps crashing".</summary>
    public string? ShortTitle { get; init; }

    /// <summary>Replaces the advice if the target is a node, for a kind that guests have too.</summary>
    public string? NodeAdvice { get; init; }

    public TrustedAlertText Trusted { get; init; }

    public bool IsNodeOutage => Family is NodeOutageFamily;

    /// <summary>A kind that this version does not know has no advice.</summary>
    public static ProblemKind Get(string kind) => All.GetValueOrDefault(kind) ?? new(kind, "", int.MaxValue);

    /// <summary>Returns the most specific advice: that in an alert's evidence, the diagnosis's, or that for its kind.</summary>
    public static string GetAdvice(string kind, string? target, IEnumerable<Evidence> evidence, string? nextStep) =>
        Evidence.Find(evidence, EvidenceKind.Advice)
        ?? nextStep
        ?? (ResourceRef.Parse(target).Kind is ResourceKind.Node ? Get(kind).NodeAdvice : null)
        ?? Get(kind).Advice;

    private static FrozenDictionary<string, ProblemKind> Load() =>
        EmbeddedText
            .ReadTable(typeof(ProblemKind), "problem-kinds.tsv")
            .Select((row, rank) => KeyValuePair.Create(row[0], Parse(row, rank)))
            .ToFrozenDictionary(StringComparer.Ordinal);

    private static ProblemKind Parse(string[] row, int rank) =>
        new(row[1] is "" ? row[0] : row[1], row[3], rank)
        {
            ShortTitle = row[2] is "" ? null : row[2],
            Trusted = row is [_, _, _, _, not "" and var trusted, ..]
                ? Enum.Parse<TrustedAlertText>(trusted, ignoreCase: true)
                : TrustedAlertText.None,
            NodeAdvice = row.ElementAtOrDefault(5),
        };
}

/// <summary>The parts of a kind's alerts that hold only figures, fixed words and names that Proxmox validates.</summary>
internal enum TrustedAlertText
{
    None,

    /// <summary>The summary and the advice. The evidence can quote a log or a comment.</summary>
    Summary,
    All,
}
