using System.Collections.Concurrent;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Jarvis.Simulator.Frigate;

/// <summary>A simulated Frigate server with generated camera images, over plain HTTP.</summary>
public sealed class FrigateHost : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly VirtualFrigate frigate;
    private readonly ConcurrentDictionary<string, int> streamCounts;
    private readonly ConcurrentDictionary<string, int> requestCounts;
    private readonly SimulatedGo2RtcApi videos;

    private FrigateHost(
        WebApplication app,
        VirtualFrigate frigate,
        ConcurrentDictionary<string, int> streamCounts,
        ConcurrentDictionary<string, int> requestCounts,
        SimulatedGo2RtcApi videos
    )
    {
        this.app = app;
        this.frigate = frigate;
        this.streamCounts = streamCounts;
        this.requestCounts = requestCounts;
        this.videos = videos;
    }

    public Uri Address => new(app.Urls.Single());

    /// <summary>How often each camera's MJPEG stream was opened.</summary>
    public IReadOnlyDictionary<string, int> StreamCounts => streamCounts;

    /// <summary>How often each camera's live video was opened.</summary>
    public IReadOnlyDictionary<string, int> VideoCounts => videos.OpenCounts;

    /// <summary>The number of live videos that are open.</summary>
    public int OpenVideos => videos.Count;

    /// <summary>The number of requests per path.</summary>
    public IReadOnlyDictionary<string, int> RequestCounts => requestCounts;

    /// <exception cref="ArgumentException">The version is not simulated.</exception>
    /// <exception cref="IOException">The port is in use.</exception>
    public static async Task<FrigateHost> StartAsync(
        FrigateHostOptions options,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        if (options.Version is not ("0.13" or "0.14" or "0.15" or "0.16" or "0.17"))
        {
            throw new ArgumentException(
                $"version {options.Version} is not simulated; valid versions: 0.13, 0.14, 0.15, 0.16 and 0.17",
                nameof(options)
            );
        }

        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.AddServerHeader = false;
                kestrel.Listen(options.Listen, listen => listen.Protocols = HttpProtocols.Http1);
            });
        var app = builder.Build();
        var frigate = new VirtualFrigate(options, clock);
        var streamCounts = new ConcurrentDictionary<string, int>();
        var requestCounts = new ConcurrentDictionary<string, int>();
        var videos = new SimulatedGo2RtcApi(clock);
        var api = new SimulatedFrigateApi(frigate, options, clock, streamCounts, requestCounts, videos);
        app.UseWebSockets();
        app.Run(api.ServeAsync);
        try
        {
            await app.StartAsync(cancellationToken);
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }

        return new(app, frigate, streamCounts, requestCounts, videos);
    }

    /// <summary>Makes an object appear on a camera now and returns its ID.</summary>
    /// <param name="camera">front_door, driveway, garden or garage.</param>
    /// <param name="label">person, car, cat or dog.</param>
    /// <param name="face">The name of the recognized person, if any.</param>
    /// <param name="recognitionDelay">How long face recognition takes.</param>
    /// <param name="duration">How long the object stays in view.</param>
    public string AddTrackedObject(
        string camera,
        string label = "person",
        string? face = null,
        TimeSpan recognitionDelay = default,
        TimeSpan? duration = null
    ) => frigate.Add(camera, label, face, recognitionDelay, duration ?? TimeSpan.FromSeconds(30));

    /// <summary>Aborts all live videos, as a go2rtc restart does.</summary>
    public void DropVideos() => videos.AbortAll();

    public async ValueTask DisposeAsync()
    {
        // An open stream never ends, so do not wait for requests to finish.
        await app.StopAsync(new CancellationToken(canceled: true));
        await app.DisposeAsync();
    }
}
