using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Backups;

namespace Jarvis.Server.Tests.Operations.ProxmoxSettings;

/// <summary>Calls <c>proxmox_change</c> with a line such as <c>PUT /storage/nfs {"disable":true}</c>.</summary>
internal static class SettingRig
{
    public const string Vm = "/nodes/pve3/qemu/105";
    public const string Container = "/nodes/pve3/lxc/106";
    public const string BackupJob = "/cluster/backup/backup-3f6c1a70-41d2";

    public static async Task<ToolRig> StartAsync()
    {
        ToolRig rig = new() { Cluster = await ClusterRig.StartAsync([1], [("Auth:AccessMinutes", "60")]) };
        await rig.Cluster.EnableSettingFamiliesAsync();
        await rig.SetPassphraseAsync();
        return rig;
    }

    public static JsonObject Arguments(string line)
    {
        var parts = line.Split(' ', 3);
        return new()
        {
            ["method"] = parts[0],
            ["path"] = parts[1],
            ["params"] = JsonNode.Parse(parts.ElementAtOrDefault(2) ?? "{}"),
        };
    }

    public static (string, object) Step(string line) => (SettingCall.Tool, Arguments(line));

    public static Task<JsonElement> ChangeAsync(this ToolRig rig, string line) => rig.ChangeAsync(Arguments(line));

    /// <summary>Runs a change that must be verified, and returns its result.</summary>
    public static async Task<JsonElement> ChangeAsync(this ToolRig rig, object arguments)
    {
        var (status, answer) = await rig.CallAsync(SettingCall.Tool, arguments, confirmed: true, respondAsync: true);
        if (status is HttpStatusCode.Accepted && answer.TryGetProperty("approval", out var approval))
        {
            answer = await rig.ApproveAsync(approval);
        }

        Assert.True(answer.TryGetProperty("outcome", out _), $"{JsonSerializer.Serialize(arguments)}: {answer}");
        return (await rig.WaitForSuccessAsync(answer)).GetProperty("result");
    }

    public static async Task<JsonElement> PlanChangeAsync(this ToolRig rig, string line)
    {
        var (status, answer) = await rig.PreviewAsync(SettingCall.Tool, Arguments(line));
        Assert.True(status is HttpStatusCode.OK, $"{line}: {answer}");
        return answer.GetProperty("plan");
    }

    /// <summary>Requires that the call is refused before an approval, with this text in the reason.</summary>
    public static async Task AssertRefusedAsync(this ToolRig rig, object arguments, string reason)
    {
        var call = arguments is string line ? Arguments(line) : arguments;
        var (status, answer) = await rig.TryConfirmedAsync(SettingCall.Tool, call);
        var text = JsonSerializer.Serialize(call);
        Assert.True(status >= HttpStatusCode.BadRequest, $"{text}: {status} {answer}");
        var detail = answer.GetProperty("detail").GetString()!;
        Assert.True(detail.Contains(reason, StringComparison.Ordinal), $"{text}: {detail}");
    }

    public static IEnumerable<string> ListRows(this JsonElement plan) =>
        plan.GetProperty("changes")
            .EnumerateArray()
            .Select(row => $"{row.GetProperty("what")}: {row.GetProperty("before")} > {row.GetProperty("after")}");

    public static IEnumerable<string> ListWarnings(this JsonElement plan) =>
        plan.GetProperty("warningDetails").EnumerateArray().Select(warning => warning.GetProperty("text").GetString()!);
}
