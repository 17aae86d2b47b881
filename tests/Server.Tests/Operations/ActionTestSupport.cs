using System.Net;
using System.Text.Json;
using Jarvis.Operations.Guests;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Simulator;
using Jarvis.Simulator.Engine;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations;

/// <summary>Shortcuts for tests of plans and approved actions.</summary>
internal static class ActionTestSupport
{
    public const string Keyword = "correct horse";

    public const string NewKernel = "6.17.9-1";

    /// <summary>Installs a kernel that waits for the next boot.</summary>
    public static void InstallKernel(this ToolRig rig, params IEnumerable<string> nodes)
    {
        var cluster = rig.Cluster.Simulators[rig.Simulator].Cluster;
        using var scope = cluster.Enter();
        foreach (var node in nodes)
        {
            cluster.GetNode(node).WaitingKernel = $"{NewKernel}-pve";
        }
    }

    /// <summary>Starts the product on a simulator with these options.</summary>
    public static async Task<ToolRig> StartAsync(SimulatorOptions options)
    {
        var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([], [("Auth:AccessMinutes", "60")]) };
        var host = await SimulatorHost.StartAsync(
            options with
            {
                Listen = new(IPAddress.Loopback, 0),
            },
            rig.Cluster.Server.Time,
            ToolRig.Cancellation
        );
        rig.Cluster.Simulators.Add(host);
        using var added = await rig.Cluster.RequestAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key = "lab",
                address = ClusterRig.GetAddress(host),
                fingerprint = host.Fingerprints.MinBy(f => f.Key, StringComparer.Ordinal).Value,
                token = host.Token,
            }
        );
        Assert.Equal(HttpStatusCode.Created, added.StatusCode);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v => v.Header.ObservedAt is not null);
        return rig;
    }

    public static Task<string> FaultAsync(
        this ToolRig rig,
        string kind,
        string target,
        params (string Name, string Value)[] parameters
    ) => rig.Cluster.Simulators[0].AddFaultAsync(kind, target, parameters.ToDictionary(), ToolRig.Cancellation);

    /// <summary>Changes settings of a guest as root@pam itself, who may also use host paths and devices.</summary>
    public static void ConfigureAsRoot(this ToolRig rig, int vmid, params (string Name, string Value)[] settings)
    {
        var cluster = rig.Cluster.Simulators[rig.Simulator].Cluster;
        using var scope = cluster.Enter();
        cluster.Configs.Update(cluster.FindGuest(vmid)!, settings.ToDictionary());
    }

    public static void AccessGuest(this ToolRig rig, int vmid, Action<VirtualGuest> action)
    {
        var cluster = rig.Cluster.Simulators[rig.Simulator].Cluster;
        using var scope = cluster.Enter();
        action(cluster.FindGuest(vmid)!);
    }

    /// <summary>Gives the guest the address of the storage nfs, which holds the disks of web (100) and files (106).</summary>
    public static void MakeNas(this ToolRig rig, int vmid) => rig.AccessGuest(vmid, guest =>
        {
            guest.Ip = "10.0.0.5";
            var (key, value) = guest.Kind is GuestKind.Lxc ? ("net7", "name=eth7,bridge=vmbr0,") : ("ipconfig0", "");
            guest.Config[key] = $"{value}ip=10.0.0.5/24";
        });

    /// <summary>Returns the summary and the warnings of a dry run that the gate does not refuse.</summary>
    public static async Task<string> PlanTextAsync(this ToolRig rig, string tool, object args)
    {
        var (_, response) = await rig.PreviewAsync(tool, args);
        Assert.True(
            response.TryGetProperty("verdict", out var verdict)
                && !verdict.GetString()!.StartsWith("DENY", StringComparison.Ordinal),
            response.ToString()
        );
        var plan = response.GetProperty("plan");
        return string.Join('\n', plan.GetWarningTexts().EnumerateArray().Prepend(plan.GetProperty("summary")));
    }

    /// <summary>Asserts that the gate refuses the call because of the cluster's state, with this text in the reason.</summary>
    public static async Task AssertRefusedAsync(this ToolRig rig, string tool, object args, string reason)
    {
        var (status, response) = await rig.TryConfirmedAsync(tool, args);
        Assert.True(status is HttpStatusCode.Conflict, $"{status} {response}");
        Assert.Contains(reason, response.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    /// <summary>Creates and records a snapshot as a change with this outcome does.</summary>
    public static async Task CreateSafetySnapshotAsync(
        this ToolRig rig,
        int vmid,
        string name,
        ChangeOutcome outcome = ChangeOutcome.Unchanged
    )
    {
        var cluster = rig.Cluster.Clusters.Only!;
        var snapshots = rig.Cluster.Server.Services.GetRequiredService<SafetySnapshotService>();
        Assert.True(
            await rig.WithClockAsync(
                snapshots.TryCreateAsync(cluster, cluster.Current.Guest(vmid)!, name, "Test", ToolRig.Cancellation)
            )
        );
        await rig
            .Cluster.Server.Services.GetRequiredService<ManagedSnapshotService>()
            .SettleAsync(cluster.Key, vmid, name, outcome);
    }

    /// <summary>Reads the sorted snapshot names at a path of the simulator.</summary>
    public static async Task<List<string>> GetSnapshotNamesAsync(this ToolRig rig, string path) =>
        [
            .. (await rig.GetFromProxmoxAsync(path))
                .EnumerateArray()
                .Select(s => s.GetProperty("name").GetString()!)
                .Where(name => name != "current")
                .Order(StringComparer.Ordinal),
        ];

    public static Task SetKeywordAsync(this ToolRig rig) =>
        rig.SendAsync(
            JsonSerializer.Serialize(new { password = TestServer.Password, keyword = Keyword }),
            path: "/api/keyword",
            method: HttpMethod.Put
        );

    /// <summary>Calls a tool that needs approval and approves it. The run may still be in progress.</summary>
    public static async Task<JsonElement> ApproveAsync(this ToolRig rig, string tool, object args)
    {
        var (status, waiting) = await rig.CallAsync(tool, args);
        Assert.True(status is HttpStatusCode.Accepted, $"{status} {waiting}");
        var decision = JsonSerializer.Serialize(new { decision = "approve", keyword = Keyword });
        var id = waiting.GetProperty("approval").GetProperty("id").GetString();
        return (await rig.SendAsync(decision, path: $"/api/approvals/{id}/decide", respondAsync: true)).Answer;
    }

    /// <summary>Starts a task directly in the simulator and moves the clock past its end.</summary>
    public static async Task RunInProxmoxAsync(this ToolRig rig, string path, params (string Name, string Value)[] form)
    {
        var upid = (await rig.PostToProxmoxAsync(path, form))!;
        var status = $"/nodes/{upid.Split(':')[1]}/tasks/{Uri.EscapeDataString(upid)}/status";
        JsonElement exit;
        while (!(await rig.GetFromProxmoxAsync(status)).TryGetProperty("exitstatus", out exit))
        {
            await rig.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(5));
        }

        Assert.Equal("OK", exit.GetString());
        var next = rig.Cluster.Server.Time.GetUtcNow().AddSeconds(15);
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, v => v.Header.ObservedAt >= next);
    }
}
