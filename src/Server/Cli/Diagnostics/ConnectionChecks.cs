using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>
/// Checks the connection to each cluster, whether it is in the configuration or was added in the dashboard.
/// </summary>
internal static class ConnectionChecks
{
    public static async Task<IReadOnlyList<CheckResult>> RunAsync(
        IConfiguration configuration,
        DataFolder data,
        DoctorClusterReader reader,
        CancellationToken cancellationToken
    )
    {
        var findings = new List<CheckResult>();
        var clusters = configuration.GetSection("Clusters").Get<List<ClusterOptions>>() ?? [];
        try
        {
            var (added, paused) = ClusterStore.ReadFrom(data, SecretsSetup.CreateProtector(configuration));
            // Same rules as the server: the configuration takes precedence, simulated clusters exist only inside the
            // server, and paused clusters are not queried.
            foreach (var stored in added.Where(s => s.Scenario is null && clusters.All(c => c.Key != s.Key)).ToList())
            {
                if (stored.LoadError is { } damage)
                {
                    findings.Add(
                        new(
                            CheckStatus.Fail,
                            $"Cluster {stored.Key}: {damage}",
                            "remove it on the clusters page and add it again, or restore a backup"
                        )
                    );
                }
                else
                {
                    clusters.Add(stored.ToOptions());
                }
            }

            findings.AddRange(
                clusters
                    .Where(c => paused.Contains(c.Key))
                    .Select(c => new CheckResult(CheckStatus.Ok, $"Cluster {c.Key}: paused, not checked"))
            );
            clusters.RemoveAll(c => paused.Contains(c.Key));
        }
        catch (DbException e)
        {
            findings.Add(
                new(
                    CheckStatus.Fail,
                    $"Clusters: cannot read the clusters that were added in the dashboard: {e.Message}",
                    "see the result for jarvis.db above"
                )
            );
        }

        var results = await Task.WhenAll(
            clusters.Select(async c => (c.Key, Findings: await reader.DiagnoseAsync(c, cancellationToken)))
        );
        findings.AddRange(
            from cluster in results
            from finding in cluster.Findings
            select new CheckResult(
                finding.Ok ? CheckStatus.Ok : CheckStatus.Fail,
                $"Cluster {cluster.Key}: {finding.Text}",
                finding.Fix
            )
        );
        return findings;
    }
}
