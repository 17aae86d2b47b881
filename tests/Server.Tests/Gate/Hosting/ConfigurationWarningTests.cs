using System.Net;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Jarvis.Server.Tests.Server.Cli;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Gate.Hosting;

[WithWorkers(WorkerGroups.All)]
public sealed class ConfigurationWarningTests
{
    private static readonly ClusterInventory Lab = new(
        "lab",
        ["pve1"],
        [new(100, "nas", ["prod"], "core")],
        [new("pve1/local", "local")]
    );

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void Only_rules_that_match_nothing_are_reported()
    {
        var options = new GateOptions
        {
            ProtectedGuests = ["100", "NAS", "101"],
            ProtectedNodes = ["pve1", "PVE1"],
            ProtectedPools = ["core", "cor"],
            ProtectedTags = ["prod"],
            ProtectedServices = ["docker"],
            TwoPersonTags = ["prdo"],
        };

        var warnings = UnmatchedRules.Describe(
            UnmatchedRules.FromConfiguration(SafetyOptionsMapper.Map(options)),
            [Lab],
            []
        );

        Assert.Equal(
            [
                "Safety:ProtectedGuests: guest '101' matches nothing in lab.",
                "Safety:ProtectedNodes: node 'PVE1' matches nothing in lab.",
                "Safety:ProtectedPools: pool 'cor' matches nothing in lab.",
                "Safety:TwoPersonTags: tag 'prdo' matches nothing in lab.",
            ],
            warnings
        );
    }

    [Fact]
    public void A_cluster_without_data_is_not_treated_as_empty()
    {
        var anywhere = new TargetRule { Kind = Kind.Guest, Id = "101" };
        (string, TargetRule)[] rules = [("Policy", anywhere), ("Policy", anywhere with { Cluster = "office" })];

        Assert.Empty(UnmatchedRules.Describe(rules, [], ["office"]));
        Assert.Equal(
            "Policy: guest '101' matches nothing in lab. Not checked (no data): office.",
            Assert.Single(UnmatchedRules.Describe(rules, [Lab], ["office"]))
        );
    }

    [Fact]
    public async Task The_server_reports_warnings_in_the_log_and_the_API()
    {
        const string Unknown = "Sever:Port is not a setting";
        const string Unmatched = "guest '987654' matches nothing";
        await using var server = await TestServer.StartAsync([
            ("Demo:Scenario", "homelab"),
            ("Sever:Port", "5"),
            ("Safety:ProtectedGuests", " 100,987654\r"),
        ]);

        await server.Time.RunUntilAsync(
            () => server.Log.All.Any(line => line.Contains(Unmatched, StringComparison.Ordinal)),
            TimeSpan.FromSeconds(1),
            () => "Timed out waiting for the warning in the log."
        );

        var admin = await server.SignInAsync();
        var view = await KeywordTests.GetJsonAsync(server, "/api/configuration/warnings", admin.Access);
        var warnings = view.GetProperty("warnings").EnumerateArray().Select(w => w.GetString()).ToList();
        Assert.Equal(2, warnings.Count);
        Assert.Contains(Unknown, warnings[0], StringComparison.Ordinal);
        Assert.Contains(Unmatched, warnings[1], StringComparison.Ordinal);
        Assert.Single(server.Log.All, line => line.Contains(Unknown, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Doctor_reports_a_protection_that_matches_nothing()
    {
        using var folder = new TestFolder();
        await using var simulator = await SimulatorHost.StartAsync(
            new()
            {
                SkipScheduledBackups = true,
                Scenario = "homelab",
                Listen = new(IPAddress.Loopback, 0),
            },
            TimeProvider.System,
            Cancellation
        );
        await File.WriteAllTextAsync(folder.File("token"), simulator.Token, Cancellation);

        var run = await CliRun.ExecuteAsync(
            "doctor",
            $"--data={folder.File("data")}",
            "--port=0",
            "--Clusters:0:Key=lab",
            $"--Clusters:0:TimeoutSeconds={TestTimeout.Hang.TotalSeconds}",
            $"--Clusters:0:Endpoints={simulator.Endpoints[0]}",
            $"--Clusters:0:TokenFile={folder.File("token")}",
            $"--Clusters:0:Fingerprints={string.Join(',', simulator.Fingerprints.Values)}",
            "--Safety:ProtectedGuests=100,987654"
        );

        Assert.Equal(
            "WARN  Protections: Safety:ProtectedGuests: guest '987654' matches nothing in lab.",
            Assert.Single(run.Output.Split('\n'), line => line.Contains("Protections:", StringComparison.Ordinal))
        );
    }
}
