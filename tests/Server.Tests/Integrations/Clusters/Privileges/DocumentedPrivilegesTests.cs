using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>Runs the command blocks of docs/guide/privileges.md on each simulated version, and uses the token that they create.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Monitoring)]
public sealed class DocumentedPrivilegesTests
{
    private static readonly TimeSpan ClockStep = TimeSpan.FromSeconds(3);

    public static TheoryData<string> Versions => ["7.4.3", "8.4.1", "9.1.6"];

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Monitor_and_manage_migrates_reboots_backs_up_restores_drains_and_restarts(string version)
    {
        await using var rig = await ConnectAsync("manage", version);

        await RunAsync(rig, "migrate_guest", new { guest = 104, target_node = "pve2" });
        Assert.Equal("running", await GetStatusAsync(rig, "pve2/qemu/104"));

        var uptime = await GetUptimeAsync(rig, "pve2/qemu/102");
        await rig.RunAsync("restart_vm", new { guest = 102 }, confirmed: true);
        Assert.Equal("running", await GetStatusAsync(rig, "pve2/qemu/102"));
        Assert.InRange(await GetUptimeAsync(rig, "pve2/qemu/102"), 0, uptime - 1);

        var before = await ListBackupsAsync(rig);
        await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", $"keep-last={before.Count}"));
        await rig.AssertRefusedAsync(
            "backup_guest",
            new { guest = 101, storage = "nfs" },
            $"the last {before.Count} backup"
        );
        await RunAsync(
            rig,
            "backup_guest",
            new
            {
                guest = 101,
                storage = "nfs",
                prune = true,
            }
        );
        var after = await ListBackupsAsync(rig);
        Assert.Equal([before[0]], before.Except(after));
        var volume = Assert.Single(after.Except(before));

        await RunAsync(
            rig,
            "restore_backup",
            new
            {
                volume,
                node = "pve3",
                new_vmid = 200,
            }
        );
        var restored = await rig.GetFromProxmoxAsync("/nodes/pve3/lxc/200/config");
        Assert.Equal("dns-copy", restored.GetProperty("hostname").GetString());
        Assert.StartsWith("local-lvm:", restored.GetProperty("rootfs").GetString(), StringComparison.Ordinal);

        await RunAsync(rig, "evacuate_node", new { node = "pve1" });
        await rig.AdvanceOneMinuteAsync();
        var state = await rig.GetGuestStatesAsync();
        Assert.Matches("^pve[23] running", state[100]);
        Assert.Matches("^pve[23] running", state[101]);

        await CrashAsync(rig, "pve2/lxc/103");
        await WaitUntilAsync(rig, async () => await GetStatusAsync(rig, "pve2/lxc/103") == "running");
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Monitor_only_is_healthy_and_alerts_on_a_crash_without_restarting_the_guest(string version)
    {
        await using var rig = await ConnectAsync("monitor", version);
        var cluster = rig.Cluster.Clusters.Only!;
        var services = rig.Cluster.Server.Services;

        await WaitUntilAsync(rig, async () => await GetHealthLevelAsync(rig) != "checking");

        Assert.Equal("healthy", await GetHealthLevelAsync(rig));
        Assert.Null(cluster.Current.View.Header.Error);
        Assert.Equal(8, cluster.Current.View.Guests.Count);
        Assert.DoesNotContain(services.GetRequiredService<UncheckedItems>().List(cluster), item => item.IsError);
        await rig.ReadAsync("get_journal", new { node = "pve1" });

        await CrashAsync(rig, "pve2/lxc/103");
        var alerts = services.GetRequiredService<AlertStore>();
        await WaitUntilAsync(rig, () => Task.FromResult(alerts.Active.Any(alert => alert.Target == "guest/103")));
        await rig.AdvanceOneMinuteAsync();

        Assert.Equal("stopped", await GetStatusAsync(rig, "pve2/lxc/103"));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Monitor_only_has_every_write_refused_with_the_privilege_and_its_command(string version)
    {
        await using var rig = await ConnectAsync("monitor", version);
        await rig.SetKeywordAsync();
        var volume = (await ListBackupsAsync(rig))[0];
        var agent = version[0] == '9' ? "VM.GuestAgent.Unrestricted" : "VM.Monitor";
        const string Creation =
            "VM.Allocate, VM.Config.CPU, VM.Config.Disk, VM.Config.Memory, VM.Config.Network, VM.Config.Options";
        (string Tool, string Args, string Missing)[] writes =
        [
            ("start_vm", """{"guest":105}""", "VM.PowerMgmt on /vms/105"),
            ("start_container", """{"guest":106}""", "VM.PowerMgmt on /vms/106"),
            ("stop_vm", """{"guest":104}""", "VM.PowerMgmt on /vms/104"),
            ("stop_container", """{"guest":103}""", "VM.PowerMgmt on /vms/103"),
            ("shutdown_vm", """{"guest":104}""", "VM.PowerMgmt on /vms/104"),
            ("shutdown_container", """{"guest":103}""", "VM.PowerMgmt on /vms/103"),
            ("restart_vm", """{"guest":104}""", "VM.PowerMgmt on /vms/104"),
            ("restart_container", """{"guest":103}""", "VM.PowerMgmt on /vms/103"),
            ("suspend_vm", """{"guest":104}""", "VM.PowerMgmt on /vms/104"),
            ("bulk_guests", """{"action":"start","selector":{"node":"pve3"}}""", "VM.PowerMgmt on /vms/105"),
            ("create_snapshot", """{"guest":104,"name":"one"}""", "VM.Snapshot on /vms/104"),
            ("delete_snapshot", """{"guest":102,"name":"before-upgrade"}""", "VM.Snapshot on /vms/102"),
            ("rollback_snapshot", """{"guest":102,"name":"before-upgrade"}""", "VM.Snapshot on /vms/102"),
            (
                "update_guest",
                """{"guest":104,"cores":3}""",
                "VM.Config.CPU, VM.Config.Memory, VM.Config.Options on /vms/104"
            ),
            ("resize_disk", """{"guest":103,"disk":"rootfs","add_gib":1}""", "VM.Config.Disk on /vms/103"),
            ("migrate_guest", """{"guest":104,"target_node":"pve2"}""", "VM.Migrate on /vms/104"),
            ("migrate_guest", """{"guest":101,"target_node":"pve2"}""", "VM.Migrate on /vms/101"),
            ("evacuate_node", """{"node":"pve3"}""", "VM.Migrate on /vms/"),
            ("return_guests", """{"node":"pve1","guests":[104]}""", "VM.Migrate on /vms/104"),
            ("maintain_node", """{"node":"pve3","upgrade":false}""", "VM.Migrate on /vms/"),
            ("clone_guest", """{"guest":900,"name":"copy"}""", "VM.Clone on /vms/900"),
            (
                "create_container",
                """{"node":"pve2","name":"notes","template":"local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst"}""",
                $"{Creation} on /vms"
            ),
            (
                "create_vm",
                """{"node":"pve3","name":"desk","iso":"local:iso/debian-13.2.0-amd64-netinst.iso"}""",
                $"{Creation}, VM.Config.HWType on /vms"
            ),
            ("backup_guest", """{"guest":103,"storage":"nfs"}""", "VM.Backup on /vms/103"),
            ("restore_backup", $$"""{"volume":"{{volume}}","node":"pve1"}""", "VM.Backup on /vms"),
            ("delete_backup", $$"""{"volume":"{{volume}}"}""", "VM.Backup on /vms"),
            (
                "delete_install_media",
                """{"storage":"local","node":"pve1","file":"debian-13.2.0-amd64-netinst.iso"}""",
                "Datastore.Allocate on /storage."
            ),
            ("execute_in_guest", """{"guest":104,"command":"uptime"}""", $"{agent} on /vms/104"),
            ("refresh_updates", """{"node":"pve2"}""", "Sys.Modify on /nodes/pve2"),
            ("reboot_node", """{"node":"pve2"}""", "Sys.PowerMgmt on /nodes/pve2"),
        ];
        var before = await rig.GetGuestStatesAsync();

        List<string> unexplained = [];
        foreach (var (tool, args, missing) in writes)
        {
            var error = await GetErrorAsync(rig, tool, JsonElement.Parse(args));
            if (
                !error.Contains(missing, StringComparison.Ordinal)
                || !error.Contains("--tokens 'jarvis@pve!jarvis'`", StringComparison.Ordinal)
            )
            {
                unexplained.Add($"{tool}: {error}");
            }
        }

        Assert.True(unexplained.Count == 0, string.Join('\n', unexplained));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        Assert.Contains(volume, await ListBackupsAsync(rig));
    }

    /// <summary>Follows the wizard: probes, checks that it offers the documented block, tests the token and adds the cluster.</summary>
    private static async Task<ToolRig> ConnectAsync(string access, string version)
    {
        var commands = DocumentedCommands.Get(access, version[..1]);
        var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([], [("Auth:AccessMinutes", "60")]) };
        var host = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = "three-nodes",
                Version = version,
                PveumCommands = commands,
                Listen = new(IPAddress.Loopback, 0),
            },
            rig.Cluster.Server.Time,
            ToolRig.Cancellation
        );
        rig.Cluster.Simulators.Add(host);
        var address = ClusterRig.GetAddress(host);

