using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Jarvis.Maintenance.Watchers;
using Jarvis.Server.Cli;
using Jarvis.Server.Tests.RealPrograms;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

/// <summary>A message on the ntfy topic.</summary>
internal sealed record NtfyMessage(string Title, string Text, int Priority)
{
    public bool IsResolved => Title.StartsWith("Resolved: ", StringComparison.Ordinal);

    /// <summary>Updates and resolutions have a low priority, which makes no sound.</summary>
    public bool IsLoud => Priority > 2;

    public bool IsFromWatcher => Text.Contains("Sent by the watcher", StringComparison.Ordinal);
}

/// <summary>
/// Real processes in three network namespaces on one bridge: the main instance, the watcher, and the LAN with ntfy and
/// the simulated cluster. The test reaches them with curl from inside the LAN.
/// </summary>
internal sealed class WatcherNetwork : IDisposable
{
    private const string Ntfy = "http://10.77.0.1:8080";
    private const string MainAddress = "https://10.77.0.20:5443";
    private const string Topic = "lab";

    /// <summary>An incident waits up to five minutes for the guests of a node that has returned.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(10);

    private readonly TestFolder _folder = new();
    private readonly List<NetworkNamespace> _namespaces = [];
    private readonly string _ip = ExternalProgram.FindOrSkip("iproute2", "ip");
    private readonly string _curl = ExternalProgram.FindOrSkip("curl", "curl");
    private readonly string _dotnet = ExternalProgram.FindOrSkip("dotnet", "dotnet");
    private JsonElement _simulator;
    private Process? _main;
    private Process? _watcher;

    public int WatcherProcessId => _watcher!.Id;

    private NetworkNamespace Lan => _namespaces[0];

    private NetworkNamespace MainHost => _namespaces[1];

    private NetworkNamespace WatcherHost => _namespaces[2];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Starts everything, pairs the watcher, and waits until both instances poll the cluster.</summary>
    public async Task StartAsync()
    {
        var ntfy = ExternalProgram.FindOrSkip("ntfy", "ntfy");
        await ConnectNamespacesAsync();

        // Its own file, because the machine's could name an upstream server or Firebase.
        await File.WriteAllTextAsync(_folder.File("ntfy.yml"), NtfyConfiguration, Cancellation);
        Lan.Start(ntfy, "serve", "--config", _folder.File("ntfy.yml"));
        await WaitUntilAsync(async () => (await CurlAsync($"{Ntfy}/v1/health")).ExitCode == 0, "ntfy");
        await StartSimulatorAsync();
        await File.WriteAllTextAsync(_folder.File("password"), TestServer.Password, Cancellation);
        await StartMainAsync();
        await SendAsync(
            "POST",
            "/api/notifications/channels",
            new
            {
                kind = "ntfy",
                name = "Phone",
                values = new { url = Ntfy, topic = Topic },
            }
        );

        var token = _simulator.GetProperty("pveumToken").GetString();
        var created = await SendAsync(
            "POST",
            "/api/watchers",
            new
            {
                name = "pi",
                address = MainAddress,
                tokens = new { lab = token },
            }
        );
        var arguments = created.GetProperty("arguments").GetString()!.Split(' ').Select(word => word.Trim('\''));
        string[] folder = ["--data", _folder.File("watcher")];
        AssertSucceeded(await WatcherHost.RunAsync([.. JarvisCommand, "watch", "pair", .. arguments, .. folder]));
        _watcher = WatcherHost.Start([.. JarvisCommand, "watch", .. folder]);
        await WaitUntilAsync(
            async () =>
                (await SendAsync("GET", "/api/watchers"))[0]
                    .GetProperty("clusters")[0]
                    .GetProperty("isPolled")
                    .GetBoolean(),
            "the watcher's first poll"
        );

        // Both instances must have stored that the guests are running.
        await PauseAsync(TimeSpan.FromSeconds(15));
    }

