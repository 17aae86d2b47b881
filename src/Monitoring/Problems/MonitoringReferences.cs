using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The targets of alert thresholds and maintenance windows, which are deleted with their cluster.</summary>
internal sealed class MonitoringReferences(
    MonitorSettingsStore thresholds,
    RemediationRuleStore rules,
    TimeProvider time
) : IReferenceSource<MonitorSettings>
{
    private const string Effect = "It will be deleted.";

    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        var ofWindows =
            from window in await rules.GetWindowsAsync(cancellationToken)
            where !(window.Until <= time.GetUtcNow())
            from target in ListStorage(window.Cluster, window.Target)
            select new Reference(target, "A maintenance window", Effect);
        return Read(await thresholds.ReadAsync(cancellationToken))
            .Select(target => new Reference(target, "An alert threshold", Effect))
            .Concat(ofWindows);
    }

    public IEnumerable<ReferenceTarget> Read(MonitorSettings request) =>
        request
            .Targets.Keys.Select(key => key.Split(' '))
            .Where(parts => parts.Length == 2)
            .SelectMany(parts => ListStorage(parts[0], parts[1]).Prepend(new(ReferenceKind.Cluster, parts[0])));

    private static IEnumerable<ReferenceTarget> ListStorage(string cluster, string target) =>
        ReferenceTarget.From(ReferenceKind.Storage, [ResourceRef.Parse(target).StorageParts?.Name], cluster);
}
