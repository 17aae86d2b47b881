using System.Globalization;
using Jarvis.Maintenance.Power;
using Jarvis.Server.Tests.RealPrograms;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>
/// Debian's <c>upsd</c> on loopback, with the driver <c>dummy-ups</c>. The driver reads its values from a file about
/// every two seconds of real time.
/// </summary>
internal sealed class NutRig : IAsyncDisposable
{
    public const string UpsName = "rack";
    private const string Env = "/usr/bin/env";
    private static readonly TimeSpan PollDelay = TimeSpan.FromMilliseconds(100);

    private readonly string _serverPath = ExternalProgram.FindOrSkip("nut", "upsd");
    private readonly string _driverPath = ExternalProgram.FindOrSkip("nut", "dummy-ups");
    private readonly TestFolder _folder = new();
    private readonly NutClient _client = new() { Timeout = TestTimeout.Hang };
    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal)
    {
        ["battery.charge"] = "100",
        ["battery.runtime"] = "1800",
        ["ups.load"] = "25",
        ["ups.status"] = "OL",
    };
    private ExternalProgram? _driver;
    private ExternalProgram? _server;

    public int Port { get; } = TestPorts.Next();

    /// <summary>The body of <c>POST /api/ups</c>.</summary>
    public object Request =>
        new
        {
            name = "Rack UPS",
            host = "127.0.0.1",
            port = Port,
            upsName = UpsName,
        };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string[] Variables =>
        [
            $"NUT_CONFPATH={_folder.Path}",
            $"NUT_STATEPATH={_folder.Path}",
            $"NUT_ALTPIDPATH={_folder.Path}",
            $"LD_LIBRARY_PATH={Path.Combine(Path.GetDirectoryName(_serverPath)!, "..", "lib")}",
        ];

    /// <summary>Starts a UPS that is on mains power and fully charged. Skips the test if NUT is missing.</summary>
    public static async Task<NutRig> StartAsync()
    {
        QuickRun.SkipServerTest();
        var rig = new NutRig();
        try
        {
            await rig.WriteAsync("ups.conf", $"pollinterval = 1\n[{UpsName}]\ndriver = dummy-ups\nport = values.seq\n");
            await rig.WriteAsync("upsd.conf", $"LISTEN 127.0.0.1 {rig.Port}\n");
            await rig.WriteAsync("upsd.users", "");
            await rig.WriteVariablesAsync();
            await rig.StartDriverAsync();
            await rig.StartServerAsync();
            return rig;
        }
        catch
        {
            await rig.DisposeAsync();
            throw;
        }
    }

    /// <summary>Sets <c>ups.status</c>, and optionally the charge in percent and the runtime in seconds.</summary>
    public Task SetAsync(string status, int? charge = null, int? runtime = null) =>
        SetAsync(
            new Dictionary<string, string>
            {
                ["ups.status"] = status,
                ["battery.charge"] = charge?.ToString(CultureInfo.InvariantCulture) ?? _variables["battery.charge"],
                ["battery.runtime"] = runtime?.ToString(CultureInfo.InvariantCulture) ?? _variables["battery.runtime"],
            }
        );

    /// <summary>Serves the current status, battery and load of a simulated cluster's UPS.</summary>
    public Task CopyAsync(SimulatorHost simulator) =>
        SetAsync(simulator.ReadUps()!.Where(variable => _variables.ContainsKey(variable.Key)).ToDictionary());

    /// <summary>Sets variables, and waits until the server reports them.</summary>
    public async Task SetAsync(IReadOnlyDictionary<string, string> variables)
    {
        foreach (var (name, value) in variables)
        {
            _variables[name] = value;
        }

        await WriteVariablesAsync();
        await WaitUntilServedAsync();
    }

    public Task StartDriverAsync()
    {
        _driver = ExternalProgram.Start(
            Env,
            [.. Variables, _driverPath, "-a", UpsName, "-F", "-u", Environment.UserName]
        );
        return WaitUntilServedAsync();
    }

    public async Task StartServerAsync()
    {
        _server = await ExternalProgram.StartServerAsync(
            Env,
            Port,
            [.. Variables, _serverPath, "-F", "-u", Environment.UserName]
        );
        await WaitUntilServedAsync();
    }

    /// <summary>Ends the driver, and waits until the server reports that.</summary>
    public async Task StopDriverAsync()
    {
        await StopAsync(Interlocked.Exchange(ref _driver, null));
        await WaitUntilAsync(served => served is null);
    }

    public Task StopServerAsync() => StopAsync(Interlocked.Exchange(ref _server, null));

    public async ValueTask DisposeAsync()
    {
        await StopAsync(_server);
        await StopAsync(_driver);
        _folder.Dispose();
    }

    private static async Task StopAsync(ExternalProgram? program)
    {
        if (program is not null)
        {
            await program.DisposeAsync();
        }
    }

    private Task WriteVariablesAsync() =>
        WriteAsync("values.seq", string.Concat(_variables.Select(variable => $"{variable.Key}: {variable.Value}\n")));

    /// <summary>Replaces the file in one step, so that the driver never reads half of it.</summary>
    private async Task WriteAsync(string name, string text)
    {
        await File.WriteAllTextAsync(_folder.File("draft"), text, Cancellation);
        File.Move(_folder.File("draft"), _folder.File(name), overwrite: true);
    }

    private Task WaitUntilServedAsync() =>
        _server is null || _driver is null
            ? Task.CompletedTask
            : WaitUntilAsync(served => served is not null && _variables.All(served.Contains));

    private async Task WaitUntilAsync(Func<IReadOnlyDictionary<string, string>?, bool> condition)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(TestTimeout.Hang);
        while (!condition(await TryReadAsync(timeout.Token)))
        {
            await (_driver?.AssertRunningAsync() ?? Task.CompletedTask);
            await (_server?.AssertRunningAsync() ?? Task.CompletedTask);
            await Task.Delay(PollDelay, TimeProvider.System, timeout.Token);
        }
    }

    private async Task<IReadOnlyDictionary<string, string>?> TryReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await _client.ReadVariablesAsync(new("127.0.0.1", Port), UpsName, cancellationToken);
        }
        catch (NutException)
        {
            return null;
        }
    }
}
