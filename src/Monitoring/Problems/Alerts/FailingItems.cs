using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Words the failing checks, apps or services of one target: each in its own alert, and all in their problem.</summary>
internal static class FailingItems
{
    private const int MaxNamedApps = 3;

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
            AlertKinds.AppRestarting => LiveText.Create($"{items} in {target} {(isOne ? "keeps" : "keep")} restarting."),
            AlertKinds.AppUnhealthy => LiveText.Create($"{items} in {target} {(isOne ? "is" : "are")} unhealthy."),
            _ => LiveText.Create($"{items} failed on {target}."),
        };
    }

    /// <summary>Returns the leading alert of a problem, followed by those that one sentence can name with it.</summary>
    public static List<Alert> Find(IReadOnlyList<Alert> alerts) =>
        alerts switch
        {
            [{ Item: not null } lead, ..] when ListNames(lead).Any() =>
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

        var names = alerts.SelectMany(ListNames);
        var ordered = AlertKinds.IsApp(lead.Kind) ? names : names.Order(StringComparer.Ordinal);
        return Summarize(lead.Kind, [.. ordered], lead.Name).Text;
    }

    /// <summary>The names are untrusted text.</summary>
    public static IEnumerable<string> ListNames(Alert alert) => ListNames(alert.Kind, alert.Facts);

    public static IEnumerable<string> ListNames(string kind, JsonElement? facts) =>
        kind switch
        {
            AlertKinds.ServiceFailed => AlertFacts.Read<ItemFacts>(facts)?.Items?.Select(item => item.Name),
            AlertKinds.ServiceDown or AlertKinds.ServiceUnknown or AlertKinds.ServiceCertificate => AlertFacts
                .Read<ServiceCheckFacts>(facts)
                ?.Checks.Select(check => check.Name),
            _ when AlertKinds.IsApp(kind) => AlertFacts.Read<AppAlertFacts>(facts)?.Apps.Select(app => app.Name),
            _ => null,
        } ?? [];
}
