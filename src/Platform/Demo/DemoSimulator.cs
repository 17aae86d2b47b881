using System.Net;
using Jarvis.Simulator;
using Jarvis.Simulator.HomeAssistant;

namespace Jarvis.Platform.Demo;

/// <summary>The connection details of the simulated cluster.</summary>
internal sealed record DemoAddress(
    IReadOnlyList<Uri> Endpoints,
    IReadOnlyList<string> Fingerprints,
    string TokenFile,
    Uri? Admin
);

/// <summary>
/// The demo's simulated Home Assistant, with the IDs and names of its exposed entities and its people.
/// </summary>
internal sealed record DemoHome(
    Uri Address,
    string Token,
    IReadOnlyList<(string Id, string Name)> Exposed,
    IReadOnlyList<(string Id, string Name)> People
);

/// <summary>
/// Starts and stops the single simulated cluster in the server process. Callers must not use it concurrently.
/// </summary>
internal sealed class DemoSimulator(TimeProvider clock) : IAsyncDisposable
{
    /// <summary>The cluster key of the simulated cluster.</summary>
    public const string Key = "demo";

    private IAsyncDisposable? _simulator;
    private IAsyncDisposable? _homeAssistant;
    private DemoBackupServer? _backupServer;

    /// <summary>See <see cref="SimulatorOptions.TransportClock"/>.</summary>
    public TimeProvider TransportClock { get; init; } = TimeProvider.System;

    /// <summary>Raised after the demo starts or stops.</summary>
    public event Action? Changed;

    /// <summary>The URL of the fault injection API, or null if it is disabled.</summary>
    public Uri? Admin { get; private set; }

    public bool IsRunning => _simulator is not null;

    /// <summary>Whether a cluster is this simulator. A cluster that is only marked as simulated is not.</summary>
    public bool Simulates(string cluster) => cluster == Key && IsRunning;

    /// <summary>The scenario that is running with <see cref="DemoOptions.Showcase"/>, or null.</summary>
    public string? ShowcaseScenario { get; private set; }

    /// <summary>The simulated Home Assistant, or null unless the demo is running with <see cref="DemoOptions.SmartHome"/>.</summary>
    public DemoHome? Home { get; private set; }

    /// <summary>The simulated Proxmox Backup Server, or null unless the homelab scenario is running.</summary>
    public DemoBackupServer? BackupServer => Volatile.Read(ref _backupServer);

    /// <summary>Whether the demo has a UPS. Every showcase does, and the homelab scenario.</summary>
    public bool HasUps => HasSensors || ShowcaseScenario is not null;

    /// <summary>Returns the NUT variables of the simulated UPS, or null if it does not respond.</summary>
    public IReadOnlyDictionary<string, string>? ReadUps() => (_simulator as SimulatorHost)?.ReadUps();

    public void SetPowerCut(bool isCut) => (_simulator as SimulatorHost)?.SetPowerCut(isCut);

    /// <inheritdoc cref="SimulatorHost.SetHaMaintenance"/>
    public void SetHaMaintenance(string node, bool isOn) => (_simulator as SimulatorHost)?.SetHaMaintenance(node, isOn);

    /// <summary>The loopback address on which the simulated nodes receive Wake-on-LAN packets.</summary>
    public IPEndPoint? GetWakeEndpoint() => (_simulator as SimulatorHost)?.WakeEndpoint;

    /// <summary>Whether the demo's nodes have sensors. They do in the homelab scenario.</summary>
    public bool HasSensors { get; private set; }

    /// <summary>Returns what the sensor script would print on a simulated node. Empty if the node does not answer.</summary>
    public string ReadSensors(string node, IReadOnlyList<string> parts) =>
        (_simulator as SimulatorHost)?.ReadSensors(node, parts) ?? "";

    public bool AreServicesUp(int vmid) => _simulator is SimulatorHost host && host.AreServicesUp(vmid);

    /// <summary>Runs a command inside a simulated guest. Returns null if the guest does not answer.</summary>
    public (int Exit, string Out, string Err)? RunInGuest(int vmid, IReadOnlyList<string> command, string input) =>
        (_simulator as SimulatorHost)?.RunInGuest(vmid, command, input);

    /// <summary>The digest of an image's tag in the simulated registry, or null if the demo is not running.</summary>
    public string? GetImageDigest(string image) => IsRunning ? SimulatorHost.GetImageDigest(image) : null;

    /// <inheritdoc cref="SimulatorHost.ReadUsage"/>
    public IReadOnlyList<(string Target, double?[] Values)> ReadUsage(DateTimeOffset at) =>
        (_simulator as SimulatorHost)?.ReadUsage(at) ?? [];

