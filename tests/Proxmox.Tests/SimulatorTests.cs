using System.Net;
using System.Text;
using Jarvis.Proxmox.Wire;
using Jarvis.Simulator;

namespace Jarvis.Proxmox.Tests;

/// <summary>Tests the client against the simulated cluster.</summary>
public sealed class SimulatorTests : IAsyncLifetime
{
    private const string Token = "root@pam!tests=0a1b2c3d-1111-4222-8333-444455556666";
    private SimulatorHost? host;
    private ProxmoxClient? client;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private SimulatorHost Host => host ?? throw new InvalidOperationException("The simulator is not running.");

    private ProxmoxClient Client => client ?? throw new InvalidOperationException("The simulator is not running.");

    public async ValueTask InitializeAsync()
    {
        host = await SimulatorHost.StartAsync(
            new SimulatorOptions
            {
                SkipScheduledBackups = true,
                Scenario = "three-nodes",
                Listen = new IPEndPoint(IPAddress.Loopback, 0),
                Token = Token,
                User = "root@pam",
                Password = "simulated",
                Speed = 20,
                Terminal = true,
                UnauthorizedDelay = TimeSpan.FromMilliseconds(50),
            },
            TimeProvider.System,
            Cancellation
        );
        client = new ProxmoxClient(Options, TimeProvider.System);
    }

    private ProxmoxOptions Options =>
        new()
        {
            Endpoints = Host.Endpoints,
            Credential = ProxmoxCredential.FromToken(Token),
            CaFile = Host.CaFile,
            Timeout = TestTimeout.Hang,
            ConnectTimeout = TestTimeout.Hang,
        };

    public async ValueTask DisposeAsync()
    {
        client?.Dispose();
        if (host is not null)
        {
            await host.DisposeAsync();
        }
    }

    [Fact]
    public async Task The_whole_cluster_is_read()
    {
        var resources = await Client.GetResourcesAsync(Cancellation);
        var status = await Client.GetClusterStatusAsync(Cancellation);
        var nodes = await Client.GetNodesAsync(Cancellation);

        Assert.Equal(["pve1", "pve2", "pve3"], nodes.Select(node => node.Node).Order());
        Assert.Contains(resources, row => row is { Type: "qemu", VmId: 100, Name: "web", Status: "running" });
        Assert.True(Assert.Single(status, row => row.Type == "cluster").Quorate);
        Assert.Equal(Host.Fingerprints.Values.Order(), Client.LearnedFingerprints.Order());
        Assert.StartsWith("9.", (await Client.GetVersionAsync(Cancellation)).Version, StringComparison.Ordinal);
        Assert.Contains(
            "VM.PowerMgmt",
            (await Client.GetPermissionsAsync(Cancellation)).Values.SelectMany(path => path.Keys)
        );
    }

