using System.Data.Common;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Compares the configured protections with the clusters, for <c>jarvis doctor</c>.</summary>
internal static class ProtectionChecks
{
    public static async Task<IReadOnlyList<CheckResult>> RunAsync(
        IConfiguration configuration,
        DataFolder data,
        DoctorClusterReader reader,
        CancellationToken cancellationToken
    )
    {
        var options = configuration.GetSection(GateOptions.Section).Get<GateOptions>() ?? new();
        var rules = UnmatchedRules.FromConfiguration(SafetyOptionsMapper.Map(options));
        if (rules.Count == 0)
        {
            return [];
        }

        var clusters = configuration.GetSection("Clusters").Get<List<ClusterOptions>>() ?? [];
        var skippedClusters = AddStoredClusters(clusters, configuration, data);
        if (clusters.Count + skippedClusters.Count == 0)
        {
            return [];
        }

        var results = await Task.WhenAll(clusters.Select(c => reader.ReadInventoryAsync(c, cancellationToken)));
        var inventories = results.OfType<ClusterInventory>().ToList();
        if (inventories.Count == 0)
        {
            return
            [
                new(
                    CheckStatus.Warn,
                    "Protections: not checked, because no cluster was read",
                    "see the warnings in the dashboard, or run doctor again when a real cluster is connected"
                ),
            ];
        }

        skippedClusters.AddRange(clusters.Select(c => c.Key).Except(inventories.Select(i => i.Key)));
        var warnings = UnmatchedRules.Describe(rules, inventories, skippedClusters);
        if (warnings.Count == 0)
        {
            return [new(CheckStatus.Ok, "Protections: every configured guest, node, pool and tag was found")];
        }

        return
        [
            .. warnings.Select(warning => new CheckResult(
                CheckStatus.Warn,
                $"Protections: {warning}",
                "check the spelling, and that the API token can see it"
            )),
        ];
    }

    /// <summary>Adds the clusters from the database and removes the paused ones.</summary>
    /// <returns>The keys of the clusters that are not queried: paused, simulated or damaged ones.</returns>
    private static List<string> AddStoredClusters(
        List<ClusterOptions> clusters,
        IConfiguration configuration,
        DataFolder data
    )
    {
        var skipped = new List<string>();
        try
        {
            var (added, paused) = ClusterStore.ReadFrom(data, SecretsSetup.CreateProtector(configuration));
            foreach (var stored in added.Where(s => clusters.All(c => c.Key != s.Key)).ToList())
            {
                if (stored is { Scenario: null, LoadError: null })
                {
                    clusters.Add(stored.ToOptions());
                }
                else
                {
                    skipped.Add(stored.Key);
                }
            }

            skipped.AddRange(clusters.Select(c => c.Key).Where(key => paused.Contains(key)));
            clusters.RemoveAll(c => paused.Contains(c.Key));
        }
        catch (DbException)
        {
            // ClusterChecks reports the cause.
            skipped.Add("the clusters in jarvis.db");
        }

        return skipped;
    }
}
