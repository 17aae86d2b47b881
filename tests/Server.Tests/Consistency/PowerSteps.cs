using System.Net;
using System.Text.Json;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Tests.Backups.Deletion;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>The shutdown of the consistency test, and its invariant.</summary>
internal static class PowerSteps
{
    /// <summary>Does both halves, because the other steps need every node. Neither half may raise an alert.</summary>
    public static Task<string?> ShutDownAndStartNodeAsync(ConsistencyWorld world) =>
        ShutDownAndStartNodeAsync(world, TimeSpan.FromMinutes(3));

    public static async Task<string?> ShutDownAndStartNodeAsync(ConsistencyWorld world, TimeSpan downtime)
    {
        if (world.Faults.Count > 0)
        {
            return null;
        }

        await world.SendAsync(
            HttpMethod.Put,
            "/api/keyword",
            new { password = TestServer.Password, keyword = DeletionRig.Passphrase }
        );
        if (!await TryRunAsync(world, "shutdown_node"))
        {
            return null;
        }

        await world.Rig.AdvanceAsync(downtime, 3);
        Assert.True(await TryRunAsync(world, "start_cluster"));
        return "a user shuts down pve3 and starts it again";
    }

    /// <summary>Compares the Power page's records with the nodes.</summary>
    public static async Task<List<string>> CheckAsync(ConsistencyWorld world) =>
        [
            .. (await world.GetAsync("/api/power"))
                .GetProperty("sequences")
                .EnumerateArray()
                .Where(sequence => sequence.GetText("state") is not "completed")
                .Where(sequence => world.Rig.Snapshot.Node(sequence.GetText("node")!)?.Status is NodeStatus.Online)
                .Select(sequence =>
                    $"the Power page shows an unfinished shutdown of a running node: {sequence.GetText("message")}"
                ),
        ];

    /// <summary>Returns false if the gate refuses the call in the cluster's present state.</summary>
    private static async Task<bool> TryRunAsync(ConsistencyWorld world, string tool)
    {
        var tools = world.Rig.Tools;
        var bearer = await world.GetTokenAsync("admin");
        var (status, waiting) = await tools.CallAsync(tool, new { node = "pve3" }, bearer: bearer);
        if (status is not HttpStatusCode.Accepted)
        {
            return false;
        }

        var decision = JsonSerializer.Serialize(new { decision = "approve", keyword = DeletionRig.Passphrase });
        var path = $"/api/approvals/{waiting.GetProperty("approval").GetText("id")}/decide";
        var (_, run) = await tools.SendAsync(decision, bearer, path, respondAsync: true);
        await tools.WaitForSuccessAsync(await tools.WaitForRunAsync(run, TimeSpan.FromSeconds(3), bearer), bearer);
        return true;
    }
}
