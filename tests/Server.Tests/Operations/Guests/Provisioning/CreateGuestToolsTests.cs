using System.Net;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class CreateGuestToolsTests
{
    private const string Template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst";
    private const string Image = "local:iso/debian-13.2.0-amd64-netinst.iso";
    private const string Key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0m0l2yYlq0c1r0mXyQb8o1v5x7m3v0a9c2d4e6f8g0 me";

    [Fact]
    [CoversTools("create_container")]
    public async Task Container_is_created_from_a_template_and_not_started()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var answer = await rig.RunAsync(
            "create_container",
            new
            {
                node = "pve2",
                name = "notes",
                template = Template,
                cores = 2,
                memory_mib = 1024,
                disk_gib = 6,
                storage = "nfs",
                ssh_public_keys = new[] { Key },
            },
            confirmed: true
        );

        var after = await rig.GetGuestStatesAsync();
        Assert.Contains("\"vmid\":107", answer.GetProperty("result").ToString(), StringComparison.Ordinal);
        Assert.StartsWith("pve2 stopped ", after[107], StringComparison.Ordinal);
        Assert.Equal(before, after.Where(g => g.Key != 107));
        var config = await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/107/config");
        Assert.Equal(
            ("notes", "2", "1024", "1"),
            (
                config.GetProperty("hostname").GetString(),
                config.GetProperty("cores").ToString(),
                config.GetProperty("memory").ToString(),
                config.GetProperty("unprivileged").ToString()
            )
        );
        Assert.Contains("size=6G", config.GetProperty("rootfs").GetString(), StringComparison.Ordinal);
        Assert.StartsWith("nfs:", config.GetProperty("rootfs").GetString(), StringComparison.Ordinal);
        Assert.NotNull(rig.Cluster.Clusters.All[0].Current.Guest(107));
    }

    [Fact]
    public async Task A_plan_stays_valid_when_another_guest_starts_on_the_node_and_the_next_ID_is_taken()
    {
        await using var rig = await ToolRig.StartAsync();
        var args = new
        {
            node = "pve3",
            name = "desk",
            iso = Image,
        };
        var creation = await GetPlanDigestAsync("create_vm", args);
        var reboot = await GetPlanDigestAsync("reboot_node", new { node = "pve3" });

        await rig.PostToProxmoxAsync("/nodes/pve3/qemu/105/status/start");
        await rig.PostToProxmoxAsync("/nodes/pve3/qemu", ("vmid", "107"));
        await rig.AdvanceOneMinuteAsync();

        Assert.Equal(creation, await GetPlanDigestAsync("create_vm", args));
        Assert.NotEqual(reboot, await GetPlanDigestAsync("reboot_node", new { node = "pve3" }));

        async Task<string?> GetPlanDigestAsync(string tool, object arguments) =>
            (await rig.PreviewAsync(tool, arguments)).Answer.GetProperty("seen").GetString();
    }

    [Fact]
    [CoversTools("create_vm")]
    public async Task VM_is_created_with_an_ISO_in_its_drive_and_not_started()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        await rig.RunAsync(
            "create_vm",
            new
            {
                node = "pve3",
                name = "desk",
                iso = Image,
                disk_gib = 40,
            },
            confirmed: true
        );

        var after = await rig.GetGuestStatesAsync();
        Assert.StartsWith("pve3 stopped ", after[107], StringComparison.Ordinal);
        Assert.Equal(before, after.Where(g => g.Key != 107));
        var config = await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/107/config");
        Assert.Contains(Image, config.GetProperty("ide2").GetString(), StringComparison.Ordinal);
        Assert.Matches("^local-lvm:.*size=40G", config.GetProperty("scsi0").GetString());
        Assert.Contains("bridge=vmbr0", config.GetProperty("net0").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invalid_create_requests_are_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        (string Tool, string Args, HttpStatusCode Status, string Code)[] cases =
        [
            (
                "create_vm",
                """{"node":"pve3","name":"x","iso":"local:iso/nothing.iso"}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                "create_vm",
                """{"node":"pve3","name":"x","iso":"local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst"}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                "create_vm",
                """{"node":"pve3","name":"x","iso":"local:iso/debian-13.2.0-amd64-netinst.iso","storage":"local"}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                "create_vm",
                """{"node":"pve3","name":"x","iso":"local:iso/debian-13.2.0-amd64-netinst.iso","bridge":"vmbr9"}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                "create_vm",
                """{"node":"pve3","name":"x","iso":"local:iso/debian-13.2.0-amd64-netinst.iso","bridge":"vmbr0,tag=1"}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                "create_vm",
                """{"node":"pve3","name":"x","iso":"local:iso/debian-13.2.0-amd64-netinst.iso","args":"-x"}""",
                HttpStatusCode.BadRequest,
                "DENY_ARGS"
            ),
            (
                "create_vm",
                """{"node":"pve9","name":"x","iso":"local:iso/debian-13.2.0-amd64-netinst.iso"}""",
                HttpStatusCode.BadRequest,
                "DENY_ARGS"
            ),
            (
                "create_container",
                """{"node":"pve2","name":"-x","template":"local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst"}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                "create_container",
                """{"node":"pve2","name":"x","template":"local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst","ssh_public_keys":["-----BEGIN"]}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
        ];
        foreach (var (tool, args, status, code) in cases)
        {
            await rig.AssertDeniedAsync(status, code, $$"""{"tool":"{{tool}}","args":{{args}},"confirmed":true}""");
        }
    }

    [Fact]
    [CoversTools("destroy_vm", "destroy_container", "wipe_disk", "delete_storage", "remove_node")]
    public async Task Destructive_tools_are_always_refused_with_instructions()
    {
        await using var rig = await ToolRig.StartAsync();
        (string Tool, string Args)[] cases =
        [
            ("destroy_vm", """{"guest":105}"""),
            ("destroy_container", """{"guest":106}"""),
            ("wipe_disk", """{"node":"pve3","disk":"/dev/nvme0n1"}"""),
            ("delete_storage", """{"storage":"local-lvm"}"""),
            ("remove_node", """{"node":"pve3"}"""),
        ];
        foreach (var (tool, args) in cases)
        {
            var body = $$"""{"tool":"{{tool}}","args":{{args}},"confirmed":true}""";
            await rig.AssertDeniedAsync(HttpStatusCode.Forbidden, "DENY_BLACK", body);
            Assert.Contains(
                "Always refused: ",
                (await rig.SendAsync(body)).Answer.GetProperty("detail").GetString(),
                StringComparison.Ordinal
            );
        }
    }
}