        var probe = await PostAsync(rig, "/api/clusters/probe", new { address });
        var setup = probe.GetProperty("tokenSetup");
        var profile = Assert.Single(setup.GetProperty("profiles").EnumerateArray(), p =>
            p.GetProperty("access").GetString() == access
            && p.GetProperty("majorVersion").GetInt32() == setup.GetProperty("majorVersion").GetInt32()
        );
        Assert.Equal(version, probe.GetProperty("version").GetString());
        Assert.Equal(commands, string.Join('\n', profile.GetProperty("commands").EnumerateArray()));

        var test = await PostAsync(
            rig,
            "/api/clusters/test",
            new
            {
                address,
                fingerprint = ClusterRig.GetFingerprint(host),
                token = host.PveumToken,
            }
        );
        Assert.Empty(test.GetProperty("missing").EnumerateArray());
        Assert.Equal(access, test.GetProperty("access").GetProperty("level").GetString());

        await rig.Cluster.AddAsync("lab", host, host.PveumToken);
        var (status, _) = await rig.SendAsync(
            """{"level":3,"cluster":"lab"}""",
            path: "/api/monitor/autonomy",
            method: HttpMethod.Put
        );
        Assert.Equal(HttpStatusCode.OK, status);
        return rig;
    }

    private static async Task<JsonElement> PostAsync(ToolRig rig, string path, object body)
    {
        var (status, answer) = await rig.SendAsync(JsonSerializer.Serialize(body), path: path);
        Assert.True(status is HttpStatusCode.OK, $"{path}: {status} {answer}");
        return answer;
    }

    private static async Task RunAsync(ToolRig rig, string tool, object args)
    {
        var (status, started) = await rig.CallAsync(tool, args, confirmed: true, respondAsync: true);
        Assert.True(status is HttpStatusCode.OK, $"{tool}: {status} {started}");
        var ended = await rig.WaitForRunAsync(started, ClockStep);
        Assert.True(ended.GetProperty("outcome").GetString() == "completed", $"{tool}: {ended}");
    }

    /// <summary>Confirms or approves a call, and returns why it was refused or failed.</summary>
    private static async Task<string> GetErrorAsync(ToolRig rig, string tool, JsonElement args)
    {
        var (status, answer) = await rig.CallAsync(tool, args, confirmed: true);
        if (status is HttpStatusCode.Accepted)
        {
            answer = await rig.ApproveAsync(tool, args);
        }

        if (answer.TryGetProperty("detail", out var detail))
        {
            return detail.ToString();
        }

        var ended = await rig.WaitForRunAsync(answer, ClockStep);
        return ended.GetProperty("outcome").GetString() == "failed"
            ? ended.GetProperty("why").ToString()
            : $"not refused: {ended.GetProperty("outcome")}";
    }

    private static async Task CrashAsync(ToolRig rig, string guest)
    {
        await rig.FaultAsync("guest-crash", guest.Split('/')[^1]);
        Assert.Equal("stopped", await GetStatusAsync(rig, guest));
    }

    private static async Task WaitUntilAsync(ToolRig rig, Func<Task<bool>> condition)
    {
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (!await condition())
        {
            Assert.False(timeout.IsCancellationRequested, "The condition was never met.");
            var next = rig.Cluster.Server.Time.GetUtcNow().AddSeconds(1);
            await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view => view.Header.ObservedAt >= next);
        }
    }

    private static async Task<string?> GetHealthLevelAsync(ToolRig rig) =>
        (await rig.Cluster.RequestAsync("/api/monitor/health"))
            .GetProperty("items")[0]
            .GetProperty("state")
            .GetProperty("level")
            .GetString();

    private static async Task<string?> GetStatusAsync(ToolRig rig, string guest) =>
        (await rig.GetFromProxmoxAsync($"/nodes/{guest}/status/current")).GetProperty("status").GetString();

    private static async Task<long> GetUptimeAsync(ToolRig rig, string guest) =>
        (await rig.GetFromProxmoxAsync($"/nodes/{guest}/status/current")).GetProperty("uptime").GetInt64();

    /// <summary>Returns the backups of container 101, oldest first.</summary>
    private static async Task<List<string>> ListBackupsAsync(ToolRig rig) =>
        [
            .. (await rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=101"))
                .EnumerateArray()
                .Select(backup => backup.GetProperty("volid").ToString())
                .Order(StringComparer.Ordinal),
        ];
}
