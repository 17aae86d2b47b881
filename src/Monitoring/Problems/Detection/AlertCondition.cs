using System.Text.Json;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

internal enum MeasuredItem
{
    Current,

    /// <summary>A new measurement is expected soon, as after a start.</summary>
    Pending,

    /// <summary>The target is off or unreadable.</summary>
    Missing,
}

/// <summary>
/// A problem found by one evaluation. The same condition in consecutive evaluations maps to one <see cref="Alert"/>.
/// Write a guest in its text as <c>{guest.LiveName}</c>.
/// </summary>
internal sealed record AlertCondition(
    string Kind,
    string Target,
    string? Node,
    string Name,
    AlertSeverity Severity,
    LiveText LiveSummary,
    IReadOnlyList<Evidence> Evidence
)
{
    public string Summary => LiveSummary.Text;

    /// <summary>
    /// Identifies the failing part of the target, which then has its own alert, fix and recovery. It is stored, so it must
    /// outlast a rename.
    /// </summary>
    public string? Item { get; init; }

    /// <summary>The key of the condition that causes this one.</summary>
    public (string Kind, string Target)? Parent { get; init; }

    /// <summary>The ID of the alert outside the cluster, such as a backup server's, that causes this condition.</summary>
    public string? ExternalCause { get; init; }

    /// <summary>
    /// The summary contains numbers that change between evaluations. Such a change alone does not update the alert.
    /// </summary>
    public bool HasVolatileSummary { get; init; }

    /// <summary>
    /// The keys of the unrelated causes that share this alert, or null. They are stored, so they must not contain wording.
    /// An acknowledgement or silence does not cover a cause that is added later.
    /// </summary>
    public IReadOnlyList<string>? CauseKeys { get; init; }

    /// <summary>Whether this repeats an earlier result, which keeps an alert open but never raises one.</summary>
    public MeasuredItem Measurement { get; init; }

    /// <summary>Set with <see cref="AlertFacts.Write"/>.</summary>
    public JsonElement? Facts { get; init; }

    /// <summary>Null if no threshold that users can change decides about this condition.</summary>
    public ThresholdBasis? Basis { get; init; }

    public (string Kind, string Target) Key => (Kind, Target);

    public AlertIdentity Identity => new(Kind, Target, Item);

    public ResourceRef Resource => ResourceRef.Parse(Target);

    /// <summary>The name, for the text of a condition that has this one as a child.</summary>
    public LiveText GetLiveName() => LiveText.ForTarget(Target, Name);

    /// <summary>The fix of a known error. A check passes it in its facts, and an alert stores it beside them.</summary>
    public ProposedCall? Offer
    {
        get =>
            GetFacts<KnownErrorFacts>()?.Offer is { Description: not null } offer
                ? new(offer.Tool, offer.Arguments, LiveText.Import(offer.Description, LiveSummary))
                : field;
        init;
    }

    /// <summary>Returns the condition that keeps an alert as it is.</summary>
    public static AlertCondition From(Alert alert) =>
        new(alert.Kind, alert.Target, alert.Node, alert.Name, alert.Severity, alert.LiveSummary, alert.Evidence)
        {
            Item = alert.Item,
            CauseKeys = alert.CauseKeys,
            Facts = alert.Facts,
            Offer = alert.Offer,
        };

    public bool AddsCauseTo(Alert alert)
    {
        if (CauseKeys is null)
        {
            return false;
        }

        return alert.CauseKeys is null
            ? OldAlertCauses.HasFurtherCause(alert, Evidence)
            : CauseKeys.Except(alert.CauseKeys).Any();
    }

    public TFacts? GetFacts<TFacts>()
        where TFacts : class => AlertFacts.Read<TFacts>(Facts);
}
