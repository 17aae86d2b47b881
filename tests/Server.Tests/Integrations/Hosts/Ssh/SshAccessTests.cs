using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Server.Cli;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>Setting up SSH with a key that Jarvis generates.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class SshAccessTests
{
    private const string Setup = "/api/ssh/clusters/lab1";
    private const string Pve1 = "/api/ssh/hosts/lab1/pve1";
    private static readonly Dictionary<string, string> Loopback = new() { ["pve1"] = "127.0.0.1" };

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_node_becomes_usable_once_its_test_passes_and_unusable_when_SSH_is_turned_off()
    {
        await using var sshd = await Sshd.StartAsync();
        await using var rig = await ClusterRig.StartAsync(1);
        var hosts = GetResolver(rig);
        hosts.GeneratedKeyUser = Sshd.User;
        var commands = rig.Server.Services.GetRequiredService<SshCommandRunner>();
        Assert.Equal(["pve1", "pve2", "pve3"], await GetNodesThatNeedSetupAsync(rig));

        await SendAsync(rig, HttpMethod.Put, Setup, new { port = Sshd.FreePort(), addresses = Loopback });
        AssertState("failed", "the connection was refused", await SendAsync(rig, HttpMethod.Post, $"{Pve1}/test"));

        var setup = await SendAsync(rig, HttpMethod.Put, Setup, new { port = sshd.Port });
        AssertState("keyUnknown", "has not been accepted", await SendAsync(rig, HttpMethod.Post, $"{Pve1}/test"));
        var accept = new { fingerprint = await sshd.FingerprintAsync() };
        AssertState("failed", "Run the setup command", await SendAsync(rig, HttpMethod.Post, $"{Pve1}/accept", accept));
        Assert.Null(hosts.Find("lab1", "pve1"));

        var key = GetKey(rig, "lab1");
        Assert.Contains(key.PublicKey, setup.GetProperty("setupCommand").GetString(), StringComparison.Ordinal);
        sshd.Authorize(key.PublicKey);
        var tested = await SendAsync(rig, HttpMethod.Post, $"{Pve1}/test");
        Assert.Equal("ready", tested.GetProperty("state").GetString());
        Assert.Equal(["pve2", "pve3"], await GetNodesThatNeedSetupAsync(rig));
        var host = hosts.Get("lab1", "pve1");
        Assert.Equal("works\n", (await commands.RunAsync(host, new("echo", "works"), Stop)).Output);
        await using var terminal = await TestTerminal.OpenAsync(rig);
        await terminal.WaitForPromptAsync();

        var off = await SendAsync(rig, HttpMethod.Delete, Setup);
        Assert.Equal("none", off.GetProperty("keySource").GetString());
        Assert.Contains("userdel", off.GetProperty("removeCommand").GetString(), StringComparison.Ordinal);
        Assert.False(File.Exists(rig.Folder.File("data/ssh/lab1.secret")));
        Assert.Equal(["pve1", "pve2", "pve3"], await GetNodesThatNeedSetupAsync(rig));
        var refusal = await Assert.ThrowsAsync<SshFailedException>(() => commands.RunAsync(host, new("true"), Stop));
        Assert.Equal(SshErrorKind.NotSetUp, refusal.Kind);
        rig.Server.Time.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal("TERMINAL_CLOSED", await terminal.WaitForEndAsync());

        string[] expected = ["key-generated", "changed", "host-key-accepted", "node-enabled", "turned-off"];
        var events = "";
        await Polling.UntilAsync("the events", async () =>
        {
            events = (await rig.RequestAsync("/api/events")).ToString();
            return expected.All(type => events.Contains($"\"ssh.{type}\"", StringComparison.Ordinal));
        });
        var published = string.Join('\n', [events, setup.ToString(), tested.ToString(), .. rig.Server.Log.All]);
        Assert.DoesNotContain(Convert.ToBase64String(key.ExportSeed())[..40], published, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_key_is_encrypted_and_survives_rotation_backup_and_restore()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await SendAsync(rig, HttpMethod.Put, Setup, new { port = 2222, addresses = Loopback });
        var publicKey = GetKey(rig, "lab1").PublicKey;
        var file = rig.Folder.File("data/ssh/lab1.secret");
        var stored = await File.ReadAllTextAsync(file, Stop);
        Assert.StartsWith("jarvis-secret:1:", stored, StringComparison.Ordinal);

        await rig.RestartAsync(async () =>
        {
            var archive = rig.Folder.File("backup.tar.gz");
            await RunCliAsync(rig, "", "secrets", "rotate");
            await RunCliAsync(rig, "", "backup", archive);
            var recoveryKey = await File.ReadAllTextAsync(rig.Folder.File("data/recovery.key"), Stop);
            Directory.Delete(rig.Folder.File("data"), recursive: true);
            await RunCliAsync(rig, recoveryKey, "restore", archive);
        });

        Assert.NotEqual(stored, await File.ReadAllTextAsync(file, Stop));
        var host = GetResolver(rig).FindIncludingUntested("lab1", "pve1")!;
        Assert.Equal((publicKey, "127.0.0.1", 2222), (host.GeneratedKey!.PublicKey, host.Address, host.Port));

        await rig.RestartAsync(() => File.WriteAllTextAsync(file, stored[..60], Stop));
        var damaged = (await rig.RequestAsync("/api/ssh/clusters"))[0];
        Assert.Contains("Cannot decrypt", damaged.GetProperty("error").GetString(), StringComparison.Ordinal);
        await SendAsync(rig, HttpMethod.Put, Setup, new { });
        Assert.NotEqual(publicKey, GetKey(rig, "lab1").PublicKey);
    }

    [Fact]
    public async Task A_configured_key_takes_precedence_and_other_nodes_use_the_address_that_Proxmox_reports()
    {
        var keyFile = typeof(SshAccessTests).Assembly.Location;
        await using var rig = await ClusterRig.StartAsync(
            [1],
            [("Ssh:Hosts:0:Node", "pve1"), ("Ssh:Hosts:0:KeyFile", keyFile)]
        );

        await SendAsync(rig, HttpMethod.Put, Setup, new { });

        var configured = GetResolver(rig).Get("lab1", "pve1");
        Assert.Equal((keyFile, "jarvis", null), (configured.KeyFile, configured.User, configured.GeneratedKey));
        var generated = GetResolver(rig).FindIncludingUntested("lab1", "pve2")!;
        Assert.Equal(
            ("jarvis-ssh", rig.Simulators[0].Endpoints[1].Host, 22),
            (generated.User, generated.Address, generated.Port)
        );
    }

    [Fact]
    public async Task Changes_need_valid_input_and_an_administrator_who_signed_in_recently()
    {
        await using var rig = await ClusterRig.StartAsync(1);
        await rig.Server.AddAccountAsync("olga", AccountRole.Operator, TestServer.Password);
        var operatorToken = (await rig.Server.SignInAsync("olga")).Access;
        foreach (var address in new[] { "", "pve1:22", "a b", "[::1]", "$(id)", null })
        {
            var body = new { addresses = new { pve1 = address } };
            using var refused = await rig.RequestAsync(HttpMethod.Put, Setup, body);
            await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "SSH_ADDRESS", refused);
        }

        using var node = await rig.RequestAsync(HttpMethod.Put, Setup, new { addresses = new { pve9 = "::1" } });
        await ProblemResponse.AssertAsync(HttpStatusCode.BadRequest, "NODE_UNKNOWN", node);
        using var port = await rig.RequestAsync(HttpMethod.Put, Setup, new { port = 0 });
        Assert.Equal(HttpStatusCode.BadRequest, port.StatusCode);
        using var cluster = await rig.RequestAsync(HttpMethod.Put, "/api/ssh/clusters/other", new { });
        await ProblemResponse.AssertAsync(HttpStatusCode.NotFound, "CLUSTER_UNKNOWN", cluster);
        using var list = await rig.RequestAsync(HttpMethod.Get, "/api/ssh/clusters", bearer: operatorToken);
        Assert.Equal(HttpStatusCode.Forbidden, list.StatusCode);
        foreach (var method in new[] { HttpMethod.Put, HttpMethod.Delete })
        {
            using var refused = await rig.RequestAsync(method, Setup, new { }, operatorToken);
            Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        }

        rig.Server.Time.Advance(TimeSpan.FromMinutes(RecentAuthenticationFilter.MaxAgeMinutes + 1));
        foreach (var method in new[] { HttpMethod.Put, HttpMethod.Delete })
        {
            using var refused = await rig.RequestAsync(method, Setup, new { });
            await ProblemResponse.AssertAsync(HttpStatusCode.Forbidden, "PASSWORD_NEEDED", refused);
        }

        Assert.False(Directory.Exists(rig.Folder.File("data/ssh")));
    }

    [Fact]
    public async Task The_installers_commands_enable_nodes_and_removing_the_cluster_deletes_all_its_keys()
    {
        var fingerprint = $"SHA256:{new string('A', 43)}";
        await using var rig = await ClusterRig.StartAsync([]);
        await rig.AddAsync("added", await rig.SimulateAsync(1));
        var data = rig.Folder.File("data");
        var running = await CliRun.ExecuteAsync("ssh", "setup", "added", "--data", data);
        Assert.Contains("a server is using", running.Error, StringComparison.Ordinal);
        var command = "";
        await rig.RestartAsync(async () =>
        {
            var unknown = await CliRun.ExecuteAsync("ssh", "setup", "../other", "--data", data);
            Assert.Contains("no cluster has the key", unknown.Error, StringComparison.Ordinal);
            command = await RunCliAsync(rig, "", "ssh", "setup", "added");
            var empty = await CliRun.ExecuteWithInputAsync("Failed on: pve1", "ssh", "trust", "added", "--data", data);
            Assert.Contains("has no host key", empty.Error, StringComparison.Ordinal);
            var output = $"Setting up sudo\nHost key of pve2: {fingerprint} (ssh-ed25519)\n";
            await RunCliAsync(rig, output, "ssh", "trust", "added");
        });
        await rig.WaitForViewAsync(rig.Clusters.Find("added")!, view => view.Header.ObservedAt is not null);

        Assert.Contains(GetKey(rig, "added").PublicKey, command, StringComparison.Ordinal);
        Assert.Equal(["pve1", "pve3"], await GetNodesThatNeedSetupAsync(rig));
        var host = GetResolver(rig).Get("added", "pve2");
        var hostKeys = rig.Server.Services.GetRequiredService<HostKeyStore>();
        Assert.Equal(new("ssh-ed25519", fingerprint), (await hostKeys.FindAsync(host, Stop))!.Key);

        using var removed = await rig.RequestAsync(HttpMethod.Delete, "/api/clusters/added");

        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        Assert.Empty(Directory.GetFiles(Path.Combine(data, "ssh")));
        Assert.True(host.GeneratedKey!.IsRevoked);
        Assert.Null(await hostKeys.FindAsync(host, Stop));
    }

    private static SshHostResolver GetResolver(ClusterRig rig) =>
        rig.Server.Services.GetRequiredService<SshHostResolver>();

    private static GeneratedSshKey GetKey(ClusterRig rig, string cluster) =>
        rig.Server.Services.GetRequiredService<SshAccessStore>().Find(cluster)!.Key;

    private static async Task<string> RunCliAsync(ClusterRig rig, string input, params string[] arguments)
    {
        var run = await CliRun.ExecuteWithInputAsync(input, [.. arguments, "--data", rig.Folder.File("data")]);
        Assert.True(run.Code == 0, run.Error);
        return run.Output;
    }

    private static async Task<JsonElement> SendAsync(
        ClusterRig rig,
        HttpMethod method,
        string path,
        object? body = null
    )
    {
        using var response = await rig.RequestAsync(method, path, body);
        var answer = await response.Content.ReadFromJsonAsync<JsonElement>(Stop);
        Assert.True(response.StatusCode is HttpStatusCode.OK, answer.ToString());
        return answer;
    }

    private static async Task<IEnumerable<string?>> GetNodesThatNeedSetupAsync(ClusterRig rig) =>
        (await rig.RequestAsync("/api/ssh/availability"))
            .EnumerateArray()
            .Where(node => node.GetProperty("needsSetup").GetBoolean())
            .Select(node => node.GetProperty("node").GetString());

    private static void AssertState(string state, string cause, JsonElement host)
    {
        Assert.Equal(state, host.GetProperty("state").GetString());
        Assert.Contains(cause, host.GetProperty("error").GetString(), StringComparison.Ordinal);
    }
}
