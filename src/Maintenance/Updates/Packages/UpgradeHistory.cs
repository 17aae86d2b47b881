using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Logs the upgrades of nodes and containers as events, which the Updates page lists. They never quote apt.</summary>
internal sealed class UpgradeHistory(EventLog events)
{
    public void Record(SshAptHost host, PendingUpgrade upgrade, bool succeeded, ToolRun run)
    {
        var packages = Plural.Format(upgrade.Steps.Count, "package");
        events.TryPost(
            new()
            {
                Type = succeeded ? "packages.upgraded" : "packages.upgrade-failed",
                Severity = succeeded ? Severity.Info : Severity.Warning,
                Source = Source.System,
                Summary = succeeded
                    ? $"Updated {packages} on {host.TargetName}."
                    : $"The update of {packages} on {host.TargetName} failed or was not confirmed.",
                Cluster = host.Shell.Cluster.Key,
                Target = host.Target,
                Correlation = run.AuditId,
            }
        );
    }
}
