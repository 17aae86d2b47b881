using System.Text;
using System.Text.Json;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine;

namespace Jarvis.Server.Tests.Maintenance.GuestChanges;

internal static class GuestChangeSupport
{
    public const string ChangeTool = "change_guest";
    public const string UndoTool = "undo_guest_change";

    public static string GetHistoryPath(int vmid) => $"/api/clusters/lab1/guests/{vmid}/changes";

    public static object Edit(string path, string? old, string text) =>
        new { path, edits = new[] { new { old, @new = text } } };

    public static VirtualFile? FindFile(this ToolRig rig, int vmid, string path)
    {
        VirtualFile? file = null;
        rig.AccessGuest(vmid, guest => file = new GuestFiles(guest).Find(path));
        return file;
    }

    public static void WriteFile(this ToolRig rig, int vmid, string path, string text) =>
        rig.AccessGuest(vmid, guest =>
            new GuestFiles(guest).Write(path, new(Encoding.UTF8.GetBytes(text), guest.Created))
        );

    public static object Check(string kind, string value) => new { kind, value };

    public static List<GuestChange> ParseChanges(JsonElement list) =>
        [.. list.Deserialize(GuestChangesJson.Default.GuestChangeList)!.Items];

    public static async Task<GuestChangeDetails> GetLatestChangeAsync(this ToolRig rig, int vmid)
    {
        var latest = ParseChanges(await rig.Cluster.RequestAsync(GetHistoryPath(vmid)))[0];
        return (await rig.Cluster.RequestAsync($"{GetHistoryPath(vmid)}/{latest.Id}")).Deserialize(
            GuestChangesJson.Default.GuestChangeDetails
        )!;
    }

    public static IEnumerable<string> ListBlockLines(this JsonElement plan) =>
        plan.GetProperty("blocks")
            .EnumerateArray()
            .SelectMany(block => block.GetProperty("lines").EnumerateArray().Prepend(block.GetProperty("title")))
            .Select(line => $"{line}");

    public static void AssertEnded(GuestChangeDetails details, GuestChangeState state, params string[] parts) =>
        Assert.True(
            details.Change.State == state
                && parts.All(part => details.Change.Message.Contains(part, StringComparison.Ordinal)),
            $"{details.Change.State}: {details.Change.Message}\n{details.Output}"
        );
}
