using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Cli;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Monitoring.Problems;
using Jarvis.Simulator;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Cli;

/// <summary>A replayed report gives the same recommendations as its cluster.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class ReportHealthCheckTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void Redaction_changes_the_result_of_no_check()
    {
        Assert.All(AuditCases.All.SelectMany(c => (string[])[c.Fires, c.Passes]), patch =>
        {
            var facts = AuditFixture.Create(patch);

            Assert.Equal(GetKinds(facts), GetKinds(Redact(facts)));
        });
    }

    [Fact]
    public async Task The_report_has_every_response_that_the_health_check_reads()
    {
        await using var rig = await ClusterRig.StartAsync([1], [], scenario: new() { Scenario = "homelab" });
        await rig.Simulators[0].AddFaultAsync("ceph-warn", "cluster", new Dictionary<string, string>(), Cancellation);
        var replay = await ReplayAsync(rig);
        await rig.AddAsync("replay", replay);
        ConcurrentQueue<string> missing = [];
        replay.Replay!.Unrecorded += missing.Enqueue;

        Assert.True(await rig.Server.Services.GetRequiredService<HealthScanWorker>().ScanAsync(true, Cancellation));

        var original = await GetRecommendationsAsync(rig, "lab1");
        Assert.Empty(missing);
        Assert.True(original.Count > 20, string.Join(", ", original));
        Assert.Equal(original, await GetRecommendationsAsync(rig, "replay"));
    }

    private static async Task<SimulatorHost> ReplayAsync(ClusterRig rig)
    {
        var settings = new Dictionary<string, string?>
        {
            ["Data:Folder"] = rig.Folder.File("doctor"),
            ["Clusters:0:Key"] = "lab",
            ["Clusters:0:TimeoutSeconds"] = $"{TestTimeout.Hang.TotalSeconds}",
            ["Clusters:0:Endpoints:0"] = rig.Simulators[0].Endpoints[0].AbsoluteUri,
            ["Clusters:0:TokenFile"] = rig.Folder.File("token0"),
            ["Clusters:0:Fingerprints:0"] = ClusterRig.GetFingerprint(rig.Simulators[0]),
        };
        var configuration = new ConfigurationBuilder().AddInMemoryCollection(settings).Build();
        var file = rig.Folder.File("report.json");
        Assert.Equal(
            0,
            await DoctorReportCommand.RunAsync(configuration, file, TextWriter.Null, TextWriter.Null, Cancellation)
        );
        var options = new SimulatorOptions { ReplayFile = file, Listen = new(IPAddress.Loopback, 0) };
        var replay = await SimulatorHost.StartAsync(options, rig.Server.Time, Cancellation);
        rig.Simulators.Add(replay);
        return replay;
    }

    /// <summary>Returns the kind of each recommendation, with its guest. Other targets have pseudonyms in a report.</summary>
    private static async Task<List<string>> GetRecommendationsAsync(ClusterRig rig, string cluster) =>
        [
            .. (await rig.RequestAsync($"/api/findings?cluster={cluster}"))
                .GetProperty("items")
                .EnumerateArray()
                // This recommendation is about Jarvis, so only one of its clusters has it.
                .Where(f => f.GetProperty("kind").GetString() is not "no-watcher")
                .Select(f => Describe($"{f.GetProperty("kind")}", $"{f.GetProperty("target")}"))
                .Order(StringComparer.Ordinal),
        ];

    private static string Describe(string kind, string target) =>
        target.StartsWith("guest/", StringComparison.Ordinal) ? $"{kind} {target}" : kind;

    private static string GetKinds(AuditFacts facts) =>
        string.Join(
            ", ",
            AuditEvaluator
                .Evaluate(facts)
                .Recommendations.Select(f => Describe(f.Kind, f.Target))
                .Order(StringComparer.Ordinal)
        );

    private static AuditFacts Redact(AuditFacts facts)
    {
        var redactor = new ResponseRedactor();
        var responses = new Dictionary<string, ApiValue>();
        foreach (var (key, response) in facts.Responses)
        {
            var path = key.Split('#')[0];
            var request = GetRequest(path);
            var isGuest = key.StartsWith("guest/", StringComparison.Ordinal);
            var data = key is AuditFixture.Vm ? ToPendingRows(response) : response.Json;
            var redacted = new ApiValue(JsonSerializer.SerializeToElement(redactor.RedactData(request.Template, data)));
            responses[isGuest ? key : redactor.RedactPath(request) + key[path.Length..]] =
                key is AuditFixture.Vm ? AuditReader.ToVmConfig(redacted) : redacted;
        }

        var view = facts.View with
        {
            Nodes = [.. facts.View.Nodes.Select(node => node with { Name = Rename("{node}", node.Name) })],
            Guests = [.. facts.View.Guests.Select(guest => guest with { Node = Rename("{node}", guest.Node) })],
            Storages =
            [
                .. facts.View.Storages.Select(storage => storage with { Name = Rename("{storage}", storage.Name) }),
            ],
        };
        return facts with { View = view, Responses = responses };

        string Rename(string placeholder, string name) => redactor.RedactPath(new(placeholder, name));
    }

    private static ReportRequest GetRequest(string key) =>
        key.Split('/') switch
        {
            ["guest", _] => new((key is AuditFixture.Vm ? AuditSource.VmConfig : AuditSource.ContainerConfig).Template),
            ["", "nodes", var node, "disks", "zfs", var pool] => new(AuditSource.ZfsPool.Template, node, pool),
            ["", "nodes", var node, .. var rest] => new("/nodes/{node}/" + string.Join('/', rest), node),
            _ => new(key),
        };

    /// <summary>The fixture has a VM's configuration, and a report has the rows from which it is built.</summary>
    private static JsonElement ToPendingRows(ApiValue config)
    {
        var values = config
            .Properties.Where(p => p.Key is not AuditFacts.PendingKeys)
            .Select(p => new JsonObject { ["key"] = p.Key, ["value"] = p.Value.Text });
        var changes = config[AuditFacts.PendingKeys]
            .Words.Select(key => new JsonObject { ["key"] = key, ["pending"] = "1" });
        return JsonSerializer.SerializeToElement(values.Concat(changes));
    }
}
