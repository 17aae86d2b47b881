using System.Net;
using System.Text.Json;
using Jarvis.Server.Ssh;
using Jarvis.Server.Tests.Cluster;
using Jarvis.Server.Tests.Ssh;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Tools;

/// <summary>The product over a simulated cluster whose nodes pve1 and pve2 are a real SSH server; pve3 is not set up.</summary>
internal sealed class HostRig : IAsyncDisposable
{
    public const string Word = "correct horse";
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(25);

    /// <summary>The clock runs four times as fast while a call is waited for, and OpenSSH does not: these are the usual ten seconds.</summary>
    private static readonly (string, string) Plans = ("Safety:PlanSeconds", "40");

    public required Sshd Host { get; init; }

    public required ToolRig Tools { get; init; }

    /// <param name="web">Where its tools may download from.</param>
    /// <param name="more">Further settings of the server.</param>
    public static async Task<HostRig> StartAsync(WebSource? web = null, params (string Key, string Value)[] more)
    {
        var host = await Sshd.StartAsync();
        var rig = new HostRig
        {
            Host = host,
            Tools = new()
            {
                Cluster = await ClusterRig.StartAsync(
                    [1],
                    [Plans, .. host.Settings("pve1"), .. host.Settings("pve2", 1), .. web?.Settings ?? [], .. more],
                    web is null ? null : web.Adjust
                ),
            },
        };
        var contacts = rig.Tools.Cluster.Server.Services.GetRequiredService<SshContacts>();
        foreach (var node in new[] { "pve1", "pve2" })
        {
            Assert.True(await contacts.AcceptAsync("lab1", node, await host.FingerprintAsync(), "admin", ToolRig.Stop));
        }

        await rig.Tools.SendAsync(
            JsonSerializer.Serialize(new { password = TestServer.Password, keyword = Word }),
            path: "/api/keyword",
            method: HttpMethod.Put
        );
        return rig;
    }

    /// <summary>Calls and follows the run to its end.</summary>
    public async Task<JsonElement> DoAsync(string tool, object args) =>
        await EndedAsync((await Tools.CallAsync(tool, args)).Answer);

    /// <summary>Calls what needs the keyword, looks at the host while it waits, and approves.</summary>
    /// <param name="tool">What is called.</param>
    /// <param name="args">With what.</param>
    /// <param name="meanwhile">Done while it waits.</param>
    /// <param name="step">How far the clock moves between two looks at the run.</param>
    /// <param name="follows">Done while it runs.</param>
    public async Task<(JsonElement Plan, JsonElement Answer)> ApproveAsync(
        string tool,
        object args,
        Action? meanwhile = null,
        TimeSpan? step = null,
        Func<Task>? follows = null
    )
    {
        var (status, waiting) = await Tools.CallAsync(tool, args, confirmed: true);
        Assert.True(status is HttpStatusCode.Accepted, waiting.ToString());
        var approval = waiting.GetProperty("approval");
        Assert.True(approval.GetProperty("keywordRequired").GetBoolean());
        meanwhile?.Invoke();
        var beside = follows?.Invoke() ?? Task.CompletedTask;
        var ended = EndedAsync(
            (await Tools.DecideAsync(approval, new { decision = "approve", keyword = Word })).Answer,
            step
        );
        // Whichever fails first tells why: the other may be waiting for it.
        await foreach (var one in Task.WhenEach(beside, ended))
        {
            await one;
        }

        return (approval.GetProperty("plan"), await ended);
    }

    public async ValueTask DisposeAsync()
    {
        await Tools.DisposeAsync();
        await Host.DisposeAsync();
    }

    private async Task<JsonElement> EndedAsync(JsonElement answer, TimeSpan? step = null)
    {
        Assert.True(answer.TryGetProperty("outcome", out _), answer.ToString());
        return await Tools.EndedAsync(answer, step ?? Step);
    }
}
