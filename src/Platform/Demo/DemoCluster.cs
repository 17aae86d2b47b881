using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Demo;

/// <summary>
/// Runs the simulator in the server process and configures it as an additional cluster. Like a real cluster, it is
/// accessed over HTTPS with a token and pinned certificates.
/// </summary>
internal static partial class DemoCluster
{
    /// <summary>Starts the demo if <c>Demo:Scenario</c> is set. The demo stops with the server.</summary>
    /// <returns>An error message, or null on success.</returns>
    public static async Task<string?> AddDemoAsync(this WebApplicationBuilder builder)
    {
        var demo = builder.Configuration.GetSection("Demo").Get<DemoOptions>() ?? new();
        if (demo.Scenario.Length == 0)
        {
            builder.Services.AddSingleton(services => new DemoSimulator(services.GetRequiredService<TimeProvider>())
            {
                TransportClock = services.GetRequiredService<OutboundTransport>().TimeoutClock,
            });
            return null;
        }

        var dataFolder = Path.GetFullPath(builder.Configuration["Data:Folder"] ?? "data");
        try
        {
            var simulator = new DemoSimulator(builder.FindInstance<TimeProvider>() ?? TimeProvider.System)
            {
                TransportClock = (builder.FindInstance<OutboundTransport>() ?? OutboundTransport.Default).TimeoutClock,
            };
            var address = await simulator.StartAsync(demo, dataFolder, CancellationToken.None);
            builder.Configuration.AddInMemoryCollection(
                CreateClusterSettings(builder.Configuration, address, demo.Scenario)
            );
            // Registered through a factory so that the container disposes it.
            builder.Services.AddSingleton(_ => simulator);
            builder.Services.AddHostedService<AdminUrlLogger>();
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"Demo:Scenario requires a writable data folder (Data:Folder is {dataFolder}): {e.Message}";
        }
    }

    private static T? FindInstance<T>(this WebApplicationBuilder builder)
        where T : class => builder.Services.LastOrDefault(s => s.ServiceType == typeof(T))?.ImplementationInstance as T;

    private static IEnumerable<KeyValuePair<string, string?>> CreateClusterSettings(
        ConfigurationManager configuration,
        DemoAddress demo,
        string scenario
    )
    {
        var index = configuration.GetSection("Clusters").GetChildren().Count();
        var cluster = $"Clusters:{index.ToString(CultureInfo.InvariantCulture)}";
        yield return new($"{cluster}:Key", DemoSimulator.Key);
        yield return new($"{cluster}:Name", DemoSimulator.GetClusterName(scenario));
        yield return new($"{cluster}:Simulated", bool.TrueString);
        yield return new($"{cluster}:TokenFile", demo.TokenFile);
        foreach (var (i, endpoint) in demo.Endpoints.Index())
        {
            yield return new($"{cluster}:Endpoints:{i}", endpoint.ToString());
        }

        foreach (var (i, fingerprint) in demo.Fingerprints.Index())
        {
            yield return new($"{cluster}:Fingerprints:{i}", fingerprint);
        }
    }

    /// <summary>
    /// Logs the URL of the fault injection API. The container disposes the simulator after all hosted services have
    /// stopped.
    /// </summary>
    private sealed partial class AdminUrlLogger(DemoSimulator simulator, ILogger<DemoSimulator> log) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            if (simulator.Admin is { } admin)
            {
                LogAdmin(admin);
            }

            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        [LoggerMessage(Level = LogLevel.Information, Message = "The simulator's fault injection API is at {Admin}")]
        private partial void LogAdmin(Uri admin);
    }
}
