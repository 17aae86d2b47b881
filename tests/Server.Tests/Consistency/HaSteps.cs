using System.Text.Json;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>The HA and replication actions of the consistency test, and their invariants.</summary>
internal static class HaSteps
{
    /// <summary>Changes web (100), which no fault touches, so that HA never competes with a fix.</summary>
    public static async Task<string?> ToggleHaAsync(ConsistencyWorld world)
    {
        var tool = world.Rig.Snapshot.Guest(100)!.HaState is null ? "add_to_ha" : "remove_from_ha";
        return await world.TryRunAsync(tool, new { guest = 100 }) ? $"{tool} of web (100)" : null;
    }

    public static async Task<string?> RunReplicationAsync(ConsistencyWorld world) =>
        await world.TryRunAsync("run_replication", new { guest = 102 }) ? "a user replicates db (102) now" : null;

    /// <summary>Compares the page with the guest's panel, the guest list and the prediction.</summary>
    public static async Task<List<string>> CheckAsync(ConsistencyWorld world)
    {
        var api = $"/api/clusters/{world.Rig.Lab}";
        var page = await world.GetAsync($"{api}/ha");
        var web = await world.GetAsync($"{api}/guests/100/ha");
        var db = await world.GetAsync($"{api}/guests/102/ha");
        var guest = world.Rig.Snapshot.Guest(100)!;
        var onPage = FindGuest(page.GetProperty("ha"));
        List<string> errors = [];
        if (onPage.ToString() != web.GetProperty("ha").ToString())
        {
            errors.Add("the HA page and web (100) disagree on its HA state");
        }

        var isManaged = onPage.ValueKind is JsonValueKind.Object;
        if (isManaged != guest.HaState is not null)
        {
            errors.Add("the HA page and the guest list disagree on web (100)");
        }

        if (page.GetProperty("replication").ToString() != db.GetProperty("replication").ToString())
        {
            errors.Add("the HA page and db (102) disagree on its replication");
        }

        var call = new { tool = "predict_node_loss", args = new { node = guest.Node } };
        var prediction = (await world.SendAsync(HttpMethod.Post, "/api/tools/execute", call)).GetProperty("result");
        var predicted = FindGuest(prediction);
        var agrees = isManaged
            ? Describe(predicted) == Describe(web.GetProperty("recovery"))
            : guest.Status is not GuestStatus.Running || predicted.GetText("reason") is "not managed by HA";
        if (!agrees)
        {
            errors.Add($"the prediction disagrees with the HA state of web (100): {predicted}");
        }

        return errors;
    }

    private static JsonElement FindGuest(JsonElement list) =>
        list.GetProperty("guests").EnumerateArray().FirstOrDefault(row => row.GetProperty("vmid").GetInt32() == 100);

    private static string Describe(JsonElement recovery) =>
        $"{recovery.GetText("outcome")} {recovery.GetText("target")} {recovery.GetText("reason")}";
}