    public async Task StartMainAsync()
    {
        var endpoints = _simulator
            .GetProperty("endpoints")
            .EnumerateArray()
            .Select((url, i) => $"--Clusters:0:Endpoints:{i}={url}");
        _main = MainHost.Start([
            .. JarvisCommand,
            "serve",
            "--listen=0.0.0.0:5443",
            $"--data={_folder.File("data")}",
            $"--Auth:AdminPasswordFile={_folder.File("password")}",
            "--Clusters:0:Key=lab",
            $"--Clusters:0:TokenFile={_folder.File("token")}",
            $"--Clusters:0:CaFile={_simulator.GetProperty("caFile")}",
            .. endpoints,
        ]);
        await WaitUntilAsync(
            async () => (await CurlAsync($"{MainAddress}/api/health/ready")).ExitCode == 0,
            "the main instance"
        );
    }

    /// <summary>Sends SIGKILL.</summary>
    public Task KillMainAsync()
    {
        _main!.Kill();
        return _main.WaitForExitAsync(Cancellation);
    }

    public async Task TerminateMainAsync()
    {
        using var kill = Process.Start("kill", ["-TERM", _main!.Id.ToString(CultureInfo.InvariantCulture)]);
        await _main.WaitForExitAsync(Cancellation);
    }

    /// <summary>Without its link, the main instance's machine does not even refuse connections.</summary>
    public Task SetMainLinkAsync(bool isUp) => IpAsync(Lan, $"link set to-main {(isUp ? "up" : "down")}");

    /// <summary>Isolated ports of a bridge reach the LAN, but not each other.</summary>
    public async Task SetPartitionAsync(bool isPartitioned)
    {
        var state = isPartitioned ? "on" : "off";
        await IpAsync(Lan, $"link set to-main type bridge_slave isolated {state}");
        await IpAsync(Lan, $"link set to-watcher type bridge_slave isolated {state}");
    }

    public async Task AddFaultAsync(string kind, string target)
    {
        var body = JsonSerializer.Serialize(new { kind, target });
        AssertSucceeded(await CurlAsync($"{_simulator.GetProperty("admin")}/faults", "--json", body));
    }

    public Task WakeNodeAsync(string node) => PostToProxmoxAsync($"/nodes/{node}/wakeonlan");

    public Task StartVmAsync(string node, int vmid) => PostToProxmoxAsync($"/nodes/{node}/qemu/{vmid}/status/start");

