using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Proxmox.Tests;

public sealed class WriteTests
{
    private const string Started = """{"data":"UPID:pve1:00000D07:0000DAB9:5FBE5E87:qmstart:100:jarvis@pve!watch:"}""";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_write_sends_a_form_with_a_length_and_returns_the_task()
    {
        await using var server = ScriptedServer.Responding(Started);
        using var client = Clients.Create(server);

        var upid = await client.ShutDownGuestAsync(
            "pve1",
            ApiGuestType.Qemu,
            100,
            TimeSpan.FromSeconds(90),
            true,
            Cancellation
        );

        var request = Assert.Single(server.Requests);
        Assert.Equal("POST", request.Method);
        Assert.Equal("/api2/json/nodes/pve1/qemu/100/status/shutdown", request.Target);
        Assert.Equal("timeout=90&forceStop=1", request.Body);
        Assert.Equal("22", request.Headers["Content-Length"]);
        Assert.Equal("application/x-www-form-urlencoded", request.Headers["Content-Type"]);
        Assert.Equal($"PVEAPIToken=jarvis@pve!watch={Clients.Secret}", request.Headers["Authorization"]);
        Assert.False(request.Headers.ContainsKey("Transfer-Encoding"));
        Assert.Equal("qmstart", upid.Type);
        Assert.Equal("jarvis@pve!watch", upid.User);
    }

    [Fact]
    public async Task A_write_without_parameters_sends_a_content_length_of_zero()
    {
        await using var server = ScriptedServer.Responding(Started);
        using var client = Clients.Create(server);
        await client.StartGuestAsync("pve1", ApiGuestType.Lxc, 101, Cancellation);
        Assert.Equal("0", Assert.Single(server.Requests).Headers["Content-Length"]);
    }

    [Fact]
    public async Task A_delete_has_its_parameters_in_the_path_and_no_body()
    {
        await using var server = ScriptedServer.Responding("""{"data":null}""");
        using var client = Clients.Create(server);

        var upid = await client.DeleteVolumeAsync(
            "pve1",
            "local",
            "local:backup/vzdump-qemu-100 ä;x.vma.zst",
            Cancellation
        );

        var request = Assert.Single(server.Requests);
        Assert.Null(upid);
        Assert.Equal("DELETE", request.Method);
        Assert.Equal(
            "/api2/json/nodes/pve1/storage/local/content/local%3Abackup%2Fvzdump-qemu-100%20%C3%A4%3Bx.vma.zst",
            request.Target
        );
        Assert.Equal("", request.Body);
        Assert.False(request.Headers.ContainsKey("Content-Type"));
    }

    [Fact]
    public async Task An_array_parameter_is_repeated_and_separators_are_encoded()
    {
        await using var server = ScriptedServer.Responding("""{"data":{"pid":4711}}""");
        using var client = Clients.Create(server);

        var pid = await client.ExecuteInGuestAsync("pve1", 100, ["df", "-h; rm", "a&b=c"], null, Cancellation);

        Assert.Equal(4711, pid);
        Assert.Equal("command=df&command=-h%3B%20rm&command=a%26b%3Dc", Assert.Single(server.Requests).Body);
    }

    [Theory]
    [InlineData("""{"paths":[{"path":"/","trimmed":1},{"path":"/efi","error":"trim not supported"}]}""", "")]
    [InlineData("""{"paths":[{"path":"/","error":"failed to trim: I/O error"}]}""", "/: failed to trim: I/O error")]
    [InlineData("""{"error":{"class":"CommandNotFound","desc":"has been disabled"}}""", "has been disabled")]
    public async Task A_trim_returns_the_errors_in_the_agents_result(string result, string expected)
    {
        await using var server = ScriptedServer.Responding("""{"data":{"result":""" + result + "}}");
        using var client = Clients.Create(server);

        Assert.Equal(expected, string.Concat(await client.TrimGuestAsync("pve1", 100, Cancellation)));
    }

    [Theory]
    [InlineData("")]
    [InlineData(".")]
    [InlineData("..")]
    public async Task A_segment_that_would_change_the_path_is_refused(string node)
    {
        await using var server = ScriptedServer.Responding(Started);
        using var client = Clients.Create(server);
        await Assert.ThrowsAsync<ArgumentException>(() =>
            client.StartGuestAsync(node, ApiGuestType.Qemu, 100, Cancellation)
        );
        Assert.Empty(server.Requests);
    }

    [Fact]
    public async Task A_slash_in_a_name_stays_within_its_segment()
    {
        await using var server = ScriptedServer.Responding(Started);
        using var client = Clients.Create(server);
        await client.StartGuestAsync("a/../../access/users", ApiGuestType.Qemu, 100, Cancellation);
        Assert.Equal(
            "/api2/json/nodes/a%2F..%2F..%2Faccess%2Fusers/qemu/100/status/start",
            Assert.Single(server.Requests).Target
        );
    }

