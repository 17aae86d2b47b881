using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>Requests and approves deletions, and reads their results from the simulator.</summary>
internal static class DeletionRig
{
    public const string Passphrase = "correct horse";
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(4);

    public static async Task<ToolRig> StartAsync()
    {
        var rig = await ToolRig.StartAsync(WorkerGroups.Automation | WorkerGroups.Backups);
        await rig.SetPassphraseAsync();
        return rig;
    }

    public static Task SetPassphraseAsync(this ToolRig rig) =>
        rig.RequireAsync(HttpMethod.Put, "/api/keyword", new { password = TestServer.Password, keyword = Passphrase });

    /// <summary>Sends a request as the administrator, which must succeed.</summary>
    public static async Task<JsonElement> RequireAsync(this ToolRig rig, HttpMethod method, string path, object body)
    {
        var (status, answer) = await rig.SendAsync(JsonSerializer.Serialize(body), path: path, method: method);
        Assert.True(status is < HttpStatusCode.BadRequest, $"{path}: {status} {answer}");
        return answer;
    }

    /// <summary>Returns the approval request.</summary>
    public static async Task<JsonElement> RequestAsync(
        this ToolRig rig,
        object args,
        string tool = "delete_guest",
        string? bearer = null
    )
    {
        var (status, answer) = await rig.CallAsync(tool, args, confirmed: true, bearer);
        Assert.True(status is HttpStatusCode.Accepted, $"{status} {answer}");
        return answer.GetProperty("approval");
    }

    /// <summary>Returns the run, which has just started, or the refusal.</summary>
    public static async Task<JsonElement> ApproveAsync(this ToolRig rig, JsonElement approval, string? bearer = null) =>
        (
            await rig.SendAsync(
                JsonSerializer.Serialize(new { decision = "approve", keyword = Passphrase }),
                bearer,
                $"/api/approvals/{approval.GetProperty("id")}/decide",
                respondAsync: true
            )
        ).Answer;

    public static Task<JsonElement> FinishAsync(this ToolRig rig, JsonElement run, string? bearer = null) =>
        rig.WaitForRunAsync(run, Step, bearer);

    /// <summary>Requests and approves the call, and returns its result.</summary>
    public static async Task<JsonElement> RunApprovedAsync(
        this ToolRig rig,
        object args,
        string tool = "delete_guest",
        string? bearer = null
    )
    {
        var run = await rig.ApproveAsync(await rig.RequestAsync(args, tool, bearer), bearer);
        return (await rig.WaitForSuccessAsync(await rig.FinishAsync(run, bearer), bearer)).GetProperty("result");
    }

    public static bool Exists(this ToolRig rig, int vmid) =>
        rig.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Guests.ContainsKey(vmid));

    public static async Task<List<JsonElement>> ListDeletedAsync(this ToolRig rig, string? bearer = null)
    {
        var list = await rig.ReadAsync("get_deleted_guests", bearer: bearer);
        return [.. list.GetProperty("items").EnumerateArray()];
    }

    /// <summary>Runs a task directly in Proxmox, and waits for its end.</summary>
    public static async Task RunInProxmoxAsync(
        this ToolRig rig,
        HttpMethod method,
        string path,
        params (string, string)[] form
    )
    {
        await rig.SendToProxmoxAsync(method, path, form);
        var tasks = $"/nodes/{path.Split('/')[2]}/tasks?source=active";
        while (
            (await rig.GetFromProxmoxAsync(tasks)).EnumerateArray().Any(task => !task.TryGetProperty("endtime", out _))
        )
        {
            await rig.Cluster.Server.Time.StepAsync(Step);
        }
    }
}
