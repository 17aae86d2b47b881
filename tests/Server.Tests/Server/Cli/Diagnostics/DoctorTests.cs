using System.Net;
using System.Net.Sockets;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Platform.Events;
using Jarvis.Server.Tests.Server.Voice;
using Jarvis.Simulator;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Cli;

[WithWorkers(WorkerGroups.All)]
public sealed class DoctorTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_healthy_server_passes_every_check_whether_running_or_stopped()
    {
        await File.WriteAllTextAsync(_folder.File("index.html"), "", Cancellation);
        string[] installed =
        [
            $"--Web:Root={_folder.Path}",
            $"--Memory:ModelFolder={TestEncoderModel.Folder}",
            $"--Voice:ModelFolder={SpeechClips.ModelFolder}",
        ];
        int port;
        await using (var server = await TestServer.StartAsync([("Server:Address", "0.0.0.0")], _folder.File("data")))
        {
            await server
                .Services.GetRequiredService<EventLog>()
                .AppendAsync(EventLogFixture.CreateEvent(), Cancellation);
            port = server.Address.Port;
            var running = await CliRun.ExecuteAsync([
                "doctor",
                "--data",
                _folder.File("data"),
                "--Server:Address=0.0.0.0",
                "--port",
                $"{port}",
                .. installed,
            ]);
            Assert.Contains("a server is using this data folder", running.Output, StringComparison.Ordinal);
            Assert.True((running.Code, CountProblems(running)) == (0, 0), running.Output);
        }

        var stopped = await CliRun.ExecuteAsync([
            "doctor",
            "--data",
            _folder.File("data"),
            "--port",
            "0",
            .. installed,
        ]);
        Assert.True((stopped.Code, CountProblems(stopped)) == (0, 0), stopped.Output);
        Assert.Contains("OK    Database events.db: intact, events 1", stopped.Output, StringComparison.Ordinal);
        Assert.Contains("ca.pem: valid until", stopped.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invalid_settings_are_reported_and_skip_the_other_checks()
    {
        var run = await CliRun.ExecuteAsync("doctor", "--data", _folder.Path, "--Auth:SessionDays=0");
        Assert.Equal(1, run.Code);
        Assert.StartsWith("FAIL  Settings: Auth:SessionDays '0' is invalid", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_modified_event_a_damaged_database_and_a_world_readable_key_are_found()
    {
        await using (var server = await TestServer.StartAsync(data: _folder.Path))
        {
            await server
                .Services.GetRequiredService<EventLog>()
                .AppendAsync(EventLogFixture.CreateEvent(), Cancellation);
        }

        using (var connection = new SqliteConnection($"Data Source={_folder.File("events.db")};Pooling=False"))
        {
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText = "DROP TRIGGER texts_keep; UPDATE event_texts SET summary = 'Nothing happened.'";
            command.ExecuteNonQuery();
        }

        await File.WriteAllTextAsync(_folder.File("history.db"), "no database at all", Cancellation);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(_folder.File("signing.key"), UnixFileMode.UserRead | UnixFileMode.OtherRead);
        }

        var run = await CliRun.ExecuteAsync("doctor", "--data", _folder.Path, "--port", "0");
        Assert.Equal(1, run.Code);
        Assert.Contains("FAIL  Events: the hash chain is broken at 1", run.Output, StringComparison.Ordinal);
        Assert.Contains("FAIL  Database history.db: ", run.Output, StringComparison.Ordinal);
        Assert.Contains("WARN  Permissions: other users can access", run.Output, StringComparison.Ordinal);
        Assert.Equal(
            CountProblems(run),
            run.Output.Split('\n').Count(l => l.StartsWith("      → ", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_port_in_use_by_another_program_is_reported()
    {
        await using var other = await TestServer.StartAsync();
        var run = await CliRun.ExecuteAsync("doctor", "--data", _folder.Path, "--port", $"{other.Address.Port}");
        Assert.Equal(1, run.Code);
        Assert.Contains("is in use by another program", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_address_certificate_token_and_privileges_of_each_cluster_are_checked()
    {
        await using var simulator = await SimulatorHost.StartAsync(
            new()
            {
                SkipScheduledBackups = true,
                Scenario = "three-nodes",
                Listen = new(IPAddress.Loopback, 0),
                UnauthorizedDelay = TimeSpan.Zero,
                KeepAliveTimeout = TestTimeout.Hang,
            },
            TimeProvider.System,
            Cancellation
        );
        await File.WriteAllTextAsync(_folder.File("good"), simulator.Token, Cancellation);
        await File.WriteAllTextAsync(
            _folder.File("bad"),
            simulator.Token!.Split('=')[0] + "=00000000-0000-0000-0000-000000000000",
            Cancellation
        );
        var secret = simulator.Token!.Split('=');
        var address = simulator.Endpoints[0].ToString();

        var run = await CliRun.ExecuteAsync([
            "doctor",
            "--data",
            _folder.Path,
            "--port=0",
            .. ClusterArguments(0, "well", address, "good"),
            .. ClusterArguments(1, "refused", address, "bad"),
            .. ClusterArguments(2, "away", "https://127.0.0.1:1/", "good"),
            .. ClusterArguments(3, "stranger", address, "good", "AA" + new string('0', 62)),
        ]);
        Assert.Equal(1, run.Code);
        Assert.Matches("OK    Cluster well: .* is reachable, Proxmox VE", run.Output);
        Assert.Contains("can see nodes, guests and storage", run.Output, StringComparison.Ordinal);
        Assert.Contains("Proxmox does not accept the token", run.Output, StringComparison.Ordinal);
        Assert.Contains("FAIL  Cluster away: ", run.Output, StringComparison.Ordinal);
        Assert.Contains("to the cluster's Fingerprints", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain(secret[1], run.Output, StringComparison.Ordinal);

        string[] ClusterArguments(int index, string key, string endpoint, string token, string? fingerprint = null) =>
            [
                $"--Clusters:{index}:Key={key}",
                $"--Clusters:{index}:TimeoutSeconds={TestTimeout.Hang.TotalSeconds}",
                $"--Clusters:{index}:Endpoints:0={endpoint}",
                $"--Clusters:{index}:TokenFile={_folder.File(token)}",
                .. (fingerprint is null ? simulator.Fingerprints.Values : [fingerprint]).Select(
                    (f, i) => $"--Clusters:{index}:Fingerprints:{i}={f}"
                ),
            ];
    }

    [Fact]
    public async Task A_server_can_start_while_doctor_is_running()
    {
        await using (await TestServer.StartAsync(data: _folder.File("data"))) { }

        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await File.WriteAllTextAsync(
            _folder.File("token"),
            "root@pam!x=00000000-0000-0000-0000-000000000000",
            Cancellation
        );
        var doctor = CliRun.ExecuteAsync(
            "doctor",
            "--data",
            _folder.File("data"),
            "--port=0",
            "--Clusters:0:Key=slow",
            $"--Clusters:0:TimeoutSeconds={TestTimeout.Hang.TotalSeconds}",
            $"--Clusters:0:Endpoints:0=https://{listener.LocalEndpoint}/",
            $"--Clusters:0:TokenFile={_folder.File("token")}"
        );
        using (var connection = await listener.AcceptTcpClientAsync(Cancellation))
        {
            await using var server = await TestServer.StartAsync(data: _folder.File("data"));
            Assert.False(doctor.IsCompleted);
            listener.Stop();
        }

        Assert.Contains("FAIL  Cluster slow: ", (await doctor).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Added_clusters_are_checked_unless_they_are_paused()
    {
        await using var rig = await ClusterRig.StartAsync();
        var host = await rig.SimulateAsync(1);
        await rig.AddAsync("well", host);
        await rig.AddAsync("idle", await rig.SimulateAsync(2));

        using var paused = await rig.RequestAsync(HttpMethod.Patch, "/api/clusters/idle", new { paused = true });
        var data = rig.Server.Services.GetRequiredService<DataFolder>();
        await rig
            .Server.Services.GetRequiredService<ClusterStore>()
            .SaveAsync(
                new()
                {
                    Key = "gone",
                    Name = "gone",
                    Address = new("https://127.0.0.1:1/"),
                    Token = new(host.Token, 0),
                },
                Cancellation
            );
        await DamagedRowTests.InsertInvalidRowAsync(rig.Server, "odd", "nowhere");

        var run = await CliRun.ExecuteAsync("doctor", "--data", data.Path, "--port", $"{rig.Server.Address.Port}");

        Assert.Equal(1, run.Code);
        Assert.All(host.Endpoints, e =>
            Assert.Contains(
                $"OK    Cluster well: {e.Authority} is reachable, Proxmox VE",
                run.Output,
                StringComparison.Ordinal
            )
        );
        Assert.Contains(
            "OK    Cluster well: root@pam!sim can see nodes, guests and storage (monitor and manage)",
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Contains("OK    Cluster idle: paused, not checked", run.Output, StringComparison.Ordinal);
        Assert.Contains("FAIL  Cluster gone: 127.0.0.1:1", run.Output, StringComparison.Ordinal);
        Assert.Contains(
            "FAIL  Cluster odd: an address stored in jarvis.db is invalid: 'nowhere' is not https://HOST:PORT",
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Equal(2, run.Output.Split('\n').Count(l => l.StartsWith("FAIL", StringComparison.Ordinal)));
        Assert.DoesNotContain(host.Token!.Split('=')[1], run.Output, StringComparison.Ordinal);
    }

    private static int CountProblems(CliRun run) =>
        run
            .Output.Split('\n')
            .Count(l =>
                l.StartsWith("FAIL", StringComparison.Ordinal) || l.StartsWith("WARN", StringComparison.Ordinal)
            );
}
