using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Hosts;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Platform.WebAccess;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations;

/// <summary>
/// The server on a simulated cluster whose nodes pve1 and pve2 are backed by a real SSH server. SSH is not set up for
/// pve3.
/// </summary>
internal sealed class HostRig : IAsyncDisposable
{
    public const string Keyword = "correct horse";
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(25);

    /// <summary>
    /// While a call is awaited, the fake clock runs four times as fast as OpenSSH does, so this equals the default of
    /// ten seconds.
    /// </summary>
    private static readonly (string, string) PlanTimeoutSetting = ("Safety:PlanSeconds", "40");

    public required Sshd Host { get; init; }

    public required ToolRig Tools { get; init; }

    /// <param name="web">The web server that tools may download from.</param>
    /// <param name="settings">Additional server settings.</param>
    public static async Task<HostRig> StartAsync(
        FakeWebServer? web = null,
        params (string Key, string Value)[] settings
    )
    {
        var host = await Sshd.StartAsync();
        var rig = new HostRig
        {
            Host = host,
            Tools = new()
            {
                Cluster = await ClusterRig.StartAsync(
                    [1],
                    [
                        PlanTimeoutSetting,
                        .. host.Settings("pve1"),
                        .. host.Settings("pve2", 1),
                        .. web?.Settings ?? [],
                        .. settings,
                    ],
                    web is null ? null : web.ConfigureServices
                ),
            },
        };
        var contacts = rig.Tools.Cluster.Server.Services.GetRequiredService<SshHostService>();
        foreach (var node in new[] { "pve1", "pve2" })
        {
            Assert.True(
                await contacts.AcceptAsync("lab1", node, await host.FingerprintAsync(), "admin", ToolRig.Cancellation)
            );
        }

        await rig.Tools.SendAsync(
            JsonSerializer.Serialize(new { password = TestServer.Password, keyword = Keyword }),
            path: "/api/keyword",
            method: HttpMethod.Put
        );
        return rig;
    }

    /// <summary>Calls a tool and waits for the run to finish.</summary>
    public async Task<JsonElement> RunAsync(string tool, object args) =>
        await WaitForRunAsync((await Tools.CallAsync(tool, args)).Answer);

    /// <summary>Calls a tool that requires the keyword, approves it and waits for the run to finish.</summary>
    /// <param name="tool">The tool name.</param>
    /// <param name="args">The tool arguments.</param>
    /// <param name="beforeApproval">Runs while the approval is pending.</param>
    /// <param name="step">How far the clock advances between polls.</param>
    /// <param name="whileRunning">Runs while the tool is running.</param>
    /// <param name="beforeStep">Runs each time before the clock advances.</param>
    public async Task<(JsonElement Plan, JsonElement Answer)> ApproveAsync(
        string tool,
        object args,
        Action? beforeApproval = null,
        TimeSpan? step = null,
        Func<Task>? whileRunning = null,
        Func<Task>? beforeStep = null
    )
    {
        var (status, waiting) = await Tools.CallAsync(tool, args, confirmed: true);
        Assert.True(status is HttpStatusCode.Accepted, waiting.ToString());
        var approval = waiting.GetProperty("approval");
        Assert.True(approval.GetProperty("keywordRequired").GetBoolean());
        beforeApproval?.Invoke();
        var concurrentTask = whileRunning?.Invoke() ?? Task.CompletedTask;
        var runTask = WaitForRunAsync(
            (await Tools.DecideAsync(approval, new { decision = "approve", keyword = Keyword })).Answer,
            step,
            beforeStep
        );
        // Surface the first failure, because the other task may be waiting for the failed one.
        await foreach (var task in Task.WhenEach(concurrentTask, runTask))
        {
            await task;
        }

        return (approval.GetProperty("plan"), await runTask);
    }

    public async ValueTask DisposeAsync()
    {
        await Tools.DisposeAsync();
        await Host.DisposeAsync();
    }

    private async Task<JsonElement> WaitForRunAsync(
        JsonElement answer,
        TimeSpan? step = null,
        Func<Task>? beforeStep = null
    )
    {
        Assert.True(answer.TryGetProperty("outcome", out _), answer.ToString());
        var ended = await Tools.WaitForRunAsync(answer, step ?? Step, beforeStep: beforeStep);
        if (ended.GetProperty("outcome").GetString() == "completed")
        {
            Tools.AssertVerifiedAsDeclared(ended);
        }

        return ended;
    }
}