    [Fact]
    public async Task Every_cluster_and_node_read_is_parsed()
    {
        await Client.GetClusterTasksAsync(Cancellation);
        await Client.GetClusterLogAsync(20, Cancellation);
        await Client.GetClusterOptionsAsync(Cancellation);
        await Client.GetHaStatusAsync(Cancellation);
        await Client.GetHaResourcesAsync(Cancellation);
        await Client.GetHaRulesAsync(Cancellation);
        await Client.GetBackupJobsAsync(Cancellation);
        await Client.GetUncoveredGuestsAsync(Cancellation);
        await Client.GetReplicationJobsAsync(Cancellation);
        await Client.GetCephStatusAsync(Cancellation);
        await Client.GetPoolAsync(Assert.Single(await Client.GetPoolsAsync(Cancellation)).PoolId!, Cancellation);
        await Client.GetStorageConfigAsync(Cancellation);
        Assert.Equal(3, (await Client.GetJoinInfoAsync(Cancellation)).NodeList.Count);
        Assert.True(await Client.GetNextIdAsync(Cancellation) >= 107);
        await Client.GetUsersAsync(Cancellation);
        await Client.GetTokensAsync("root@pam", Cancellation);
        await Client.GetRolesAsync(Cancellation);
        await Client.GetAclAsync(Cancellation);
        await Client.GetRealmsAsync(Cancellation);

        Assert.True((await Client.GetNodeStatusAsync("pve1", Cancellation)).Memory!.Total > 0);
        Assert.NotEmpty(await Client.GetNodeRrdAsync("pve1", RrdSpan.Hour, RrdFold.Average, Cancellation));
        await Client.GetNodeVersionAsync("pve2", Cancellation);
        await Client.GetUpdatesAsync("pve1", Cancellation);
        await Client.GetPackageVersionsAsync("pve1", Cancellation);
        Assert.Contains(await Client.GetServicesAsync("pve1", Cancellation), service => service.Service == "pveproxy");
        Assert.Equal("pvedaemon", (await Client.GetServiceAsync("pve1", "pvedaemon", Cancellation)).Service);
        Assert.NotEmpty(await Client.GetNetworkAsync("pve1", Cancellation));
        await Client.GetNodeConfigAsync("pve1", Cancellation);
        Assert.True((await Client.GetNodeTimeAsync("pve1", Cancellation)).Time > 1_700_000_000);
        await Client.GetSubscriptionAsync("pve1", Cancellation);
        Assert.NotEmpty(await Client.GetCertificatesAsync("pve1", Cancellation));
        Assert.DoesNotContain(await Client.GetJournalAsync("pve1", 20, Cancellation), line =>
            line.StartsWith("s=", StringComparison.Ordinal)
        );
        await Client.GetNodeReplicationAsync("pve2", Cancellation);
        var replication = Assert.Single(await Client.GetNodeReplicationNowAsync("pve2", Cancellation));
        Assert.NotEmpty(await Client.GetReplicationLogAsync("pve2", replication.Id, 50, Cancellation));
        Assert.Equal(3, (await Client.GetDisksAsync("pve1", true, Cancellation)).Count);
        await Client.GetSmartAsync("pve1", "/dev/sda", Cancellation);
        Assert.Equal("tank", Assert.Single(await Client.GetZfsPoolsAsync("pve1", Cancellation)).Name);
        await Client.GetZfsPoolAsync("pve1", "tank", Cancellation);
        await Client.GetThinPoolsAsync("pve2", Cancellation);
    }

    [Fact]
    public async Task Every_storage_and_guest_read_is_parsed()
    {
        var storages = await Client.GetStoragesAsync("pve1", Cancellation);
        Assert.Contains(storages, storage => storage is { Storage: "nfs", Shared: true, Active: true });
        await Client.GetStorageAsync("pve1", "nfs", Cancellation);
        Assert.NotEmpty(await Client.GetStorageContentAsync("pve1", "local", "iso", null, Cancellation));
        Assert.NotEmpty(await Client.GetStorageRrdAsync("pve1", "nfs", RrdSpan.Day, RrdFold.Average, Cancellation));

        Assert.NotEmpty(await Client.GetGuestsAsync("pve1", ApiGuestType.Qemu, Cancellation));
        Assert.NotEmpty(await Client.GetGuestsAsync("pve1", ApiGuestType.Lxc, Cancellation));
        Assert.All(await Client.GetMachinesAsync("pve1", Cancellation), m => Assert.Equal(m.Status, m.QmpStatus));
        await ReadGuestAsync("pve1", ApiGuestType.Qemu, 100);
        await ReadGuestAsync("pve1", ApiGuestType.Lxc, 101);
        Assert.Contains(await Client.GetSnapshotsAsync("pve2", ApiGuestType.Qemu, 102, Cancellation), snapshot =>
            snapshot.Name == "before-upgrade"
        );
        await Client.CheckMigrationAsync("pve2", 102, null, Cancellation);
        await Client.GetGuestOsAsync("pve2", 102, Cancellation);
        await Client.GetGuestFileSystemsAsync("pve2", 102, Cancellation);
        await Client.PingAgentAsync("pve2", 102, Cancellation);
        Assert.NotEmpty(await Client.GetNodeTasksAsync("pve1", new TaskFilter { Limit = 5 }, Cancellation));
    }