    /// <summary>Returns the messages whose title contains the text, oldest first.</summary>
    public async Task<List<NtfyMessage>> ReadMessagesAsync(string text) =>
        [
            .. AssertSucceeded(await CurlAsync($"{Ntfy}/{Topic}/json?poll=1"))
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => JsonElement.Parse(line))
                .Select(message => new NtfyMessage(
                    message.GetProperty("title").GetString()!,
                    message.GetProperty("message").GetString()!,
                    message.TryGetProperty("priority", out var priority) ? priority.GetInt32() : 3
                ))
                .Where(message => message.Title.Contains(text, StringComparison.Ordinal)),
        ];

    public Task WaitForMessageAsync(string text, Predicate<NtfyMessage> matches) =>
        WaitUntilAsync(async () => (await ReadMessagesAsync(text)).Exists(matches), $"a message about '{text}'");

    public static Task PauseAsync(TimeSpan time) => Task.Delay(time, TimeProvider.System, Cancellation);

    public void Dispose()
    {
        _namespaces.ForEach(created => created.Dispose());
        _folder.Dispose();
    }

    /// <summary>The test's polling must not use up the rate limit.</summary>
    private static string NtfyConfiguration =>
        "listen-http: \"10.77.0.1:8080\"\nvisitor-request-limit-exempt-hosts: \"10.77.0.0/24\"\n";

    private string[] JarvisCommand => [_dotnet, typeof(CliCommands).Assembly.Location];

    private static string AssertSucceeded((int ExitCode, string Output) result)
    {
        Assert.True(result.ExitCode == 0, result.Output);
        return result.Output;
    }

    private async Task ConnectNamespacesAsync()
    {
        for (var i = 0; i < 3; i++)
        {
            _namespaces.Add(await NetworkNamespace.CreateAsync());
            await IpAsync(_namespaces[i], "link set lo up");
        }

        await IpAsync(Lan, "link add lan type bridge");
        await IpAsync(Lan, "link set lan address 02:00:00:77:00:01 up");
        foreach (var host in new[] { 1, 11, 12, 13 })
        {
            await IpAsync(Lan, $"address add 10.77.0.{host}/24 dev lan");
        }

        foreach (var (port, machine, host) in new[] { ("to-main", MainHost, 20), ("to-watcher", WatcherHost, 30) })
        {
            await IpAsync(Lan, $"link add {port} type veth peer name eth0 netns {machine.Id}");
            await IpAsync(Lan, $"link set {port} master lan up");
            await IpAsync(machine, $"address add 10.77.0.{host}/24 dev eth0");
            await IpAsync(machine, "link set eth0 up");
        }
    }

    private async Task StartSimulatorAsync()
    {
        await File.WriteAllLinesAsync(_folder.File("pveum"), WatcherPairingService.CreateTokenCommands(), Cancellation);
        Lan.Start(
            _dotnet,
            typeof(SimulatorHost).Assembly.Location,
            "--scenario",
            "three-nodes",
            "--listen",
            "10.77.0.11:8006",
            "--admin-port",
            "8007",
            "--data",
            _folder.File("simulator"),
            "--pveum",
            _folder.File("pveum")
        );
        await WaitUntilAsync(() => Task.FromResult(Lan.Log.Any(IsReadyLine)), "the simulator");
        _simulator = JsonElement.Parse(Lan.Log.First(IsReadyLine));
        await File.WriteAllTextAsync(_folder.File("token"), _simulator.GetProperty("token").GetString(), Cancellation);

        static bool IsReadyLine(string line) => line.StartsWith("{\"ready\"", StringComparison.Ordinal);
    }

    private async Task PostToProxmoxAsync(string path)
    {
        var url = $"{_simulator.GetProperty("endpoints")[0]}/api2/json{path}";
        var header = $"Authorization: PVEAPIToken={_simulator.GetProperty("token")}";
        AssertSucceeded(await CurlAsync(url, "--data", "", "--header", header));
    }

    private async Task IpAsync(NetworkNamespace machine, string arguments) =>
        AssertSucceeded(await machine.RunAsync([_ip, .. arguments.Split(' ')]));

    /// <summary>The test trusts any certificate. The two instances verify theirs.</summary>
    private Task<(int ExitCode, string Output)> CurlAsync(string url, params string[] options) =>
        Lan.RunAsync([
            _curl,
            "--silent",
            "--show-error",
            "--fail-with-body",
            "--insecure",
            "--max-time",
            "60",
            .. options,
            url,
        ]);

    private async Task<JsonElement> SendAsync(string method, string path, object? body = null)
    {
        var login = JsonSerializer.Serialize(new { user = "admin", password = TestServer.Password });
        var session = JsonElement.Parse(
            AssertSucceeded(await CurlAsync($"{MainAddress}/api/auth/login", "--json", login))
        );
        string[] content = body is null ? [] : ["--json", JsonSerializer.Serialize(body)];
        string[] options =
        [
            "--request",
            method,
            "--header",
            $"Authorization: Bearer {session.GetProperty("accessToken")}",
            .. content,
        ];
        return JsonElement.Parse(AssertSucceeded(await CurlAsync($"{MainAddress}{path}", options)));
    }

    private async Task WaitUntilAsync(Func<Task<bool>> condition, string description)
    {
        using var timeout = new CancellationTokenSource(WaitTimeout, TimeProvider.System);
        while (!await condition())
        {
            if (timeout.IsCancellationRequested)
            {
                var logs = _namespaces.SelectMany(machine => machine.Log.TakeLast(20).Prepend("---"));
                Assert.Fail($"Timed out waiting for {description}.\n{string.Join('\n', logs)}");
            }

            await PauseAsync(TimeSpan.FromSeconds(2));
        }
    }
}
