using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Operations;

/// <summary>
/// The documented management privileges suffice for every kind of change, and the read-only privileges allow none.
/// </summary>
[WithWorkers(WorkerGroups.Monitor)]
public sealed class ToolPrivilegeTests
{
    private const string Keyword = "correct horse";

    [Fact]
    public async Task Documented_management_role_allows_every_tool()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync() };
        var host = await rig.Cluster.SimulateAsync(1);
        await rig.Cluster.AddAsync("lab", host, host.RunPveum(DocumentedCommands.Get("manage", "9")));

        (string Tool, object Args)[] calls =
        [
            ("start_vm", new { guest = 105 }),
            ("suspend_vm", new { guest = 105 }),
            ("resume_vm", new { guest = 105 }),
            ("restart_container", new { guest = 103 }),
            ("shutdown_vm", new { guest = 105 }),
            ("create_snapshot", new { guest = 104, name = "one" }),
            (
                "update_guest",
                new
                {
                    guest = 104,
                    cores = 3,
                    memory_mib = 4096,
                    name = "ci2",
                    description = "builds",
                    tags = new[] { "ci" },
                    onboot = true,
                }
            ),
            ("rollback_snapshot", new { guest = 104, name = "one" }),
            ("delete_snapshot", new { guest = 104, name = "one" }),
            ("add_disk", new { guest = 105, size_gib = 1 }),
            (
                "move_disk",
                new
                {
                    guest = 105,
                    disk = "scsi1",
                    storage = "nfs",
                }
            ),
            (
                "update_disk",
                new
                {
                    guest = 105,
                    disk = "scsi1",
                    discard = false,
                }
            ),
            ("detach_disk", new { guest = 105, disk = "scsi1" }),
            ("attach_disk", new { guest = 105, disk = "unused1" }),
            ("insert_iso", new { guest = 105, iso = "local:iso/debian-13.2.0-amd64-netinst.iso" }),
            ("eject_iso", new { guest = 105 }),
            (
                "set_firmware",
                new
                {
                    guest = 105,
                    firmware = "uefi",
                    tpm = true,
                }
            ),
            (
                "add_device",
                new
                {
                    guest = 105,
                    type = "usb",
                    mapping = "dongle",
                }
            ),
            ("remove_device", new { guest = 105, device = "usb0" }),
            ("set_container_features", new { guest = 103, nesting = false }),
            ("revert_pending_changes", new { guest = 103 }),
            (
                "update_guest",
                new
                {
                    guest = 105,
                    start_order = 1,
                    cpu_type = "host",
                }
            ),
            ("set_network_interface", new { guest = 105, bridge = "guestnet" }),
            ("remove_network_interface", new { guest = 105, device = "net1" }),
            (
                "resize_disk",
                new
                {
                    guest = 103,
                    disk = "rootfs",
                    add_gib = 1,
                }
            ),
            ("migrate_guest", new { guest = 101, target_node = "pve3" }),
            ("migrate_guest", new { guest = 100, target_node = "pve2" }),
            ("clone_guest", new { guest = 900, name = "copy" }),
            (
                "create_container",
                new
                {
                    node = "pve2",
                    name = "notes",
                    template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst",
                    storage = "nfs",
                }
            ),
            (
                "create_vm",
                new
                {
                    node = "pve3",
                    name = "desk",
                    iso = "local:iso/debian-13.2.0-amd64-netinst.iso",
                }
            ),
            ("convert_to_template", new { guest = 105 }),
            ("backup_guest", new { guest = 103, storage = "nfs" }),
            ("refresh_updates", new { node = "pve2" }),
        ];
        foreach (var (tool, args) in calls)
        {
            await rig.RunAsync(tool, args, confirmed: true);
        }

        var volume = Assert
            .Single(
                (
                    await rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=103")
                ).EnumerateArray()
            )
            .GetProperty("volid")
            .GetString();
        await rig.RunAsync("restore_backup", new { volume, node = "pve1" }, confirmed: true);
        await rig.RunAsync("delete_backup", new { volume }, confirmed: true);
        await rig.SendAsync(
            JsonSerializer.Serialize(new { password = TestServer.Password, keyword = Keyword }),
            path: "/api/keyword",
            method: HttpMethod.Put
        );
        var (_, waiting) = await rig.CallAsync("reboot_node", new { node = "pve2" });
        var ended = await rig.WaitForRunAsync(
            (
                await rig.DecideAsync(waiting.GetProperty("approval"), new { decision = "approve", keyword = Keyword })
            ).Answer,
            TimeSpan.FromSeconds(5)
        );
        Assert.True(ended.GetProperty("outcome").GetString() == "completed", ended.ToString());
    }

    [Fact]
    public async Task Read_only_token_changes_nothing_and_the_error_names_the_missing_privilege()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync() };
        var host = await rig.Cluster.SimulateAsync(1);
        await rig.Cluster.AddAsync("lab", host, await CreateTokenAsync(host, "PVEAuditor"));
        var before = await rig.GetGuestStatesAsync();

        Assert.Contains(
            "lacks VM.PowerMgmt",
            await rig.PlanTextAsync("start_vm", new { guest = 105 }),
            StringComparison.Ordinal
        );
        await rig.AssertRefusedAsync("stop_vm", new { guest = 104 }, "lacks VM.PowerMgmt on /vms/104");
        var (status, answer) = await rig.CallAsync("start_vm", new { guest = 105 }, confirmed: true);

        Assert.Equal((HttpStatusCode.OK, "failed"), (status, answer.GetProperty("outcome").GetString()));
        Assert.Contains("VM.PowerMgmt", answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    /// <summary>Creates a privilege-separated token of root@pam that has only these roles.</summary>
    internal static async Task<string> CreateTokenAsync(Jarvis.Simulator.SimulatorHost host, params string[] roles)
    {
        using var http = ClusterConnectionTesterTests.CreateAdminClient(host);
        var created = await SendAsync(HttpMethod.Post, "users/root@pam/token/watch", ("privsep", "1"));
        foreach (var role in roles)
        {
            await SendAsync(HttpMethod.Put, "acl", ("path", "/"), ("roles", role), ("tokens", "root@pam!watch"));
        }

        return $"root@pam!watch={created.GetProperty("data").GetProperty("value").GetString()}";

        async Task<JsonElement> SendAsync(HttpMethod method, string path, params (string Name, string Value)[] form)
        {
            using var request = new HttpRequestMessage(method, new Uri($"/api2/json/access/{path}", UriKind.Relative))
            {
                Content = new FormUrlEncodedContent(form.Select(f => KeyValuePair.Create(f.Name, f.Value))),
            };
            using var answer = await http.SendAsync(request, ToolRig.Cancellation);
            Assert.True(answer.IsSuccessStatusCode, $"{path}: {answer.ReasonPhrase}");
            return await answer.Content.ReadFromJsonAsync<JsonElement>(ToolRig.Cancellation);
        }
    }
}
