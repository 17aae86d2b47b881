using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Backups;

namespace Jarvis.Server.Tests.Operations;

/// <summary>The <c>undo</c> call in a result returns the cluster to its state before the action.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class UndoCallTests
{
    private const string Job = "backup-3f6c1a70-41d2";
    private const string Template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst";

    /// <summary>Each row is a list of calls. The earlier ones prepare the last one, which is undone.</summary>
    public static TheoryData<string, string> Calls =>
        new()
        {
            { """start_vm {"guest":105}""", "shutdown_vm" },
            { """start_container {"guest":106}""", "shutdown_container" },
            { """shutdown_vm {"guest":104}""", "start_vm" },
            { """shutdown_container {"guest":103}""", "start_container" },
            { """stop_vm {"guest":104}""", "start_vm" },
            { """stop_container {"guest":103}""", "start_container" },
            { """suspend_vm {"guest":104}""", "resume_vm" },
            { """suspend_vm {"guest":104} >> resume_vm {"guest":104}""", "suspend_vm" },
            { """create_snapshot {"guest":104,"name":"before"}""", "delete_snapshot" },
            { """migrate_guest {"guest":105,"target_node":"pve2"}""", "migrate_guest" },
            { """migrate_guest {"guest":104,"target_node":"pve1","target_storage":"tank"}""", "migrate_guest" },
            { """clone_guest {"guest":105,"name":"copy"}""", "delete_guest" },
            { $$"""create_container {"node":"pve2","name":"notes","template":"{{Template}}"}""", "delete_guest" },
            { """create_vm_from_template {"template":900,"name":"copy"}""", "delete_guest" },
            { """restore_backup {"volume":"VOLUME","node":"pve1"}""", "delete_guest" },
            { """update_guest {"guest":101,"tags":["lab"]}""", "update_guest" },
            { """add_to_ha {"guest":106}""", "remove_from_ha" },
            { """add_to_ha {"guest":106} >> remove_from_ha {"guest":106}""", "add_to_ha" },
            { $$"""add_to_backup_job {"job":"{{Job}}","guests":[103]}""", "update_backup_job" },
            { $$"""update_backup_job {"job":"{{Job}}","guests":[100]}""", "update_backup_job" },
            {
                $$"""update_backup_job {"job":"{{Job}}","all_except":[105],"schedule":"sun 01:00","enabled":false,"retention":"","node":"pve1"}""",
                "update_backup_job"
            },
            {
                $$"""update_backup_job {"job":"{{Job}}","all_except":[105]} >> add_to_backup_job {"job":"{{Job}}","guests":[105]}""",
                "update_backup_job"
            },
            { """protect_backup {"volume":"VOLUME"}""", "unprotect_backup" },
            { """protect_backup {"volume":"VOLUME"} >> unprotect_backup {"volume":"VOLUME"}""", "protect_backup" },
        };

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task The_undo_call_restores_the_state(string calls, string undoTool)
    {
        await using var rig = await StartAsync();
        var steps = calls.Split(" >> ");
        foreach (var step in steps[..^1])
        {
            await RunAsync(rig, step);
        }

        var before = await ReadStateAsync(rig);
        var undo = (await RunAsync(rig, steps[^1])).GetProperty("undo");
        Assert.NotEqual(before, await ReadStateAsync(rig));
        Assert.Equal(undoTool, undo.GetProperty("tool").GetString());

        if (undoTool is "delete_guest")
        {
            await rig.SetPassphraseAsync();
            await rig.RunApprovedAsync(undo.GetProperty("args"));
        }
        else
        {
            await rig.RunAsync(undoTool, undo.GetProperty("args"), confirmed: true);
        }

        Assert.Equal(before, await ReadStateAsync(rig));
    }

    [Fact]
    public async Task A_change_that_no_call_reverses_has_no_undo()
    {
        await using var rig = await StartAsync();
        await rig.PostToProxmoxAsync(
            "/cluster/ha/resources",
            ("sid", "ct:106"),
            ("state", "stopped"),
            ("max_restart", "3")
        );
        await RunAsync(rig, """add_disk {"guest":104,"size_gib":1,"storage":"local-lvm"}""");
        await RunAsync(rig, """migrate_guest {"guest":104,"target_node":"pve1"}""");
        await RunAsync(rig, """move_disk {"guest":104,"disk":"scsi1","storage":"tank","delete_source":true}""");
        string[] calls =
        [
            """restart_container {"guest":103}""",
            """remove_from_ha {"guest":106}""",
            """migrate_guest {"guest":104,"target_node":"pve3","target_storage":"local-lvm"}""",
            """migrate_guest {"guest":104,"target_node":"pve1","target_storage":"nfs"}""",
            $$"""update_backup_job {"job":"{{Job}}","comment":"weekly"}""",
        ];
        foreach (var call in calls)
        {
            var result = await RunAsync(rig, call);
            Assert.True(!result.TryGetProperty("undo", out var undo) || undo.ValueKind is JsonValueKind.Null, call);
        }
    }

    /// <summary>Two migrations with their disks outlast a default access token.</summary>
    private static async Task<ToolRig> StartAsync() =>
        new() { Cluster = await ClusterRig.StartAsync([1], [("Auth:AccessMinutes", "60")]) };

    private static async Task<JsonElement> RunAsync(ToolRig rig, string call)
    {
        var volume = (await ReadBackupsAsync(rig))[0].GetProperty("volid").GetString();
        var parts = call.Replace("VOLUME", volume, StringComparison.Ordinal).Split(' ', 2);
        return (await rig.RunAsync(parts[0], JsonElement.Parse(parts[1]), confirmed: true)).GetProperty("result");
    }

    private static Task<JsonElement> ReadBackupsAsync(ToolRig rig) =>
        rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=101");

    private static async Task<List<string>> ReadStateAsync(ToolRig rig)
    {
        List<string> state = [.. (await rig.GetGuestStatesAsync()).Select(guest => $"{guest.Key} {guest.Value}")];
        AddRows(await rig.GetFromProxmoxAsync("/cluster/ha/resources"));
        AddRows(await rig.GetFromProxmoxAsync("/cluster/backup"));
        AddRows(await ReadBackupsAsync(rig));
        return [.. state.Order(StringComparer.Ordinal)];

        void AddRows(JsonElement rows) =>
            state.AddRange(
                rows.EnumerateArray()
                    .Select(row => string.Join(' ', row.EnumerateObject().Where(field => field.Name != "digest")))
            );
    }
}
