using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.RealPrograms;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class PromtoolTests
{
    private const int LintProblemsExitCode = 3;

    [Fact]
    public async Task The_metrics_page_passes_the_check()
    {
        var promtool = ExternalProgram.FindOrSkip("prometheus", "promtool");
        await using var rig = await LlmRig.StartAsync();
        // Histograms start recording at the first scrape.
        await ScrapeAsync(rig);
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Hello.")));
        await rig.AskAsync("tell me a tale", provider: "Claude");
        await rig.Tools.RunAsync("start_vm", new { guest = 105 });
        var page = "";
        // The exporter caches its page briefly.
        await Polling.UntilAsync("a fresh scrape", async () =>
        {
            page = await ScrapeAsync(rig);
            return page.Contains("jarvis_proxmox_answer_time_seconds_bucket", StringComparison.Ordinal);
        });

        var (exitCode, output) = await ExternalProgram.RunAsync(promtool, page, "check", "metrics");

        Assert.True(exitCode is 0 or LintProblemsExitCode, output);
        // .NET chooses the names of its own metrics, and ends some gauges in "_count".
        Assert.All(output.Split('\n', StringSplitOptions.RemoveEmptyEntries), problem =>
            Assert.Matches(@"^dotnet_\w+_count non-histogram and non-summary metrics should not have", problem)
        );
        Assert.Matches(@"\njarvis_proxmox_answer_time_seconds_bucket\{.*le=""0\.025", page);
    }

    private static async Task<string> ScrapeAsync(LlmRig rig)
    {
        using var response = await rig.Tools.Cluster.RequestAsync(HttpMethod.Get, "/metrics");
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(ToolRig.Cancellation);
    }
}
