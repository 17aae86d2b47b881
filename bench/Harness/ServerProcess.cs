using System.Diagnostics;
using System.Net.Http.Json;
using Jarvis.Testing;

namespace Jarvis.Bench.Harness;

/// <summary>The published server in a separate process, by default with a temporary data folder.</summary>
internal sealed class ServerProcess : IAsyncDisposable
{
    public const string Password = "a-password-for-the-bench-alone";
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(3);
    private readonly ChildProcess _child;
    private readonly bool _ownsData;

    private ServerProcess(ChildProcess childProcess, DirectoryInfo data, bool ownsData, Uri address)
    {
        _child = childProcess;
        (Data, _ownsData) = (data, ownsData);
        Address = address;
        Http = new(new SocketsHttpHandler { UseCookies = false })
        {
            BaseAddress = address,
            Timeout = TimeSpan.FromMinutes(2),
        };
    }

    public Uri Address { get; }

    public HttpClient Http { get; }

    public DirectoryInfo Data { get; }

    /// <summary>The server's settings, for a command that must see the same clusters.</summary>
    public required IReadOnlyDictionary<string, string> Environment { get; init; }

    /// <summary>The cookie that authenticates hub connections. Set by signing in.</summary>
    public string? Cookie { get; private set; }

    public int Id => _child.Id;

    public IReadOnlyCollection<OutputLine> Log => _child.Lines;

    public bool HasExited => _child.HasExited;

    /// <summary>The time from the process start to the first successful readiness check.</summary>
    public TimeSpan StartupTime { get; private set; }

    public static Task<ServerProcess> StartWithClusterAsync(
        Rig rig,
        SimulatorProcess simulator,
        CancellationToken cancellationToken
    ) => StartWithClusterAsync(rig, simulator, new Dictionary<string, string>(), cancellationToken);

    /// <param name="rig">The program paths.</param>
    /// <param name="simulator">The cluster to monitor.</param>
    /// <param name="settings">Additional settings.</param>
    /// <param name="cancellationToken">Cancels the start.</param>
    /// <param name="data">A data folder that outlives the server, or null for a temporary one.</param>
    public static Task<ServerProcess> StartWithClusterAsync(
        Rig rig,
        SimulatorProcess simulator,
        IReadOnlyDictionary<string, string> settings,
        CancellationToken cancellationToken,
        DirectoryInfo? data = null
    )
    {
        var environment = new Dictionary<string, string>
        {
            ["Jarvis__Clusters__0__Key"] = "bench",
            ["Jarvis__Clusters__0__TokenFile"] = simulator.TokenFile,
        };
        foreach (var (i, endpoint) in simulator.Endpoints.Index())
        {
            environment[$"Jarvis__Clusters__0__Endpoints__{i}"] = endpoint;
        }

        foreach (var (i, fingerprint) in simulator.Fingerprints.Index())
        {
            environment[$"Jarvis__Clusters__0__Fingerprints__{i}"] = fingerprint;
        }

        foreach (var (name, value) in settings)
        {
            environment[name] = value;
        }

        return StartAsync(rig, environment, cancellationToken, data);
    }

    /// <summary>Starts the demo without the setup wizard, which would otherwise appear after sign-in.</summary>
    public static Task<ServerProcess> StartDemoAsync(Rig rig, CancellationToken cancellationToken) =>
        StartAsync(
            rig,
            new() { ["Jarvis__Demo__Scenario"] = "homelab", ["Jarvis__Setup__Offer"] = "false" },
            cancellationToken
        );

    public static Task<ServerProcess> StartWithoutClusterAsync(Rig rig, CancellationToken cancellationToken) =>
        StartAsync(rig, [], cancellationToken);

    public async Task SignInAsync(CancellationToken cancellationToken)
    {
        using var response = await Http.PostAsJsonAsync(
            "/api/auth/login",
            new { user = "admin", password = Password },
            cancellationToken
        );
        response.EnsureSuccessStatusCode();
        var loginResponse = await response.Content.ReadFromJsonAsync<LoginResponse>(cancellationToken)
            ?? throw new InvalidDataException("The login response is empty.");
        Http.DefaultRequestHeaders.Authorization = new("Bearer", loginResponse.AccessToken);
        Cookie = response
            .Headers.GetValues("Set-Cookie")
            .Select(c => c.Split(';')[0])
            .Single(c => c.StartsWith("jarvis_access_", StringComparison.Ordinal));
    }

    /// <summary>Waits until the cluster has been polled. The server reports that it is ready before that.</summary>
    public async Task WaitForFirstPollAsync(CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        while (
            await Http.GetFromJsonAsync<ClusterListing[]>("/api/clusters", cancellationToken)
                is not [{ ObservedAt: not null }]
        )
        {
            if (Stopwatch.GetElapsedTime(started) > StartTimeout)
            {
                throw new TimeoutException($"The cluster was not polled within {StartTimeout}.");
            }

            await Rig.PauseAsync(TimeSpan.FromMilliseconds(500), cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _child.DisposeAsync();
        if (_ownsData)
        {
            Data.Delete(recursive: true);
        }
    }

    /// <summary>Kills the server like <c>kill -9</c>.</summary>
    public ValueTask KillAsync() => _child.DisposeAsync();

    private static async Task<ServerProcess> StartAsync(
        Rig rig,
        Dictionary<string, string> environment,
        CancellationToken cancellationToken,
        DirectoryInfo? existingData = null
    )
    {
        var data = existingData ?? Directory.CreateTempSubdirectory("jarvis-bench-");
        var password = Path.Combine(data.FullName, "admin-password");
        await File.WriteAllTextAsync(password, Password, cancellationToken);
        File.SetUnixFileMode(password, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        environment["JARVIS_ADMIN_PASSWORD_FILE"] = password;
        environment["Jarvis__Web__Root"] = rig.WebRoot;
        var address = new Uri($"http://127.0.0.1:{TestPorts.Next()}");
        var childProcess = ChildProcess.Start(
            rig.Server,
            ["--Server:Port", $"{address.Port}", "--Data:Folder", data.FullName],
            environment
        );
        var server = new ServerProcess(childProcess, data, existingData is null, address) { Environment = environment };
        try
        {
            await server.WaitUntilReadyAsync(cancellationToken);
            return server;
        }
        catch
        {
            Console.Error.WriteLine(childProcess.Tail(30));
            await server.DisposeAsync();
            throw;
        }
    }

    private async Task WaitUntilReadyAsync(CancellationToken cancellationToken)
    {
        while (!await IsReadyAsync(cancellationToken))
        {
            if (HasExited)
            {
                throw new InvalidOperationException("The server exited during startup.");
            }

            if (Stopwatch.GetElapsedTime(_child.StartedAt) > StartTimeout)
            {
                throw new TimeoutException($"The server was not ready after {StartTimeout}.");
            }

            await Rig.PauseAsync(TimeSpan.FromMilliseconds(5), cancellationToken);
        }

        StartupTime = Stopwatch.GetElapsedTime(_child.StartedAt);
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var response = await Http.GetAsync("/api/health/ready", cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private sealed record ClusterListing(DateTimeOffset? ObservedAt);

    private sealed record LoginResponse(string AccessToken, int ExpiresIn, string Role);
}
