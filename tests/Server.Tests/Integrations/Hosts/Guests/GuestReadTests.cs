using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>Reads in simulated VMs, through the guest agent.</summary>
public sealed class GuestReadTests
{
    private const int Web = 100;
    private const string Site = "/etc/nginx/conf.d/shop.conf";

    [Fact]
    [CoversTools("get_docker_container", "get_guest_mounts", "get_guest_network", "look_up_name", "probe_port")]
    public async Task A_VM_is_read_without_an_approval()
    {
        await using var rig = await ToolRig.StartAsync();

        await AssertReadAsync("list_directory", new { guest = Web, path = "/opt/shop" }, "compose.yaml");
        await AssertReadAsync("read_file", new { guest = "web", path = Site }, "client_max_body_size 1m;");
        await AssertReadAsync(
            "search_files",
            new
            {
                guest = Web,
                path = "/etc",
                text = "body_size",
            },
            "shop.conf",
            "4: client_max"
        );
        await AssertReadAsync(
            "get_docker_container",
            new { guest = Web, container = "cache" },
            "redis:8",
            "/opt/shop/compose.yaml",
            "DB_PASSWORD"
        );
        await AssertReadAsync("get_guest_mounts", new { guest = Web }, "ext4");
        await AssertReadAsync("get_guest_network", new { guest = Web }, "\"port\":80,", "default via 10.0.0.1");
        await AssertReadAsync("look_up_name", new { guest = Web, name = "db.home.arpa" }, "10.0.0.102");
        await AssertReadAsync(
            "probe_port",
            new
            {
                guest = 102,
                port = 5432,
                from = Web,
            },
            "tcp://10.0.0.102:5432",
            "\"open\""
        );
        await AssertReadAsync("probe_port", new { guest = Web, port = 81 }, "tcp://127.0.0.1:81", "\"closed\"");

        async Task AssertReadAsync(string tool, object args, params string[] parts) =>
            AssertContainsAll($"{await rig.ReadAsync(tool, args)}", parts);
    }

    [Fact]
    public async Task A_refusal_names_the_next_step()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("guest-exec-disabled", "104");

        await AssertRefusedAsync(
            "read_file",
            new { guest = 104, path = Site },
            "Allow guest-exec and guest-exec-status"
        );
        await AssertRefusedAsync("get_docker_container", new { guest = 104, container = "gitea" }, "Allow guest-exec");
        await AssertRefusedAsync("read_file", new { guest = 105, path = Site }, "Start it first");
        await AssertRefusedAsync("read_file", new { guest = 101, path = Site }, "SSH");
        await AssertRefusedAsync("read_file", new { path = Site }, "Specify the node or the guest");
        await AssertRefusedAsync("get_docker_container", new { guest = Web, container = "wiki" }, "shop-cache");
        await AssertRefusedAsync("look_up_name", new { guest = Web, name = "-s files" }, "must be a host name");
        await AssertRefusedAsync(
            "probe_port",
            new
            {
                guest = Web,
                port = 80,
                protocol = "http",
                path = "/?delete=1",
            },
            "only letters"
        );

        async Task AssertRefusedAsync(string tool, object args, string reason) =>
            AssertContainsAll(await rig.GetErrorAsync(tool, args), reason);
    }

    [Fact]
    public async Task A_probe_sends_no_path_to_a_public_address()
    {
        await using var rig = await ToolRig.StartAsync();
        var container = new
        {
            node = "pve2",
            name = "public",
            template = JobTestSupport.Template,
            ip_address = "203.0.113.7/24",
            start = true,
        };
        await rig.RunAsync("create_container", container, confirmed: true);

        var error = await rig.GetErrorAsync(
            "probe_port",
            new
            {
                guest = "public",
                from = Web,
                port = 80,
                protocol = "http",
                path = "/data",
            }
        );

        AssertContainsAll(error, "public address 203.0.113.7");
    }

    [Fact]
    public async Task A_viewer_reads_nothing_inside_a_guest()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.Cluster.Server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var viewer = (await rig.Cluster.Server.SignInAsync("vera")).Access;

        foreach (var tool in (string[])["list_directory", "get_file_info", "read_file", "search_files"])
        {
            var (_, answer) = await rig.CallAsync(tool, new { guest = Web, path = "/etc" }, bearer: viewer);
            AssertContainsAll($"{answer}", "requires the Operator role");
        }

        var change = new
        {
            guest = Web,
            title = "Read the diff",
            files = new[] { new { path = Site, content = "" } },
        };
        (string, object)[] calls =
        [
            ("change_guest", change),
            ("run_job", JobTestSupport.Job(("change_guest", change))),
        ];
        foreach (var (tool, args) in calls)
        {
            var (_, preview) = await rig.CallAsync(tool, args, dryRun: true, bearer: viewer);
            AssertContainsAll($"{preview}", "DENY_ROLE");
            Assert.DoesNotContain("client_max_body_size", $"{preview}", StringComparison.Ordinal);
        }
    }
}
