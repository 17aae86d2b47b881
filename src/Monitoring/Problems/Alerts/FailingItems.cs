using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Words the failing items of one target, such as checks or disks: each in its own alert, and all in their problem.</summary>
internal static class FailingItems
{
    private const int MaxNamedApps = 3;
    private const int MaxSentences = 8;

    public static LiveText Summarize(string kind, IReadOnlyCollection<string> names, LiveText target)
    {
        var items = NameList.Format(names, AlertKinds.IsApp(kind) ? MaxNamedApps : names.Count);
        var isOne = names.Count == 1;
        return kind switch
        {
            AlertKinds.ServiceDown => LiveText.Create($"Service check failing on {target}: {items}."),
            AlertKinds.ServiceUnknown => LiveText.Create($"Service check cannot run on {target}: {items}."),
            AlertKinds.ServiceCertificate => LiveText.Create($"Certificate expired or expiring on {target}: {items}."),
            AlertKinds.AppEngineDown => LiveText.Create($"Docker is down in {target}, where it ran {items}."),
            AlertKinds.AppFailed => LiveText.Create($"{items} in {target} {(isOne ? "has" : "have")} failed."),
            AlertKinds.AppRestarting => LiveText.Create(
                $"{items} in {target} {(isOne ? "keeps" : "keep")} restarting."
            ),
            AlertKinds.AppUnhealthy => LiveText.Create($"{items} in {target} {(isOne ? "is" : "are")} unhealthy."),
            _ => LiveText.Create($"{items} failed on {target}."),
        };
    }

    /// <summary>Returns the leading alert of a problem, followed by those of the other items that its summary names.</summary>
    public static List<Alert> Find(IReadOnlyList<Alert> alerts) =>
        alerts switch
        {
            [{ Item: not null } lead, ..] when HasOwnSentence(lead.Kind) || ListNames(lead).Any() =>
            [
                .. alerts
                    .Where(alert => (alert.Kind, alert.Target) == (lead.Kind, lead.Target) && alert.Item is not null)
                    .DistinctBy(alert => alert.Item),
            ],
            _ => [.. alerts.Take(1)],
        };

    /// <summary>Returns null unless there are several alerts. Apps are named latest first, and others by name.</summary>
    public static string? Summarize(IReadOnlyList<Alert> alerts)
    {
        if (alerts is not [var lead, _, ..])
        {
            return null;
        }

        if (HasOwnSentence(lead.Kind))
        {
            var sentences = alerts.Select(alert => alert.Summary).Distinct().ToList();
            var rest = sentences.Count > MaxSentences ? $" And {sentences.Count - MaxSentences} more." : "";
            return string.Join(' ', sentences.Take(MaxSentences)) + rest;
        }

        var names = alerts.SelectMany(ListNames);
        var ordered = AlertKinds.IsApp(lead.Kind) ? names : names.Order(StringComparer.Ordinal);
        return Summarize(lead.Kind, [.. ordered], lead.Name).Text;
    }

    /// <summary>Returns the evidence of all alerts. A problem shows one cause and one advice, so theirs are joined.</summary>
    public static List<Evidence> MergeEvidence(IReadOnlyList<Alert> alerts)
    {
        List<Evidence> evidence = [.. alerts.SelectMany(alert => alert.Evidence)];
        if (alerts is not [var lead, _, ..] || !HasOwnSentence(lead.Kind))
        {
            return evidence;
        }

        var explanations = evidence
            .Where(item => item.Kind is EvidenceKind.Cause or EvidenceKind.Advice)
            .GroupBy(item => item.Kind, item => item.Value)
            .Select(texts => (Kind: texts.Key, Text: string.Join(' ', texts.Distinct().Take(MaxSentences))))
            .Select(joined =>
                joined.Kind is EvidenceKind.Cause ? Evidence.ForCause(joined.Text) : Evidence.ForAdvice(joined.Text)
            );
        return
        [
            .. evidence.Where(item => item.Kind is not (EvidenceKind.Cause or EvidenceKind.Advice)).Distinct(),
            .. explanations,
        ];
    }

    /// <summary>The names are untrusted text.</summary>
    public static IEnumerable<string> ListNames(Alert alert) => ListNames(alert.Kind, alert.Facts);

    public static IEnumerable<string> ListNames(string kind, JsonElement? facts) =>
        kind switch
        {
            AlertKinds.ServiceFailed or AlertKinds.Disk => AlertFacts
                .Read<ItemFacts>(facts)
                ?.Items?.Select(item => item.Name),
            AlertKinds.DiskHealth or AlertKinds.PoolHealth or AlertKinds.ThinMetadata => AlertFacts
                .Read<ComponentFacts>(facts)
                ?.Components.Select(component => component.Id),
            AlertKinds.ServiceDown or AlertKinds.ServiceUnknown or AlertKinds.ServiceCertificate => AlertFacts
                .Read<ServiceCheckFacts>(facts)
                ?.Checks.Select(check => check.Name),
            _ when AlertKinds.IsApp(kind) => AlertFacts.Read<AppAlertFacts>(facts)?.Apps.Select(app => app.Name),
            _ => null,
        } ?? [];

    /// <summary>Whether each item has its own state or figure, so that one sentence cannot name several.</summary>
    private static bool HasOwnSentence(string kind) =>
        kind
            is AlertKinds.Disk
                or AlertKinds.DiskHealth
                or AlertKinds.PoolHealth
                or AlertKinds.ThinMetadata
                or AlertKinds.CpuTemperatureLimit
                or AlertKinds.DiskTemperature
                or AlertKinds.FanStopped
                or AlertKinds.Certificate
                or JournalPatrol.Kind;
}