    [Fact]
    public async Task A_connection_lost_after_sending_leaves_the_outcome_unknown_and_is_not_retried()
    {
        await using var first = new ScriptedServer(
            (_, connection) =>
            {
                connection.Reset();
                return Task.CompletedTask;
            }
        );
        await using var second = ScriptedServer.Responding(Started);
        using var client = Clients.Create(first, second);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation)
        );

        Assert.Equal(ProxmoxFailure.OutcomeUnknown, failure.Kind);
        Assert.Single(first.Requests);
        Assert.Empty(second.Requests);
    }

    [Theory]
    [InlineData(200, "{\"data\":{\"pid\"")]
    [InlineData(200, "<html>")]
    [InlineData(200, "{\"data\":null}")]
    [InlineData(200, "{\"data\":\"UPID:nonsense\"}")]
    [InlineData(596, "")]
    [InlineData(599, "")]
    [InlineData(504, "")]
    public async Task An_inconclusive_response_leaves_the_outcome_unknown(int status, string body)
    {
        await using var server = ScriptedServer.Responding(body, status);
        using var client = Clients.Create(server);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation)
        );

        Assert.Equal(ProxmoxFailure.OutcomeUnknown, failure.Kind);
        Assert.Single(server.Requests);
    }

    [Theory]
    [InlineData(500, ProxmoxFailure.ServerError)]
    [InlineData(403, ProxmoxFailure.Forbidden)]
    [InlineData(401, ProxmoxFailure.Unauthorized)]
    [InlineData(595, ProxmoxFailure.Unreachable)]
    public async Task A_rejected_write_keeps_its_failure_kind_and_is_not_retried(int status, ProxmoxFailure kind)
    {
        await using var server = ScriptedServer.Responding("", status, "VM is locked (backup)");
        using var client = Clients.Create(server);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation)
        );

        Assert.Equal(kind, failure.Kind);
        Assert.Single(server.Requests);
    }

    [Fact]
    public async Task A_write_that_times_out_leaves_the_outcome_unknown()
    {
        var clock = new FakeTimeProvider();
        var timeout = TimeSpan.FromSeconds(5);
        await using var server = ScriptedServer.Unresponsive(clock, timeout);
        using var client = Clients.WithTimeoutClock(clock, timeout, server);
        var failure = await Assert.ThrowsAsync<ProxmoxException>(() =>
            client
                .StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation)
                .WaitAsync(TestTimeout.Hang, Cancellation)
        );
        Assert.Equal(ProxmoxFailure.OutcomeUnknown, failure.Kind);
    }

    [Fact]
    public async Task A_write_cancelled_after_sending_leaves_the_outcome_unknown()
    {
        var received = new TaskCompletionSource();
        await using var server = new ScriptedServer(
            (_, connection) =>
            {
                received.SetResult();
                return connection.HangAsync();
            }
        );
        using var client = Clients.Create(server);
        using var source = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var call = client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, source.Token);
        await received.Task.WaitAsync(TestTimeout.Hang, TimeProvider.System, Cancellation);
        await source.CancelAsync();
        Assert.Equal(ProxmoxFailure.OutcomeUnknown, (await Assert.ThrowsAsync<ProxmoxException>(() => call)).Kind);
    }

    [Fact]
    public async Task A_write_fails_over_when_the_first_endpoint_refuses_the_connection()
    {
        var stopped = ScriptedServer.Responding(Started);
        await using var second = ScriptedServer.Responding(Started);
        using var client = Clients.Create(stopped, second);
        await stopped.DisposeAsync();

        await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        Assert.Single(second.Requests);
    }

    [Fact]
    public async Task Every_write_uses_a_new_connection()
    {
        await using var server = ScriptedServer.Responding(Started);
        using var client = Clients.Create(server);
        await client.StartGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        await client.StopGuestAsync("pve1", ApiGuestType.Qemu, 100, Cancellation);
        Assert.Equal(2, server.Connections);
    }

    [Fact]
    public async Task Only_non_null_settings_are_sent()
    {
        await using var server = ScriptedServer.Responding("""{"data":null}""");
        using var client = Clients.Create(server);
        await client.ChangeGuestAsync(
            "pve1",
            ApiGuestType.Lxc,
            101,
            new GuestConfigChange
            {
                Name = "web",
                Tags = "a;b",
                OnBoot = false,
                BalloonMib = 512,
            },
            Cancellation
        );

        var request = Assert.Single(server.Requests);
        Assert.Equal("PUT", request.Method);
        Assert.Equal("hostname=web&tags=a%3Bb&onboot=0", request.Body);
    }

    [Fact]
    public async Task A_backup_with_nothing_to_do_starts_no_task()
    {
        await using var server = ScriptedServer.Responding("""{"data":"OK"}""");
        using var client = Clients.Create(server);
        Assert.Null(
            await client.BackUpAsync(
                "pve1",
                100,
                new BackupRequest { Storage = "nas", Mode = "snapshot" },
                Cancellation
            )
        );
        Assert.Equal("vmid=100&storage=nas&mode=snapshot&remove=0", Assert.Single(server.Requests).Body);
    }
}