    /// <summary>Returns an action that restores the guest as it is now.</summary>
    public Action SaveGuest(int vmid) => (_simulator as SimulatorHost)?.SaveGuest(vmid) ?? (static () => { });

    /// <summary>Injects a fault, and returns a function that clears it.</summary>
    public async Task<Func<Task>> AddFaultAsync(
        string kind,
        string target,
        IReadOnlyDictionary<string, string>? parameters = null
    )
    {
        var host = _simulator as SimulatorHost ?? throw new InvalidOperationException("The demo is not running.");
        var id = await host.AddFaultAsync(kind, target, parameters, CancellationToken.None);
        return () => host.RemoveFaultAsync(id, CancellationToken.None);
    }

    /// <inheritdoc cref="SimulatorHost.ReportStatus"/>
    public void ReportStatus() => (_simulator as SimulatorHost)?.ReportStatus();

    public static string GetClusterName(string scenario) => $"{scenario} (simulated)";

    /// <summary>
    /// Starts the demo. Its certificates and token are stored in the data folder, readable only by the owner.
    /// </summary>
    /// <exception cref="IOException">The folder is not writable, or no port is available.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder is not writable.</exception>
    public async Task<DemoAddress> StartAsync(DemoOptions demo, string dataFolder, CancellationToken cancellationToken)
    {
        if (IsRunning)
        {
            throw new InvalidOperationException("The demo is already running.");
        }

        var folder = Path.Combine(dataFolder, "demo");
        CreatePrivateDirectory(dataFolder);
        CreatePrivateDirectory(folder);
        var (simulator, address) = await StartSimulatorAsync(demo, folder, cancellationToken);
        _simulator = simulator;
        Admin = address.Admin;
        HasSensors = demo.Scenario == "homelab";
        ShowcaseScenario = demo.Showcase ? demo.Scenario : null;
        if (demo.SmartHome)
        {
            (_homeAssistant, Home) = await StartHomeAssistantAsync(cancellationToken);
        }

        Changed?.Invoke();
        return address;
    }

    public async Task StopAsync()
    {
        Admin = null;
        Home = null;
        HasSensors = false;
        ShowcaseScenario = null;
        if (Interlocked.Exchange(ref _backupServer, null) is { } backupServer)
        {
            await backupServer.DisposeAsync();
        }

        if (Interlocked.Exchange(ref _homeAssistant, null) is { } homeAssistant)
        {
            await homeAssistant.DisposeAsync();
        }

        if (Interlocked.Exchange(ref _simulator, null) is not { } simulator)
        {
            return;
        }

        await simulator.DisposeAsync();
        Changed?.Invoke();
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    // A separate method, so that the simulator assembly is only loaded when it is used.
    private async Task<(IAsyncDisposable, DemoAddress)> StartSimulatorAsync(
        DemoOptions demo,
        string folder,
        CancellationToken cancellationToken
    )
    {
        var host = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = demo.Scenario,
                Nodes = demo.Nodes,
                Guests = demo.Guests,
                AdminPort = demo.AdminPort,
                Listen = new(IPAddress.Loopback, 0),
                DataFolder = folder,
                WakePort = 0,
                IsQuick = demo.Showcase,
                TimeZone = "UTC",
                SkipScheduledBackups = demo.SkipScheduledBackups,
                TransportClock = TransportClock,
            },
            clock,
            cancellationToken
        );
        try
        {
            var tokenFile = Path.Combine(folder, "token");
            File.Delete(tokenFile);
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
            if (!OperatingSystem.IsWindows())
            {
                options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            }

            await using (var stream = new StreamWriter(tokenFile, options))
            {
                await stream.WriteAsync(host.Token.AsMemory(), cancellationToken);
            }

            _backupServer = demo.Scenario == "homelab" ? new(host, clock) : null;
            return (host, new(host.Endpoints, [.. host.Fingerprints.Values], tokenFile, host.Admin));
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    private async Task<(IAsyncDisposable, DemoHome)> StartHomeAssistantAsync(CancellationToken cancellationToken)
    {
        var homeAssistant = await HomeAssistantHost.StartAsync(new(), clock, cancellationToken);
        return (
            homeAssistant,
            new(homeAssistant.Address, homeAssistant.Token, HomeAssistantHost.Exposed, HomeAssistantHost.People)
        );
    }

    private static void CreatePrivateDirectory(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(folder);
        }
        else
        {
            Directory.CreateDirectory(
                folder,
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            );
        }
    }
}
