using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Jarvis.Server.Tests.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

[WithWorkers(WorkerGroups.Apps)]
public sealed class DemoResultSizeTests(ITestOutputHelper output)
{
    private const int MaxTokens = 1_500;

    private static readonly string[] GuestReads =
    [
        "get_apps",
        "get_backup_coverage",
        "get_backups",
        "get_guest_backups",
        "get_guest_config",
        "get_guest_status",
        "get_snapshots",
    ];

    private static readonly string[] NodeReads = ["get_disks", "get_journal", "get_services", "get_updates"];

    [Fact]
    public async Task A_usual_read_of_the_demo_takes_under_1500_tokens_and_keeps_what_jobs_need()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "homelab" });
        var guests = rig.Cluster.Clusters.All[0].Current.View.Guests;
        var discovery = new
        {
            enabled = true,
            cluster = "lab",
            checkImages = false,
        };
        using var response = await rig.Cluster.RequestAsync(HttpMethod.Put, "/api/apps/settings", discovery);
        response.EnsureSuccessStatusCode();
        foreach (var guest in guests.Where(guest => guest.Status is GuestStatus.Running))
        {
            await rig.RefreshAppsAsync(guest.Vmid);
        }

        Dictionary<string, string> sent = [];
        foreach (var (tool, args) in GetReads())
        {
            var (_, answer) = await rig.CallAsync(tool, args);
            // Reads of integrations that are not set up have no result.
            if (answer.TryGetProperty("result", out var result) && result.ValueKind is not JsonValueKind.Null)
            {
                var call = $"{tool} {JsonSerializer.Serialize(args)}";
                var text = ModelView.Format(ModelView.CreateAnswer(tool, result));
                sent[call] = ModelView.Send(text);
                output.WriteLine($"{call}: {result.GetRawText().Length / 4} -> {sent[call].Length / 4} tokens");
                if (call is "get_backups {}" or "get_backup_coverage {}")
                {
                    Assert.Contains("old-wordpress (140)", ModelView.Send(text, 8_192), StringComparison.Ordinal);
                    Assert.Contains("gitea (123)", ModelView.Send(text, 8_192), StringComparison.Ordinal);
                }
            }
        }

        Assert.InRange(sent.Count, 35, int.MaxValue);
        Assert.All(sent, read =>
            Assert.True(read.Value.Length / 4 < MaxTokens, $"{read.Key}: {read.Value.Length / 4}")
        );
        var listings = sent["get_vms {}"] + sent["get_containers {}"];
        Assert.All(guests, guest =>
            Assert.Contains($"{guest.Vmid} | {guest.Name} | {guest.Node} |", listings, StringComparison.Ordinal)
        );
        Assert.Contains("| memoryBytes | maxMemoryBytes |", sent["get_vms {}"], StringComparison.Ordinal);
    }

    private static IEnumerable<(string Tool, object Args)> GetReads() =>
        [
            .. from tool in ProductCatalogue.Instance.Tools
            where tool.Tier is Tier.Green && tool.Schema.GetProperty("required").GetArrayLength() == 0
            select (tool.Name, (object)new { }),
            .. GuestReads.Select(tool => (tool, (object)new { guest = "immich" })),
            .. NodeReads.Select(tool => (tool, (object)new { node = "atlas" })),
            ("diagnose", new { target = "guest/123" }),
            ("get_storage_content", new { storage = "pbs" }),
            ("get_storage_usage", new { storage = "local-zfs", node = "atlas" }),
        ];
}