    [Fact]
    public async Task A_guest_is_started_and_stopped_and_its_tasks_are_awaited()
    {
        var lines = new List<TaskLogLine>();
        var started = await Client.WaitAsync(
            await Client.StartGuestAsync("pve3", ApiGuestType.Qemu, 105, Cancellation),
            lines.Add,
            Cancellation
        );
        Assert.Equal((TaskOutcome.Ok, "qmstart", "pve3"), (started.Outcome, started.Upid.Type, started.Upid.Node));
        Assert.Equal("TASK OK", started.LastLogLines[^1]);
        Assert.Equal(
            "running",
            (await Client.GetGuestStatusAsync("pve3", ApiGuestType.Qemu, 105, TimeSpan.Zero, Cancellation)).Status
        );

        var again = await Client.WaitAsync(
            await Client.StartGuestAsync("pve3", ApiGuestType.Qemu, 105, Cancellation),
            null,
            Cancellation
        );
        Assert.Equal((TaskOutcome.Error, "VM 105 already running"), (again.Outcome, again.ExitStatus));

        var stopped = await Client.WaitAsync(
            await Client.StopGuestAsync("pve3", ApiGuestType.Qemu, 105, Cancellation),
            null,
            Cancellation
        );
        Assert.Equal(TaskOutcome.Ok, stopped.Outcome);
        Assert.Equal(
            "stopped",
            (await Client.GetGuestStatusAsync("pve3", ApiGuestType.Qemu, 105, Cancellation)).Status
        );
    }

    [Fact]
    public async Task A_snapshot_is_created_and_deleted_and_the_config_is_changed()
    {
        var created = await Client.CreateSnapshotAsync(
            "pve2",
            ApiGuestType.Lxc,
            103,
            "probe",
            "by a test",
            false,
            Cancellation
        );
        Assert.Equal(TaskOutcome.Ok, (await Client.WaitAsync(created, null, Cancellation)).Outcome);
        Assert.Contains(await Client.GetSnapshotsAsync("pve2", ApiGuestType.Lxc, 103, Cancellation), row =>
            row.Name == "probe"
        );
        var deleted = await Client.DeleteSnapshotAsync("pve2", ApiGuestType.Lxc, 103, "probe", Cancellation);
        Assert.Equal(TaskOutcome.Ok, (await Client.WaitAsync(deleted, null, Cancellation)).Outcome);

        await Client.ChangeGuestAsync(
            "pve2",
            ApiGuestType.Lxc,
            103,
            new GuestConfigChange { MemoryMib = 2048, Tags = "cache;tuned" },
            Cancellation
        );
        var config = await Client.GetGuestConfigAsync("pve2", ApiGuestType.Lxc, 103, Cancellation);
        Assert.Equal(2048, config.MemoryMib);
        Assert.Equal(["cache", "tuned"], config.Tags);
    }

    [Fact]
    public async Task Errors_keep_the_message_from_Proxmox()
    {
        var missing = await Assert.ThrowsAsync<ProxmoxException>(() =>
            Client.GetGuestConfigAsync("pve1", ApiGuestType.Qemu, 4711, Cancellation)
        );
        Assert.Equal((ProxmoxFailure.ServerError, 500), (missing.Kind, missing.Status));
        Assert.Contains("4711.conf' does not exist", missing.Reason, StringComparison.Ordinal);

        var running = await Assert.ThrowsAsync<ProxmoxException>(() =>
            Client.StartGuestAsync("pve1", ApiGuestType.Lxc, 101, Cancellation)
        );
        Assert.Equal("CT 101 already running", running.Reason);

        var invalid = await Assert.ThrowsAsync<ProxmoxException>(() =>
            Client.CreateGuestAsync(
                "pve1",
                ApiGuestType.Qemu,
                99,
                new Dictionary<string, string> { ["nonsense"] = "1" },
                Cancellation
            )
        );
        Assert.Equal(ProxmoxFailure.BadRequest, invalid.Kind);
        Assert.Equal(["nonsense", "vmid"], invalid.Errors.Keys.Order());
    }

