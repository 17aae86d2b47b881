using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Simulator;
using Jarvis.Simulator.Engine;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Runs the stored undos, and reads the history of changes inside a guest. A fixture has them from format 5.</summary>
internal sealed class UndoChecks(JsonNode expected, SimulatorHost proxmox, TestClock time)
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    private readonly JsonNode _guestChanges = expected["guestChanges"]!;
    private readonly JsonNode _poolChange = expected["poolChange"]!;

    private JsonNode EditedFile => _guestChanges["file"]!;

    /// <summary>Makes the guests of a new simulator the ones that the stored data refers to.</summary>
    public static void ApplyGuestSettings(JsonNode expected, SimulatorHost proxmox)
    {
        foreach (var (vmid, settings) in expected["guestSettings"]!.AsObject())
        {
            var id = int.Parse(vmid, CultureInfo.InvariantCulture);
            foreach (var (key, value) in settings!.AsObject())
            {
                proxmox.Cluster.Read(cluster => cluster.Guests[id].Config[key] = $"{value}");
            }

            using var scope = proxmox.Cluster.Enter();
            proxmox.Cluster.Guests[id].Refresh();
        }

        proxmox.ReportStatus();
    }

    /// <summary>Gives the new simulator the state that the runs left, without which their undos are refused.</summary>
    public void PrepareCluster()
    {
        ApplyGuestSettings(expected, proxmox);
        proxmox.Cluster.Read(cluster =>
        {
            var content = Encoding.UTF8.GetBytes($"{EditedFile["after"]}");
            GetFiles(cluster).Write($"{EditedFile["path"]}", new(content, cluster.Now));
            return GetPool(cluster).Comment = $"{_poolChange["after"]}";
        });
    }

    /// <summary>Needs the kill switch to be off.</summary>
    public async Task VerifyAsync(JsonClient admin)
    {
        await VerifyGuestChangesAsync(admin);

        var job = expected["undoableJob"]!;
        await RunUndoAsync(admin, (await admin.GetAsync($"/api/jobs/{job["id"]}"))["report"]!["undo"]);
        Assert.Equal($"{job["memoryBefore"]}", ReadSetting(job["vmid"], "memory"));

        // Only the encrypted part of the undo has the password.
        var notes = expected["notesChange"]!;
        await RunUndoAsync(admin, await GetUndoAsync(admin, notes));
        Assert.Contains($"{notes["password"]}", ReadSetting(notes["vmid"], "description"), StringComparison.Ordinal);

        // This undo also needs the stored permission for its family of settings.
        await RunUndoAsync(admin, await GetUndoAsync(admin, _poolChange));
        Assert.Equal($"{_poolChange["before"]}", proxmox.Cluster.Read(cluster => GetPool(cluster).Comment));
    }

    private async Task VerifyGuestChangesAsync(JsonClient admin)
    {
        var record = await time.RunUntilAsync(admin.GetAsync("/api/lab-record"), Step);
        Assert.Contains($"{_guestChanges["title"]}", $"{record["markdown"]}", StringComparison.Ordinal);

        var path =
            $"/api/clusters/lab/guests/{_guestChanges["vmid"]}/changes/{_guestChanges["installation"]}/passwords";
        var password = Assert.Single((await admin.PostAsync(path, null))["items"]!.AsArray())!;
        Assert.Equal("db", $"{password["name"]}");
        Assert.NotEmpty($"{password["value"]}");
        using var viewedAgain = await admin.SendAsync(HttpMethod.Post, path);
        Assert.Equal(HttpStatusCode.NotFound, viewedAgain.StatusCode);

        var args = new
        {
            cluster = "lab",
            guest = _guestChanges["vmid"],
            change = _guestChanges["undoable"],
        };
        await RunUndoAsync(admin, new { tool = "undo_guest_change", args });
        var restored = proxmox.Cluster.Read(cluster => GetFiles(cluster).Find($"{EditedFile["path"]}")?.Text);
        Assert.Equal($"{EditedFile["before"]}", restored);
    }

    private static async Task<JsonNode?> GetUndoAsync(JsonClient admin, JsonNode change) =>
        (await admin.GetAsync($"/api/tools/runs/{change["auditId"]}"))["result"]!["undo"];

    private async Task RunUndoAsync(JsonClient admin, object? call)
    {
        Assert.NotNull(call);
        var requested = await time.RunUntilAsync(admin.PostAsync("/api/tools/execute", call), Step);
        var approval = requested["approval"];
        Assert.True(approval is not null, requested.ToJsonString());
        var decision = new
        {
            decision = "approve",
            keyword = (bool)approval["keywordRequired"]! ? expected["keyword"] : null,
            seen = approval["seen"],
        };
        var deciding = admin.PostAsync(
            $"/api/approvals/{approval["id"]}/decide",
            decision,
            ("Prefer", "respond-async")
        );
        var run = await time.RunUntilAsync(deciding, Step);
        var path = $"/api/tools/runs/{run["auditId"]}";
        await time.RunUntilAsync(
            async () =>
            {
                run = await admin.GetAsync(path);
                return $"{run["outcome"]}" is not "running";
            },
            Step,
            () => $"The undo did not end: {run.ToJsonString()}"
        );
        Assert.True($"{run["outcome"]}" is "completed", run.ToJsonString());
    }

    private string? ReadSetting(JsonNode? vmid, string key) =>
        proxmox.Cluster.Read(cluster => cluster.Guests[(int)vmid!].Config[key]);

    private GuestFiles GetFiles(VirtualCluster cluster) => new(cluster.Guests[(int)_guestChanges["vmid"]!]);

    private VirtualPool GetPool(VirtualCluster cluster) => cluster.Pools[$"{_poolChange["pool"]}"];
}
