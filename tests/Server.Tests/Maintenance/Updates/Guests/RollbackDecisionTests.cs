using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Server.Tests.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>An automatic rollback needs evidence and a safe target.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RollbackDecisionTests
{
    private static readonly object Cache = new
    {
        guest = 100,
        app = "shop-cache",
        check_timeout_s = 30,
    };

    [Fact]
    public async Task A_guest_that_provides_a_storage_keeps_its_snapshot_and_is_not_rolled_back()
    {
        await using var rig = await StartAsync();
        rig.MakeNas(104);
        await rig.FaultAsync("guest-bad-upgrade", "104");
        var args = new { guest = 104, check_timeout_s = 30 };

        AssertContainsAll(
            await rig.PlanTextAsync(Tool, args),
            "never rolls ci (104) back automatically, because it provides the storage nfs",
            "to web (100)"
        );
        var update = await UpdateAsync(rig, args);

        AssertResult(update, GuestUpdateState.Failed, "because it provides the storage nfs", "Updates → History");
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
        var undo = rig.Cluster.Server.Services.GetRequiredService<ManagedSnapshotStore>();
        Assert.Equal([(104, update.Snapshot!)], await undo.ListNeededAsync("lab1", ToolRig.Cancellation));

        await rig.RunAsync("rollback_snapshot", new { guest = 104, name = update.Snapshot }, confirmed: true);

        AssertResult(await WaitForEndAsync(rig, 104), GuestUpdateState.RolledBack, "on request");
        Assert.Empty(await undo.ListNeededAsync("lab1", ToolRig.Cancellation));
    }

    [Fact]
    public async Task A_file_server_that_no_storage_names_is_not_rolled_back_either()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Apps = [new() { Name = "smbd", Ports = ["445"] }]);
        await rig.FaultAsync("guest-bad-upgrade", "104");

        var update = await UpdateAsync(rig, new { guest = 104, check_timeout_s = 30 });

        AssertResult(update, GuestUpdateState.Failed, "serves data to other computers on port 445");
    }

    [Fact]
    public async Task A_database_server_keeps_its_snapshot_and_is_not_rolled_back()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-bad-upgrade", "102");

        var update = await UpdateAsync(rig, new { guest = 102, check_timeout_s = 30 });

        AssertResult(update, GuestUpdateState.Failed, "serves data to other computers on port 5432");
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve2"));
        Assert.Contains(update.Snapshot!, await rig.GetSnapshotNamesAsync("/nodes/pve2/qemu/102/snapshot"));
    }

    [Theory]
    [InlineData("mariadb", null, "3306", true)]
    [InlineData("mariadb", null, "127.0.0.1:3306", false)]
    [InlineData("dovecot", null, "993", true)]
    [InlineData("postgres", null, "15432", true)]
    [InlineData("objects", "minio/minio:latest", "9100", true)]
    [InlineData("objects", "example/s3:1", "9000", true)]
    [InlineData("db", "postgres:16", "127.0.0.1:5432", false)]
    [InlineData("portainer", "portainer/portainer-ce:2", "9000", true)]
    [InlineData("immich", "ghcr.io/immich-app/immich-server:v2", "2283", true)]
    [InlineData("nginx", null, "80", true)]
    [InlineData("unbound", null, "53", false)]
    public async Task Data_that_other_computers_can_write_rules_out_a_rollback(
        string name,
        string? image,
        string port,
        bool isRuledOut
    )
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Apps = [
                new()
                {
                    Name = name,
                    Image = image,
                    Ports = [port],
                },
            ]);

        var plan = await rig.PlanTextAsync(Tool, new { guest = 104 });

        Assert.Equal(
            isRuledOut,
            plan.Contains($"serves data to other computers on port {port}", StringComparison.Ordinal)
        );
        Assert.Equal(isRuledOut, plan.Contains("never rolls ci (104) back", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("app-stopped", "shop")]
    [InlineData("app-exit", "shop")]
    [InlineData("app-exit", "nginx")]
    [InlineData("app-stopped", "shop-cache")]
    public async Task What_the_update_did_not_break_causes_no_rollback(string fault, string app)
    {
        await using var rig = await StartAsync();
        ListenOnLoopback(rig, 100);
        await rig.ApproveAsync(Tool, Cache);
        await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Verify);

        await rig.AddAppFaultAsync(fault, 100, app);

        AssertResult(await WaitForEndAsync(rig, 100), GuestUpdateState.Failed, "did not change the failing", app);
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve1"));
    }

    [Fact]
    public async Task A_container_that_does_not_start_at_boot_is_started_again_and_compared()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Apps = [guest.Apps[0]]);
        await rig.ApproveAsync(Tool, new { guest = 104, check_timeout_s = 30 });
        await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Reboot);
        await rig.AddAppFaultAsync("app-stopped", 104, "gitea");

        AssertResult(
            await WaitForEndAsync(rig, 104),
            GuestUpdateState.Updated,
            "Started again by Jarvis: 1 container (gitea)"
        );
    }

    [Fact]
    public async Task An_update_that_kills_the_only_app_is_rolled_back()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Apps = [guest.Apps[0]]);
        await rig.FaultAsync("guest-bad-upgrade", "104");

        var update = await UpdateAsync(rig, new { guest = 104, check_timeout_s = 30 });

        AssertResult(update, GuestUpdateState.RolledBack, "The container gitea is not running.");
    }

    [Fact]
    public async Task A_changed_Compose_file_is_applied_only_if_the_plan_said_so()
    {
        await using var rig = await StartAsync();
        await rig.ApproveAsync(Tool, Cache);
        await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Check);
        await rig.FaultAsync("app-compose-changed", "100");

        AssertResult(
            await WaitForEndAsync(rig, 100),
            GuestUpdateState.Blocked,
            "variables of cache differ from what is running"
        );

        var plan = await rig.PreviewPlanAsync(Tool, Cache);
        Assert.Equal("dataLoss", plan.GetSeverity("variables of cache differ"));
        AssertResult(await UpdateAsync(rig, Cache), GuestUpdateState.Updated);
    }

    [Fact]
    public async Task The_result_names_a_database_that_was_left_out()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(100, guest => guest.Apps = [
                new()
                {
                    Name = "db",
                    Image = "mariadb:latest",
                    Project = "shop",
                },
                new()
                {
                    Name = "web",
                    Image = "example/web:1",
                    Project = "shop",
                },
            ]);

        var update = await UpdateAsync(
            rig,
            new
            {
                guest = 100,
                packages = false,
                compose = true,
            }
        );

        AssertContainsAll(update.Message!, "Jarvis does not update the database db");
    }

    [Fact]
    public async Task The_plan_shows_versions_databases_and_shared_networks()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(100, guest => guest.Apps = [
                new()
                {
                    Name = "db",
                    Image = "postgres:latest",
                    Version = "16.4",
                    Project = "shop",
                },
                new()
                {
                    Name = "vpn",
                    Image = "example/vpn:3",
                    Project = "shop",
                },
                new()
                {
                    Name = "client",
                    Image = "example/client:1",
                    Project = "shop",
                    Network = "vpn",
                },
                new()
                {
                    Name = "proxy",
                    Image = "example/proxy:1",
                    Project = "shop",
                },
                new()
                {
                    Name = "outsider",
                    Image = "example/tool:1",
                    Network = "proxy",
                },
            ]);

        var plan = await rig.PreviewPlanAsync(Tool, new { guest = 100, app = "shop" });
        var named = await rig.PreviewPlanAsync(
            Tool,
            new
            {
                guest = 100,
                app = "db",
                compose = true,
            }
        );

        Assert.Equal("note", plan.GetSeverity("updates client (client:1), vpn (vpn:3) of"));
        Assert.Equal("warning", plan.GetSeverity("does not update the database db: its tag has no version"));
        Assert.Equal("note", named.GetSeverity("db (postgres:latest, version 16.4), vpn (vpn:3) of"));
        Assert.Equal("dataLoss", named.GetSeverity("db is a database, and its tag has no version"));
        Assert.Equal("warning", plan.GetSeverity("cannot update proxy: outsider is not in its Compose project"));
        AssertContainsAll(
            await rig.PlanTextAsync(Tool, new { guest = 100, app = "vpn" }),
            "network of an updated one: client."
        );
    }
}