    [Fact]
    public async Task A_node_terminal_runs_a_command()
    {
        using var terminal = await Client.OpenNodeTerminalAsync("pve2", Cancellation);
        await terminal.TypeAsync("echo $((6*7))\n"u8.ToArray(), Cancellation);
        await WaitForOutputAsync(terminal, "42");
    }

    [Fact]
    public async Task A_guest_console_runs_commands_resizes_and_closes_when_the_guest_stops()
    {
        using var terminal = await Client.OpenGuestTerminalAsync("pve3", ApiGuestType.Qemu, 104, Cancellation);
        await terminal.ResizeAsync(132, 43, Cancellation);
        await terminal.TypeAsync("hostname; stty size\rstty size\r"u8.ToArray(), Cancellation);
        await WaitForOutputAsync(terminal, "43 132\r\nroot@ci:~# ");
        await Client.StopGuestAsync("pve3", ApiGuestType.Qemu, 104, Cancellation);
        await ReadToEndAsync(terminal);

        // If a guest has no console, Proxmox prints the reason in the terminal.
        using var stopped = await Client.OpenGuestTerminalAsync("pve3", ApiGuestType.Lxc, 106, Cancellation);
        Assert.Contains("106 is not running", await ReadToEndAsync(stopped), StringComparison.Ordinal);
        using var withoutSerialPort = await Client.OpenGuestTerminalAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        Assert.Contains(
            "unable to find a serial interface",
            await ReadToEndAsync(withoutSerialPort),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_terminal_fails_when_its_node_stops_responding()
    {
        using var relay = new TcpRelay(Host.Endpoints[0]);
        using var relayedClient = new ProxmoxClient(
            Options with
            {
                Endpoints = [relay.Address],
                TerminalSilence = TimeSpan.FromSeconds(1),
            },
            TimeProvider.System
        );
        using var terminal = await relayedClient.OpenGuestTerminalAsync("pve1", ApiGuestType.Lxc, 101, Cancellation);
        await WaitForOutputAsync(terminal, "root@dns:~# ");
        relay.DropAllTraffic();
        var lost = await Assert.ThrowsAsync<ProxmoxException>(() => ReadToEndAsync(terminal));
        Assert.Equal(ProxmoxFailure.Unreachable, lost.Kind);
    }

    [Fact]
    public async Task Open_terminals_do_not_count_against_the_connection_limit()
    {
        using var limitedClient = new ProxmoxClient(Options with { MaxParallelCalls = 1 }, TimeProvider.System);
        using var firstTerminal = await limitedClient.OpenGuestTerminalAsync(
            "pve1",
            ApiGuestType.Lxc,
            101,
            Cancellation
        );
        using var secondTerminal = await limitedClient.OpenGuestTerminalAsync(
            "pve2",
            ApiGuestType.Lxc,
            103,
            Cancellation
        );
        Assert.NotEmpty(await limitedClient.GetResourcesAsync(Cancellation));
    }

    [Fact]
    public async Task A_terminal_for_a_missing_guest_fails_with_a_server_error()
    {
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            Client.OpenGuestTerminalAsync("pve3", ApiGuestType.Qemu, 4711, Cancellation)
        );
        Assert.Equal(ProxmoxFailure.ServerError, failure.Kind);
    }

    private static async Task<string> WaitForOutputAsync(ProxmoxTerminal terminal, string expected)
    {
        var output = await ReadUntilAsync(terminal, text => text.Contains(expected, StringComparison.Ordinal));
        Assert.Contains(expected, output, StringComparison.Ordinal);
        return output;
    }

    private static Task<string> ReadToEndAsync(ProxmoxTerminal terminal) => ReadUntilAsync(terminal, _ => false);

    /// <summary>Reads the output until the condition holds or the terminal closes.</summary>
    private static async Task<string> ReadUntilAsync(ProxmoxTerminal terminal, Func<string, bool> isDone)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(TestTimeout.Hang);
        var output = new StringBuilder();
        var buffer = new byte[4096];
        while (!isDone(output.ToString()) && await terminal.ReadAsync(buffer, timeout.Token) is var read and > 0)
        {
            output.Append(Encoding.UTF8.GetString(buffer, 0, read));
        }

        return output.ToString();
    }

