using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection.Periodic;

/// <summary>
/// The latest alert conditions of one cluster's periodic checks, by alert kind and scope. A scope, such as a node name,
/// separates the results that are replaced independently.
/// </summary>
internal sealed class CheckResults(IEnumerable<Alert> active)
{
    /// <summary>The scope of backup jobs that failed before they reached a guest.</summary>
    public const string JobsScope = "jobs";

    private readonly Dictionary<(string Kind, string Scope), IReadOnlyList<AlertCondition>> _conditions = active
        .GroupBy(a => (a.Kind, GetScope(a)))
        .ToDictionary(g => g.Key, IReadOnlyList<AlertCondition> (g) => [.. g.Select(ToCondition)]);

    public IReadOnlyList<AlertCondition> All => [.. _conditions.Values.SelectMany(c => c).DistinctBy(c => c.Key)];

    public IReadOnlyList<AlertCondition> Get(string kind, string scope) =>
        _conditions.GetValueOrDefault((kind, scope)) ?? [];

    public void Set(string kind, string scope, IEnumerable<AlertCondition> conditions) =>
        _conditions[(kind, scope)] = [.. conditions];

    public void RemoveAll(Func<AlertCondition, bool> predicate)
    {
        foreach (var (key, conditions) in _conditions.ToList())
        {
            Set(key.Kind, key.Scope, conditions.Where(condition => !predicate(condition)));
        }
    }

    private static AlertCondition ToCondition(Alert alert) =>
        new(alert.Kind, alert.Target, alert.Node, alert.Name, alert.Severity, alert.Summary, alert.Why)
        {
            HasVolatileSummary = true,
        };

    /// <summary>Returns the key of the check whose next result decides whether the alert still applies.</summary>
    private static string GetScope(Alert alert) =>
        alert.Kind switch
        {
            AlertKinds.BackupFailed when alert.Target.StartsWith("node/", StringComparison.Ordinal) => JobsScope,
            AlertKinds.BackupOverdue
            or AlertKinds.BackupFailed
            or AlertKinds.BackupVerification
            or AlertKinds.CheckFailed => "",
            AlertKinds.DiskForecast => "",
            AlertKinds.StorageForecast => alert.Target,
            _ => alert.Node ?? "",
        };
}