    [Fact]
    public async Task A_password_login_works_instead_of_a_token()
    {
        using var ticketClient = new ProxmoxClient(
            Options with
            {
                Credential = ProxmoxCredential.FromLogin("root@pam", "simulated"),
            },
            TimeProvider.System
        );
        Assert.NotEmpty(await ticketClient.GetResourcesAsync(Cancellation));
        var upid = await ticketClient.StartGuestAsync("pve3", ApiGuestType.Lxc, 106, Cancellation);
        Assert.Equal("root@pam", upid.User);
    }

    [Fact]
    public async Task A_root_login_removes_the_lock_of_a_VM()
    {
        var fault = new Dictionary<string, string> { ["lock"] = "migrate" };
        await Host.AddFaultAsync("stale-lock", "104", fault, Cancellation);
        var credential = ProxmoxCredential.FromLogin("root@pam", "simulated");
        using var root = new ProxmoxClient(Options with { Credential = credential }, TimeProvider.System);
        Assert.Equal("migrate", (await root.GetGuestStatusNowAsync("pve3", ApiGuestType.Qemu, 104, Cancellation)).Lock);

        await root.UnlockVmAsync("pve3", 104, Cancellation);

        Assert.Null((await root.GetGuestStatusNowAsync("pve3", ApiGuestType.Qemu, 104, Cancellation)).Lock);
    }

    [Fact]
    public async Task A_wrong_token_is_unauthorized()
    {
        using var invalidClient = new ProxmoxClient(
            Options with
            {
                Credential = ProxmoxCredential.FromToken("root@pam!tests=wrong"),
            },
            TimeProvider.System
        );
        Assert.Equal(
            ProxmoxFailure.Unauthorized,
            (await Assert.ThrowsAsync<ProxmoxException>(() => invalidClient.GetVersionAsync(Cancellation))).Kind
        );
    }

    [Fact]
    public async Task When_the_active_node_dies_the_client_fails_over_and_reports_it_unreachable()
    {
        await Client.GetVersionAsync(Cancellation);
        await Host.AddFaultAsync("node-off", "pve1", null, Cancellation);

        Assert.NotEmpty(await Client.GetResourcesAsync(TimeSpan.Zero, Cancellation));
        Assert.False(Client.Statistics.Endpoints[0].InUse);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            Client.GetNodeStatusAsync("pve1", TimeSpan.Zero, Cancellation)
        );
        Assert.Equal(ProxmoxFailure.Unreachable, failure.Kind);
    }

    [Theory]
    [InlineData("truncate")]
    [InlineData("garble")]
    [InlineData("reset")]
    [InlineData("errors")]
    public async Task No_transport_fault_is_mistaken_for_a_valid_response(string fault)
    {
        await Host.AddFaultAsync(fault, "*", null, Cancellation);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            Client.GetResourcesAsync(TimeSpan.Zero, Cancellation)
        );
        Assert.Contains(
            failure.Kind,
            (ProxmoxFailure[])[ProxmoxFailure.BadAnswer, ProxmoxFailure.Unreachable, ProxmoxFailure.ServerError]
        );
    }

    private async Task ReadGuestAsync(string node, ApiGuestType type, int vmid)
    {
        Assert.Equal(vmid, (await Client.GetGuestStatusAsync(node, type, vmid, Cancellation)).VmId);
        var config = await Client.GetGuestConfigAsync(node, type, vmid, Cancellation);
        Assert.NotNull(config.Digest);
        Assert.NotEmpty(config.Disks);
        Assert.NotEmpty(config.Networks);
        await Client.GetPendingAsync(node, type, vmid, Cancellation);
        Assert.Contains(await Client.GetSnapshotsAsync(node, type, vmid, Cancellation), snapshot =>
            snapshot.Name == "current"
        );
        Assert.NotEmpty(await Client.GetGuestRrdAsync(node, type, vmid, RrdSpan.Hour, RrdFold.Maximum, Cancellation));
        Assert.NotEmpty(await Client.GetGuestInterfacesAsync(node, type, vmid, Cancellation));
    }
}
